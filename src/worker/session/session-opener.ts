/**
 * Opens saved work (a `moment`) by replaying its inputs. It comes from a share link, a session file or an autosave,
 * which is either continued (`kept`) or opened as a `copy`.
 */

import { t } from '@lingui/core/macro';
import { requiredCode } from '../../lib/required-code.ts';
import { CallError } from '../../protocol/call-error.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { AnswerOf, AutosaveOutcome, PageCall } from '../../protocol/worker-messages.ts';
import { countUserInputs } from '../../sandbox/history/ambient-clients.ts';
import { type OpenedSession, replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { bookmarksOf, delayBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { listSavedFiles, type SavedFiles } from '../../sandbox/saved/saved-files.ts';
import { InvalidSessionError, positionOf, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { Position } from '../../sandbox/simulation/recording.ts';
import { continuesEntry, type RestoredEntry, UnreadableEntryError } from '../autosave/autosave-api.ts';
import type { RestoredState } from '../playback/loaded-world.ts';
import { followSaved } from './follow-request.ts';
import type { SessionContext } from './session-context.ts';

type OpenCall = PageCall<'open'>;
type EntrySource = Extract<OpenCall['moment'], { kept: unknown } | { copy: unknown }>;
type SharedSource = Exclude<OpenCall['moment'], EntrySource>;
type OpenResult = AnswerOf<'open'>;

/**
 * The current simulation stays until the replay of the new one has finished. Loads `otherwise` if the saved work cannot
 * be opened and no cluster is loaded yet.
 */
export async function openSavedWork(
  context: SessionContext,
  { moment, otherwise, clients = false }: OpenCall,
): Promise<OpenResult> {
  const opened = await ('kept' in moment || 'copy' in moment
    ? openAutosave(context, moment)
    : openShared(context, moment));
  const isOpened = opened.failure === null && (!opened.kept || opened.kept.is === 'here');
  if (isOpened) return opened;
  const keepsCluster = context.hasWorld();
  if (!keepsCluster && otherwise) await context.loadNew(otherwise, clients);
  return { ...opened, keepsCluster };
}

const loadReaders = () => requiredCode(() => import('../sharing/readers.ts'));

/** Throws `InvalidSessionError`. */
async function readShared(from: SharedSource): Promise<SavedSession> {
  const { decodeLink, readSessionFile } = await loadReaders();
  return 'link' in from ? decodeLink(from.link) : readSessionFile(from.file);
}

const hasWork = ({ inputs, files }: SavedSession): boolean =>
  countUserInputs(inputs) + Object.keys(fieldsOf(files)).length > 0;

/** A damaged session counts as used, so that it is opened and its damage is reported. */
export function isUnused(from: SharedSource): Promise<boolean> {
  return readShared(from).then(
    (session) => !hasWork(session),
    (error: unknown) => (error instanceof InvalidSessionError ? false : Promise.reject(error)),
  );
}

const replay = (
  { replays, platform }: SessionContext,
  from: 'session' | 'kept',
  session: SavedSession,
): Promise<OpenedSession> => replays.watch(from, (onProgress) => replaySavedSession(session, platform, onProgress));

/** Replays a link or a file. If it is invalid, the result has the reason and the files that could be rescued. */
async function openShared(context: SessionContext, from: SharedSource): Promise<OpenResult> {
  const { readSavedFiles, restoreActions } = await loadReaders();
  let files: SavedFiles | null = null;
  try {
    const moment = await readShared(from);
    files = readSavedFiles(moment.files);
    const opened = await replay(context, 'session', moment);
    restoreActions(opened, undefined);
    // A session with branches also holds what came after the shown position, so that position may be in the past.
    const end = moment.branches?.[opened.travel.branch.id - 1];
    const isPast = end && (moment.at < end.at || moment.executed < end.executed || end.inputs.length > 0);
    // A link does not say when its work was done, so that counts as long ago.
    const times = { changedAt: hasWork(moment) ? 1 : 0, actedAt: 0 };
    const hash = activateReplayed(
      context,
      opened,
      { shells: { files, screens: {} }, times },
      isPast ? positionOf(moment) : null,
    );
    // Only an exact replay numbers its requests as they were saved.
    if (opened.report.match === 'exact') await followSaved(context, moment.followed);
    const marks = delayBookmarks(bookmarksOf(moment), opened.delay);
    const { whatIf, compared, omitted } = moment;
    const report = { ...opened.report, ...(omitted && { omitted }) };
    const screen = (whatIf || compared) && { screen: { whatIf, compared } };
    return { failure: null, view: moment[SAVED_VIEW_KEY] ?? null, hash, marks, ...screen, replay: report };
  } catch (error) {
    if (!(error instanceof InvalidSessionError)) throw error;
    const failed: OpenResult = { failure: error.message, view: null, hash: '' };
    if (error instanceof ReplayCancelled) return { ...failed, cancelled: from };
    const rescued = listSavedFiles(files ?? readSavedFiles(error.files));
    return { ...failed, rescued };
  }
}

/**
 * Continues the first available of these autosave entries. The outcome is `here` (it is open), `none` (missing, or open
 * in another tab), `stopped` (the user cancelled the replay) or `aside` (unreadable, and marked as such).
 */
async function openAutosave(context: SessionContext, from: EntrySource): Promise<OpenResult> {
  const ids = 'kept' in from ? from.kept : [from.copy];
  const { pacer, autosave } = context;
  const shown = context.hasWorld() && !context.hasCrashed() ? context.current().loaded : null;
  if (shown && shown.entry === ids[0])
    return autosaveResult({ is: 'here', title: shown.start.title, at: shown.travel.shown.now, view: shown.view });
  const entries = autosave.open();
  if (!entries) return autosaveResult({ is: 'none', elsewhere: null });
  let restored: RestoredEntry | null = null;
  try {
    const taken = await entries.take(ids, 'copy' in from);
    restored = taken.restored;
    if (!restored) return autosaveResult({ is: 'none', elsewhere: taken.missed });
    const { session: moment, head } = restored;
    const opened = await replay(context, 'kept', moment);
    const { readPlayhead, restoreActions } = await loadReaders();
    restoreActions(opened, head.actions);
    const { match } = opened.report;
    const view = { ...head.view, marks: delayBookmarks(bookmarksOf(moment), opened.delay) };
    const { shells, otherSide, changedAt, actedAt } = head;
    const entry = continuesEntry(match) && !restored.isCopy ? restored.id : undefined;
    const times = { changedAt, actedAt: entry ? actedAt : 0 };
    const hash = activateReplayed(context, opened, { shells, times, entry, view, otherSide }, readPlayhead(head));
    entries.own(restored, match);
    pacer.playIf(head.playing && head.shown === null);
    pacer.speed = head.speed;
    context.current().loaded.wasPlaying = head.playing;
    const { now } = opened.travel.shown;
    return { ...autosaveResult({ is: 'here', title: head.title, at: now, view }, hash), replay: opened.report };
  } catch (error) {
    const id = error instanceof UnreadableEntryError ? error.id : restored?.id;
    if (!id || !(error instanceof UnreadableEntryError || error instanceof InvalidSessionError)) throw error;
    const why = error.message;
    // The mark also keeps a cancelled entry in which only time has passed from being dropped as unused.
    const rescued = listSavedFiles(await entries.markUnreadable(id, why));
    if (error instanceof ReplayCancelled)
      return { ...autosaveResult({ is: 'stopped' }), cancelled: 'copy' in from ? from : { kept: [id] } };
    return { ...autosaveResult({ is: 'aside', id, why }), rescued };
  } finally {
    entries.release();
  }
}

/**
 * Makes the replayed simulation the current one, and returns the event hash at the playhead. Its pending requests are
 * abandoned, because their clients no longer exist. Only an exact replay has the saved position; any other has its time.
 */
function activateReplayed(
  context: SessionContext,
  opened: OpenedSession,
  restored: RestoredState,
  playhead: Playhead | null,
): string {
  const { world, travel, start, delay, report } = opened;
  const hash = world.eventHash;
  travel.branch.recording.apply(world, { kind: 'abandon' });
  const playback = context.load(start, travel, restored);
  if (!playhead) return hash;
  playback.look(
    report.match === 'exact' && 'inputs' in playhead ? { position: playhead } : { at: playhead.at + delay },
  );
  return travel.shown.eventHash;
}

type Playhead = Position | Pick<Position, 'at'>;

/** Replays the second cluster of the comparison that was autosaved with the current one. Throws `CallError`. */
export async function replayOtherSide(context: SessionContext): Promise<OpenedSession & { restored: RestoredState }> {
  const { otherSide } = context.current().loaded;
  if (!otherSide || !('session' in otherSide)) throw new CallError(t`The other cluster has not been saved.`);
  const { readSavedShells, restoreActions, validateSession } = await loadReaders();
  try {
    const session = validateSession(otherSide.session);
    const opened = await replay(context, 'kept', session);
    restoreActions(opened, otherSide.actions);
    opened.travel.branch.recording.apply(opened.world, { kind: 'abandon' });
    return { ...opened, restored: { shells: readSavedShells(otherSide.shells) } };
  } catch (error) {
    throw error instanceof InvalidSessionError ? new CallError(error.message) : error;
  }
}

/** Replays the cluster of a link as the other side of a comparison. Throws `CallError`. */
export async function replayLinkedSide(context: SessionContext, link: string): ReturnType<typeof replayOtherSide> {
  const { readSavedFiles, restoreActions } = await loadReaders();
  try {
    const session = await readShared({ link });
    const opened = await replay(context, 'session', session);
    restoreActions(opened, undefined);
    opened.travel.branch.recording.apply(opened.world, { kind: 'abandon' });
    return { ...opened, restored: { shells: { files: readSavedFiles(session.files), screens: {} } } };
  } catch (error) {
    throw error instanceof InvalidSessionError ? new CallError(error.message) : error;
  }
}

function autosaveResult(autosave: AutosaveOutcome, hash = ''): OpenResult {
  const view = autosave.is === 'here' ? (autosave.view[SAVED_VIEW_KEY] ?? null) : null;
  return { failure: null, view, hash, kept: autosave };
}
