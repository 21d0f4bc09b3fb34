/** Writes the licences of the bundled packages into a file beside the page. */
import type { Plugin } from 'vite';
import { NOTICES_FILE } from '../site/notices.mjs';

export const noticesFile = (notices: () => string): Plugin => ({
  name: 'notices-file',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: notices() });
  },
});
