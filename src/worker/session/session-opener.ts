/** A moment of the world as a link or a file for somebody else, and the way back: what was shared, or kept in this browser, goes on here. */
import { t } from '@lingui/core/macro';
import { retrying } from '../../lib/retry.ts';
import type { Start } from '../../protocol/start.ts';
import type { AutosaveOutcome, PageCall, PageCallResult, WorkerMessage } from '../../protocol/worker-messages.ts';
import { type RestoredEntry, UnreadableEntryError } from '../persistence/autosave/autosave-api.ts';
import type { SavedShells } from '../persistence/autosave/autosave-entry.ts';
import type { LazyAutosave } from '../persistence/autosave/lazy-autosave.ts';
import { bookmarksOf, delayBookmarks } from '../persistence/saved-bookmarks.ts';
import { listSavedFiles, type SavedFiles } from '../persistence/saved-files.ts';
import { InvalidSessionError, type SavedSession } from '../persistence/saved-session.ts';
import type { SessionPlatform } from '../platform.ts';
import type { Pacer } from '../playback/pacer.ts';
import type { Playback } from '../playback/playback.ts';
import { type OpenedSession, replaySavedSession } from '../replay/replay-session.ts';

type OpenCall = Extract<PageCall, { call: 'open' }>;
type Opened = Extract<PageCallResult, { call: 'open' }>;

/** What an opening needs of the session that it happens in. */
export interface OpenerHost {
  readonly platform: SessionPlatform;
  readonly pacer: Pacer;
  readonly autosave: LazyAutosave;
  hasWorld(): boolean;
  /** For all pages. */
  post(message: WorkerMessage): void;
  /** Begins a new cluster; `clients` starts client traffic to its published ports. */
  loadNew(start: Start, clients: boolean): void;
  /** A world takes the place of the one that is there. */
  load(start: Start, opened: OpenedSession, shells?: SavedShells | null): Playback;
}

/** Opens one moment after the other; the world that is there stays until the other one is at its moment. */
export class SessionOpener {
  readonly #host: OpenerHost;
  /** Nobody waits for what is being played again. */
  #isStopped = false;

  constructor(host: OpenerHost) {
    this.#host = host;
  }

  /** Whoever waits for a kept world does not want to any more. */
  stop(): void {
    this.#isStopped = true;
  }

  /** `otherwise` is loaded when the moment cannot be shown and there is no world yet. */
  async open({ moment, otherwise, clients = false }: OpenCall): Promise<Opened> {
    const opened = await ('kept' in moment ? this.#openAutosave(moment.kept) : this.#openShared(moment));
    const isOpened = opened.failure === null && (!opened.kept || opened.kept.is === 'here');
    if (!isOpened && !this.#host.hasWorld() && otherwise) this.#host.loadNew(otherwise, clients);
    return opened;
  }

  async #openShared(from: Exclude<OpenCall['moment'], { kept: unknown }>): Promise<Opened> {
    const { platform, autosave, post } = this.#host;
    let readers: typeof import('../sharing/readers.ts');
    try {
      readers = await retrying(() => import('../sharing/readers.ts'));
    } catch {
      const failure = t`This part of the page could not be loaded.`;
      return { call: 'open', failure, lens: null, hash: '' };
    }
    const { decodeLink, readSavedFiles, readSessionFile } = readers;
    let files: SavedFiles | null = null;
    try {
      const moment =
        'link' in from
          ? await decodeLink(from.link)
          : 'file' in from
            ? readSessionFile(from.file)
            : await autosave.copyOf(from.copy);
      files = readSavedFiles(moment.files);
      const opened = await replaySavedSession(moment, platform, (share) =>
        post({ type: 'opening', world: { from: 'session', share } }),
      );
      const { hash } = this.#enter(moment, opened, { files, screens: {} });
      const marks = delayBookmarks(bookmarksOf(moment), opened.delay);
      return { call: 'open', failure: null, lens: moment.lens ?? null, hash, marks, replay: opened.report };
    } catch (error) {
      if (!(error instanceof InvalidSessionError)) throw error;
      const rescued = listSavedFiles(files ?? readSavedFiles(error.files));
      return { call: 'open', failure: error.message, lens: null, hash: '', rescued };
    } finally {
      post({ type: 'opening', world: null });
    }
  }

  /** A world of the store goes on here. */
  async #openAutosave(ids: readonly string[]): Promise<Opened> {
    const { platform, pacer, autosave, post } = this.#host;
    const entries = await autosave.open();
    if (!entries) return outcome({ is: 'none', elsewhere: null });
    let restored: RestoredEntry | null = null;
    this.#isStopped = false;
    const onProgress = (share: number): void => {
      if (this.#isStopped) throw new OpeningCancelled();
      post({ type: 'opening', world: { from: 'kept', share } });
    };
    try {
      const taken = await entries.take(ids);
      restored = taken.restored;
      if (!restored) return outcome({ is: 'none', elsewhere: taken.missed });
      const { session: moment, head } = restored;
      const opened = await replaySavedSession(moment, platform, onProgress, AUTOSAVE_REPLAY_MS);
      const { playback, hash } = this.#enter(moment, opened, head.shells);
      entries.own(playback.loaded, restored, opened.report.match);
      pacer.playing = head.playing;
      pacer.speed = head.speed;
      if (head.shown !== null) playback.look({ at: head.shown + opened.delay });
      const { now } = playback.loaded.travel.shown;
      const view = { ...head.view, marks: delayBookmarks(bookmarksOf(moment), opened.delay) };
      return { ...outcome({ is: 'here', title: head.title, at: now, view }, hash), replay: opened.report };
    } catch (error) {
      if (error instanceof OpeningCancelled) return outcome({ is: 'stopped' });
      const id = error instanceof UnreadableEntryError ? error.id : restored?.id;
      if (!id || !(error instanceof UnreadableEntryError || error instanceof InvalidSessionError)) throw error;
      const why = error.message;
      const rescued = listSavedFiles(await entries.markUnreadable(id, why));
      return { ...outcome({ is: 'aside', id, why }), rescued };
    } finally {
      entries.release();
      post({ type: 'opening', world: null });
    }
  }

  /** The world goes on here; whoever waited for an answer in it then does not wait here. */
  #enter({ at, branches }: SavedSession, opened: OpenedSession, shells: SavedShells | null = null) {
    const { world, travel, start, delay } = opened;
    const hash = world.eventHash;
    world.abandonClients();
    travel.branch.recording.note(world, { kind: 'abandon' });
    const playback = this.#host.load(start, opened, shells);
    // With branches, a session also holds what came after the moment that was shown.
    if (!branches || at + delay >= world.now) return { playback, hash };
    playback.look({ at: at + delay });
    return { playback, hash: travel.shown.eventHash };
  }
}

/** A world that was kept may take so long until it is there again; whoever does not want to wait says so. */
const AUTOSAVE_REPLAY_MS = 600_000;

function outcome(autosave: AutosaveOutcome, hash = ''): Opened {
  const lens = autosave.is === 'here' ? (autosave.view.lens ?? null) : null;
  return { call: 'open', failure: null, lens, hash, kept: autosave };
}

/** A session that was being played again is not wanted any more. */
class OpeningCancelled extends InvalidSessionError {
  constructor() {
    super(t`opening was cancelled`);
  }
}
