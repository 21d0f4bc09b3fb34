/** Turns the current session into a share link and a session file. `session/session-opener.ts` opens them again. */

import { t } from '@lingui/core/macro';
import { requiredCode } from '../../lib/required-code.ts';
import { CallError } from '../../protocol/call-error.ts';
import { isImported } from '../../protocol/import.ts';
import type { FollowedPlace } from '../../protocol/request-story.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { withBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';

type ShareCall = PageCall<'share'>;

const loadMasking = () => requiredCode(() => import('./with-placeholders.ts'));

/** Shares the shown time and the history that led to it. Throws `CallError` if the recording has overflowed. */
export async function share(
  { travel, start, files }: LoadedWorld,
  { lens, marks = [], privateValues = false }: ShareCall,
  followed?: FollowedPlace | null,
): Promise<AnswerOf<'share'>> {
  const { recording } = travel.branch;
  if (!recording.complete) throw new CallError(t`this cluster's history is too long to share`);
  const saved = saveSession(start, travel);
  const { at, hash, inputs } = saved;
  const whole: SavedSession = {
    ...withBookmarks(saved, marks, travel.branch.id),
    lens,
    ...(followed && { followed }),
    ...(Object.keys(files).length > 0 && { files }),
  };
  const safe = isImported(start) ? (await loadMasking()).withPlaceholders(whole) : null;
  const session = safe && !privateValues ? safe.masked : whole;
  return {
    link: await encodeLink(session),
    file: JSON.stringify(session),
    at,
    inputs: inputs.length,
    hash,
    ...(safe && { contents: safe.contents }),
  };
}

export async function mask(loaded: LoadedWorld, call: PageCall<'mask'>): Promise<unknown> {
  return isImported(loaded.start) ? (await loadMasking()).maskForExport(loaded, call) : call.value;
}
