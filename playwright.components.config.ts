// Component tests: views, panels and dialogs of the last build, in a page that stays warm. See e2e/components/README.md.
import { defineConfig } from '@playwright/test';
import journeys from './playwright.config.ts';

export default defineConfig({
  ...journeys,
  testDir: 'e2e/components',
  testMatch: '*.component.ts',
  snapshotPathTemplate: 'e2e/screenshots/{arg}{ext}',
  // The tests of a file share one page, and always in the same order.
  fullyParallel: false,
  use: { ...journeys.use, viewport: { width: 1366, height: 650 } },
});
