/** Turns the current session into a share link and a session file. `session/session-opener.ts` opens them again. */
import { t } from '@lingui/core/macro';
import type { PageCall, PageCallResult } from '../../protocol/worker-messages.ts';
import { withBookmarks } from '../persistence/saved-bookmarks.ts';
import { saveSession } from '../persistence/saved-branches.ts';
import type { SavedSession } from '../persistence/saved-session.ts';
import { CallError } from '../platform.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { encodeLink } from './encode-link.ts';

type ShareCall = Extract<PageCall, { call: 'share' }>;

/** Shares the shown time and the history that led to it. Throws `CallError` if the recording has overflowed. */
export async function share(
  { travel, start, files }: LoadedWorld,
  { lens, marks = [] }: ShareCall,
): Promise<Extract<PageCallResult, { call: 'share' }>> {
  const { recording } = travel.branch;
  if (!recording.complete) throw new CallError(t`this cluster's history is too long to share`);
  const saved = saveSession(start, travel);
  const { at, hash, inputs } = saved;
  const session: SavedSession = {
    ...withBookmarks(saved, marks, travel.branch.id),
    lens,
    ...(Object.keys(files).length > 0 && { files }),
  };
  return {
    call: 'share',
    link: await encodeLink(session),
    file: JSON.stringify(session),
    at,
    inputs: inputs.length,
    hash,
  };
}
