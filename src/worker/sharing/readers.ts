/** The readers of links and session files as one lazy chunk, so that valibot stays out of the first picture. */

export { decodeLink } from '../../sandbox/saved/decode-link.ts';
export { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
export { readSessionFile } from '../../sandbox/saved/session-file.ts';
