/** Opens saved work in a session: a share link, a session file or an autosave. */
import { requiredCode } from '../../lib/required-code.ts';
import type { AnswerOf, AutosaveOutcome, PageCall } from '../../protocol/worker-messages.ts';
import { type OpenedSession, replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { bookmarksOf, delayBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { listSavedFiles, type SavedFiles } from '../../sandbox/saved/saved-files.ts';
import { InvalidSessionError, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { type RestoredEntry, UnreadableEntryError } from '../autosave/autosave-api.ts';
import type { SavedShells } from '../autosave/autosave-entry.ts';
import type { SessionContext } from './session-context.ts';

type OpenCall = PageCall<'open'>;
type Opened = AnswerOf<'open'>;

/**
 * The current simulation stays until the replay of the new one has finished. Loads `otherwise` if the saved work cannot
 * be opened and no cluster is loaded yet.
 */
export async function openSavedWork(
  host: SessionContext,
  { moment, otherwise, clients = false }: OpenCall,
): Promise<Opened> {
  const opened = await ('kept' in moment ? openAutosave(host, moment.kept) : openShared(host, moment));
  const isOpened = opened.failure === null && (!opened.kept || opened.kept.is === 'here');
  if (isOpened) return opened;
  const keepsCluster = host.hasWorld();
  if (!keepsCluster && otherwise) await host.loadNew(otherwise, clients);
  return { ...opened, keepsCluster };
}

async function openShared(host: SessionContext, from: Exclude<OpenCall['moment'], { kept: unknown }>): Promise<Opened> {
  const { decodeLink, readSavedFiles, readSessionFile } = await requiredCode(() => import('../sharing/readers.ts'));
  let files: SavedFiles | null = null;
  try {
    const moment =
      'link' in from
        ? await decodeLink(from.link)
        : 'file' in from
          ? readSessionFile(from.file)
          : await host.autosave.copyOf(from.copy);
    files = readSavedFiles(moment.files);
    const opened = await host.replays.watch('session', (report) => replaySavedSession(moment, host.platform, report));
    const { hash } = enter(host, moment, opened, { files, screens: {} });
    const marks = delayBookmarks(bookmarksOf(moment), opened.delay);
    return { failure: null, lens: moment.lens ?? null, hash, marks, replay: opened.report };
  } catch (error) {
    if (!(error instanceof InvalidSessionError)) throw error;
    const refused: Opened = { failure: error.message, lens: null, hash: '' };
    if (error instanceof ReplayCancelled) return { ...refused, cancelled: from };
    const rescued = listSavedFiles(files ?? readSavedFiles(error.files));
    return { ...refused, rescued };
  }
}

/** Continues the first available of these autosave entries. */
async function openAutosave(host: SessionContext, ids: readonly string[]): Promise<Opened> {
  const { pacer, autosave } = host;
  const entries = await autosave.open();
  if (!entries) return outcome({ is: 'none', elsewhere: null });
  let restored: RestoredEntry | null = null;
  try {
    const taken = await entries.take(ids);
    restored = taken.restored;
    if (!restored) return outcome({ is: 'none', elsewhere: taken.missed });
    const { session: moment, head } = restored;
    const opened = await host.replays.watch('kept', (report) => replaySavedSession(moment, host.platform, report));
    const { playback, hash } = enter(host, moment, opened, head.shells);
    entries.own(playback.loaded, restored, opened.report.match);
    pacer.playing = head.playing;
    pacer.speed = head.speed;
    if (head.shown !== null) playback.look({ at: head.shown + opened.delay });
    const { now } = playback.loaded.travel.shown;
    const view = { ...head.view, marks: delayBookmarks(bookmarksOf(moment), opened.delay) };
    return { ...outcome({ is: 'here', title: head.title, at: now, view }, hash), replay: opened.report };
  } catch (error) {
    const id = error instanceof UnreadableEntryError ? error.id : restored?.id;
    if (!id || !(error instanceof UnreadableEntryError || error instanceof InvalidSessionError)) throw error;
    const why = error.message;
    // The mark also keeps a cancelled entry in which only time has passed from being dropped as unused.
    const rescued = listSavedFiles(await entries.markUnreadable(id, why));
    if (error instanceof ReplayCancelled) return { ...outcome({ is: 'stopped' }), cancelled: { kept: [id] } };
    return { ...outcome({ is: 'aside', id, why }), rescued };
  } finally {
    entries.release();
  }
}

/**
 * Makes the replayed simulation the current one. Its pending requests are abandoned, because their clients no longer
 * exist.
 */
function enter(host: SessionContext, { at, branches }: SavedSession, opened: OpenedSession, shells: SavedShells) {
  const { world, travel, start, delay } = opened;
  const hash = world.eventHash;
  travel.branch.recording.apply(world, { kind: 'abandon' });
  const playback = host.load(start, travel, shells);
  // With branches, a session also holds what came after the time that was shown. A replay by time can end late.
  if (!branches || at >= branches[travel.branch.id - 1]!.at) return { playback, hash };
  playback.look({ at: at + delay });
  return { playback, hash: travel.shown.eventHash };
}

function outcome(autosave: AutosaveOutcome, hash = ''): Opened {
  const lens = autosave.is === 'here' ? (autosave.view.lens ?? null) : null;
  return { failure: null, lens, hash, kept: autosave };
}
