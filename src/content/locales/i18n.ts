/** The Lingui instance that compiled messages call. Each build has one language, so it is active before any module needs a text. */
import { i18n } from '@lingui/core';

/** The build replaces this with its language (`plugin.ts`). */
const language = 'en';

i18n.loadAndActivate({ locale: language, messages: {} });

export { i18n };
