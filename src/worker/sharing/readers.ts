/** The readers of links and session files as one lazy chunk, so that valibot stays out of the first picture. */
export { readSavedFiles } from '../persistence/read-saved-files.ts';
export { readSessionFile } from '../persistence/session-file.ts';
export { decodeLink } from './decode-link.ts';
