/** Turns the current session into a share link and a session file. `session/session-opener.ts` opens them again. */

import { t } from '@lingui/core/macro';
import { requiredCode } from '../../lib/required-code.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { FollowedPlace } from '../../protocol/request-story.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { withBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { withoutNotes, withoutUnknownCommands } from '../../sandbox/saved/without-notes.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';

type ShareCall = PageCall<'share'>;

const loadMasking = () => requiredCode(() => import('./exits.ts'));

/** Shares the shown time and the history that led to it. Throws `CallError` if the recording has overflowed. */
export async function share(
  loaded: LoadedWorld,
  call: ShareCall,
  platform: SandboxPlatform,
  followed?: FollowedPlace | null,
): Promise<AnswerOf<'share'>> {
  const { maskSession } = await loadMasking();
  const { travel, start, files } = loaded;
  const { view, marks = [], screen: { whatIf, compared } = {} } = call;
  const { recording } = travel.branch;
  if (!recording.complete) throw new CallError(t`this cluster's history is too long to share`);
  const saved = saveSession(start, travel);
  const { at, hash } = saved;
  const whole: SavedSession = {
    ...withBookmarks(saved, marks, travel.branch.id),
    [SAVED_VIEW_KEY]: view,
    ...(followed && { followed }),
    ...(whatIf && { whatIf }),
    ...(Object.keys(files).length > 0 && { files }),
  };
  const { session: own, ...lists } = await maskSession(loaded, whole, { ...call, dropsNotes: true }, platform);
  const missing = lists.contents?.filter(({ is, isNeeded }) => isNeeded && is === 'replaced') ?? [];
  const withheld = missing.map(({ kind, name }) => (kind === 'file' ? name : ''));
  // The other side of a comparison has been masked by its own session.
  const session = { ...own, ...(compared && { compared }), ...(withheld.length > 0 && { withheld }) };
  const linked = withoutNotes(session);
  return {
    link: await encodeLink(linked),
    // A typed line can hold anything, also what has left no trace in the cluster.
    file: JSON.stringify(call.privateValues === true ? withoutUnknownCommands(session) : linked),
    at,
    inputs: linked.inputs.length,
    hash,
    ...lists,
  };
}

export async function mask(loaded: LoadedWorld, call: PageCall<'mask'>): Promise<AnswerOf<'mask'>> {
  return (await loadMasking()).maskForExport(loaded, call);
}

export async function listValues(written: unknown): Promise<AnswerOf<'list-values'>> {
  return { contents: (await loadMasking()).valuesWrittenIn(written) };
}
