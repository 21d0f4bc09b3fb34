/** Bundles the readers of links and session files as one lazy chunk, so that the first paint need not load valibot. */

export { restoreActions } from '../../sandbox/replay/saved-actions.ts';
export { decodeLink } from '../../sandbox/saved/decode-link.ts';
export { readSavedCopy } from '../../sandbox/saved/read-saved-copy.ts';
export { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
export { readSessionFile, validateSession } from '../../sandbox/saved/session-file.ts';
export { readPlayhead, readSavedShells } from '../autosave/autosave-entry.ts';
