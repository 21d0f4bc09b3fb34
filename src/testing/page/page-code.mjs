import { bundleBarePage } from '../fixtures/bundle-bare-page.mjs';

/** Test files that share a process share this bundle. */
export const pageCode = await bundleBarePage('src/testing/page/page.mjs');
