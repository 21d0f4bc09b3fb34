/** Puts together what Share and Keep send, and takes the withheld text out of it. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import type { KeptValues, SharedItem } from '../../protocol/own-text.ts';
import type { FollowedPlace } from '../../protocol/request-story.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { withUnaccepted } from '../../sandbox/saved/outcome.ts';
import { withBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { saveSession } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { withoutNotes, withoutUnknownCommands } from '../../sandbox/saved/without-notes.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { withImageIds } from './built-images.ts';
import { ownTextsOf } from './exits.ts';
import type { OwnTexts } from './own-texts.ts';

export type Leaving = Omit<PageCall<'share'>, 'call'>;

export interface LeavingWork {
  whole: SavedSession;
  texts: OwnTexts;
  masked(choice: KeptValues | undefined): SavedSession;
}

function leaving(loaded: LoadedWorld, whole: SavedSession, { published, beside }: Partial<Leaving>): LeavingWork {
  const { travel } = loaded;
  if (!travel.branch.recording.complete) throw new CallError(t`this cluster's history is too long to share`);
  const branches = whole.branches?.map((one) => ({
    ...one,
    outcome: withUnaccepted(one.outcome!, travel.branches[one.id - 1]!.world),
  }));
  const judged = {
    ...whole,
    outcome: withUnaccepted(whole.outcome!, travel.branch.world),
    ...(branches && { branches }),
  };
  const texts = ownTextsOf(loaded, judged, { published, beside: { beside } });
  const masked = (choice: KeptValues | undefined): SavedSession => {
    const lacksFiles = texts.items(choice ?? false).some(({ is }) => is === 'replaced');
    return texts.mask(lacksFiles ? withImageIds(judged, travel) : judged, choice);
  };
  return { whole, texts, masked };
}

function shownSession(loaded: LoadedWorld, call: Leaving, followed?: FollowedPlace | null): SavedSession {
  const { travel, start, files } = loaded;
  const { view, marks = [], screen: { whatIf } = {} } = call;
  return {
    ...withBookmarks(saveSession(start, travel), marks, travel.branch.id),
    [SAVED_VIEW_KEY]: view,
    ...(followed && { followed }),
    ...(whatIf && { whatIf }),
    ...(Object.keys(files).length > 0 && { files }),
  };
}

/** The shown time and the history that led to it, without typed lines. Throws `CallError` if that has overflowed. */
export const sharedWork = (loaded: LoadedWorld, call: Leaving, followed?: FollowedPlace | null): LeavingWork =>
  leaving(loaded, withoutNotes(shownSession(loaded, call, followed)), call);

/** The whole branch with its typed lines, wherever the playhead is. */
export function lectureWork(loaded: LoadedWorld, published: unknown): LeavingWork {
  const { travel, start, files } = loaded;
  const {
    branches: _branches,
    branch: _branch,
    ...saved
  } = saveSession(start, travel.forComparison(travel.branch.id)!);
  return leaving(loaded, { ...saved, files }, { published });
}

/** A lesson makes these kinds again from its lines, so the lines are what the teacher chooses about. */
export const isChosenForLesson = ({ kind }: SharedItem): boolean => !['exec', 'request', 'refusal'].includes(kind);

export function listTexts(
  loaded: LoadedWorld,
  call: PageCall<'list-texts'>,
  followed?: FollowedPlace | null,
): AnswerOf<'list-texts'> {
  if (!call.isLecture) return { contents: sharedWork(loaded, call, followed).texts.items(call.privateValues) };
  const items = lectureWork(loaded, call.published).texts.items(call.privateValues);
  return { contents: items.filter(isChosenForLesson) };
}

/** Makes a link and a session file. `session/session-opener.ts` opens them again. */
export async function share(
  loaded: LoadedWorld,
  call: PageCall<'share'>,
  followed?: FollowedPlace | null,
): Promise<AnswerOf<'share'>> {
  const { privateValues: choice = false, beside, screen: { compared } = {} } = call;
  const { whole, texts, masked } = sharedWork(loaded, call, followed);
  const [contents, omitted] = [texts.items(choice), texts.omitted(choice)];
  // The other side of a comparison has been masked by its own session.
  const added = { ...(compared && { compared }), ...(omitted.length > 0 && { omitted }) };
  const linked = { ...(choice === true ? whole : masked(choice)), ...added };
  // A typed line can hold anything, also what has left no trace in the cluster.
  const file = choice === true ? { ...withoutUnknownCommands(shownSession(loaded, call, followed)), ...added } : linked;
  return {
    link: await encodeLink(linked),
    file: JSON.stringify(file),
    at: whole.at,
    inputs: linked.inputs.length,
    hash: whole.hash,
    ...(contents.length > 0 && { contents }),
    ...(beside !== undefined && (choice === true ? { beside } : texts.mask({ beside }, choice))),
  };
}
