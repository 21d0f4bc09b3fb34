/** Opens saved work in a session: a share link, a session file or an autosave. */
import { requiredCode } from '../../lib/required-code.ts';
import type { Start } from '../../protocol/start.ts';
import type { AutosaveOutcome, PageCall, PageCallResult } from '../../protocol/worker-messages.ts';
import { type OpenedSession, replaySavedSession } from '../../sandbox/replay/replay-session.ts';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { bookmarksOf, delayBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import { listSavedFiles, type SavedFiles } from '../../sandbox/saved/saved-files.ts';
import { InvalidSessionError, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { type RestoredEntry, UnreadableEntryError } from '../autosave/autosave-api.ts';
import type { SavedShells } from '../autosave/autosave-entry.ts';
import type { LazyAutosave } from '../autosave/lazy-autosave.ts';
import type { SessionPlatform } from '../platform.ts';
import type { Pacer } from '../playback/pacer.ts';
import type { Playback } from '../playback/playback.ts';
import type { ReplayMonitor } from './replay-monitor.ts';

type OpenCall = Extract<PageCall, { call: 'open' }>;
type Opened = Extract<PageCallResult, { call: 'open' }>;

/** The parts of the session that the opener uses. */
export interface OpenerHost {
  readonly platform: SessionPlatform;
  readonly pacer: Pacer;
  readonly autosave: LazyAutosave;
  readonly replays: ReplayMonitor;
  hasWorld(): boolean;
  /** Begins a new cluster; `clients` starts client traffic to its published ports. */
  loadNew(start: Start, clients: boolean): Promise<unknown>;
  /** Replaces the current simulation with a replayed one. */
  load(start: Start, opened: OpenedSession, shells?: SavedShells | null): Playback;
}

/** The current simulation stays until the replay of the new one has finished. */
export class SessionOpener {
  readonly #host: OpenerHost;

  constructor(host: OpenerHost) {
    this.#host = host;
  }

  /** Loads `otherwise` if the saved work cannot be opened and no cluster is loaded yet. */
  async open({ moment, otherwise, clients = false }: OpenCall): Promise<Opened> {
    const opened = await ('kept' in moment ? this.#openAutosave(moment.kept) : this.#openShared(moment));
    const isOpened = opened.failure === null && (!opened.kept || opened.kept.is === 'here');
    if (isOpened) return opened;
    const keepsCluster = this.#host.hasWorld();
    if (!keepsCluster && otherwise) await this.#host.loadNew(otherwise, clients);
    return { ...opened, keepsCluster };
  }

  async #openShared(from: Exclude<OpenCall['moment'], { kept: unknown }>): Promise<Opened> {
    const { autosave } = this.#host;
    const { decodeLink, readSavedFiles, readSessionFile } = await requiredCode(() => import('../sharing/readers.ts'));
    let files: SavedFiles | null = null;
    try {
      const moment =
        'link' in from
          ? await decodeLink(from.link)
          : 'file' in from
            ? readSessionFile(from.file)
            : await autosave.copyOf(from.copy);
      files = readSavedFiles(moment.files);
      const opened = await this.#replay('session', moment);
      const { hash } = this.#enter(moment, opened, { files, screens: {} });
      const marks = delayBookmarks(bookmarksOf(moment), opened.delay);
      return { call: 'open', failure: null, lens: moment.lens ?? null, hash, marks, replay: opened.report };
    } catch (error) {
      if (!(error instanceof InvalidSessionError)) throw error;
      const refused: Opened = { call: 'open', failure: error.message, lens: null, hash: '' };
      if (error instanceof ReplayCancelled) return { ...refused, cancelled: from };
      const rescued = listSavedFiles(files ?? readSavedFiles(error.files));
      return { ...refused, rescued };
    }
  }

  /** Continues the first available of these autosave entries. */
  async #openAutosave(ids: readonly string[]): Promise<Opened> {
    const { pacer, autosave } = this.#host;
    const entries = await autosave.open();
    if (!entries) return outcome({ is: 'none', elsewhere: null });
    let restored: RestoredEntry | null = null;
    try {
      const taken = await entries.take(ids);
      restored = taken.restored;
      if (!restored) return outcome({ is: 'none', elsewhere: taken.missed });
      const { session: moment, head } = restored;
      const opened = await this.#replay('kept', moment);
      const { playback, hash } = this.#enter(moment, opened, head.shells);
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

  #replay(from: 'session' | 'kept', moment: SavedSession): Promise<OpenedSession> {
    const { platform, replays } = this.#host;
    return replays.watch(from, (onProgress) => replaySavedSession(moment, platform, onProgress));
  }

  /**
   * Makes the replayed simulation the current one. Its pending requests are abandoned, because their clients no longer
   * exist.
   */
  #enter({ at, branches }: SavedSession, opened: OpenedSession, shells: SavedShells | null = null) {
    const { world, travel, start, delay } = opened;
    const hash = world.eventHash;
    travel.branch.recording.apply(world, { kind: 'abandon' });
    const playback = this.#host.load(start, opened, shells);
    // With branches, a session also holds what came after the time that was shown.
    if (!branches || at + delay >= world.now) return { playback, hash };
    playback.look({ at: at + delay });
    return { playback, hash: travel.shown.eventHash };
  }
}

function outcome(autosave: AutosaveOutcome, hash = ''): Opened {
  const lens = autosave.is === 'here' ? (autosave.view.lens ?? null) : null;
  return { call: 'open', failure: null, lens, hash, kept: autosave };
}
