/** Runs with every file of unit tests, because the next file may use the same process. */
import { i18n } from '@lingui/core';
import { afterAll, vi } from 'vitest';

afterAll(() => {
  vi.useRealTimers().unstubAllGlobals().unstubAllEnvs();
  // Code that a test has bundled in German activates that language in the shared package.
  i18n.loadAndActivate({ locale: 'en', messages: {} });
});
