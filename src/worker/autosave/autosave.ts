/**
 * Autosave: decides what to save and when. An input is saved before it is acknowledged to the page, and the progress of
 * time is saved periodically. `autosave-writer.ts` does the writing.
 */
import { t } from '@lingui/core/macro';
import type { SavedView } from '../../protocol/autosave.ts';
import type { ReplayReport } from '../../protocol/replay.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import { quickOutcomeOf } from '../../sandbox/saved/outcome.ts';
import { saveBranches } from '../../sandbox/saved/saved-branches.ts';
import type { Autosave, AutosaveSource, RestoredEntry, SavedPace } from './autosave-api.ts';
import type { SavedShells } from './autosave-entry.ts';
import { type AutosaveStore, openAutosaveStore } from './autosave-store.ts';
import { type AutosaveState, AutosaveWriter } from './autosave-writer.ts';

/** The wall-clock interval between saves while time runs. */
const EVERY_MS = 500;
/** Describing a large cluster takes a while, so it is saved less often: this is the share of time that it may take. */
const TIME_SHARE = 1 / 50;
const MAX_EVERY_MS = 10_000;
/** After a failed write, the next attempt waits this long. */
const RETRY_MS = 10_000;
/** The number of characters saved per terminal. */
const MAX_SCREEN = 20_000;

/** Rejects where IndexedDB is unavailable (private windows, pages opened from a file). */
export async function openAutosave(unixNow: () => number, post: (message: WorkerMessage) => void): Promise<Autosave> {
  return new Autosaver(await openAutosaveStore(), unixNow, post);
}

export class Autosaver extends AutosaveWriter implements Autosave {
  readonly #post: (message: WorkerMessage) => void;
  #view: SavedView = {};
  #hasFailed = false;
  #retryAt = 0;
  #everyMs = EVERY_MS;
  /** The simulation whose recording is full. */
  #overflowed: AutosaveSource | null = null;
  #announcedId: string | null = null;
  /** The state at the last save. */
  #last = { wall: 0, executed: -1, playing: false, speed: 0, files: '', shown: -1, view: this.#view };

  constructor(store: AutosaveStore, unixNow: () => number, post: (message: WorkerMessage) => void) {
    super(store, unixNow);
    this.#post = post;
  }

  get usesFallbackStore(): boolean {
    return this.store.usesFallbackStore;
  }

  async drop(id: string): Promise<void> {
    await this.store.drop(id);
    this.#retryAt = 0;
  }

  /** Sets the page's view state for later saves. */
  setView(view: SavedView): void {
    this.#view = view;
  }

  own(owner: AutosaveSource, restored: RestoredEntry, match: ReplayReport['match']): void {
    this.#view = restored.head.view;
    this.continueEntry(owner, restored, match).catch((error: unknown) => this.#fail(error, this.#last.wall));
  }

  saveInputs(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null {
    const { inputs, complete } = world.travel.branch.recording;
    if (wall < this.#retryAt) return null;
    const hasInputs = complete ? this.hasAll(world, inputs) : this.#overflowed === world;
    if (hasInputs && this.#last.files === stampOf(world)) return null;
    return this.#save(world, pace, wall);
  }

  /** Saves the progress of time if a save is due. */
  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null {
    if (wall < this.#retryAt) return null;
    if (wall < this.#last.wall + this.#everyMs) return this.#savePace(world, pace, wall);
    const { branch, shown } = world.travel;
    const { executed, files, shown: shownBefore } = this.#last;
    if (branch.world.executed === executed && shown.now === shownBefore && files === stampOf(world))
      return this.#savePace(world, pace, wall);
    return this.#save(world, pace, wall);
  }

  /** A change of play state, speed or view is saved at once. */
  #savePace(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null {
    const { playing, speed, view } = this.#last;
    if (playing === pace.playing && speed === pace.speed && view === this.#view) return null;
    return this.#save(world, pace, wall);
  }

  #save(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> {
    const { branch, shown } = world.travel;
    const { executed } = branch.world;
    const stamp = stampOf(world);
    const { playing, speed } = pace;
    this.#last = { playing, speed, wall, executed, files: this.#last.files, shown: shown.now, view: this.#view };
    const { complete } = branch.recording;
    const saved = complete ? this.save(world, this.#stateOf(world, pace)) : this.#saveOverflowed(world);
    return saved.then(
      () => {
        this.#last.files = stamp;
        this.#hasFailed = false;
        if (complete) this.#announceId();
      },
      (error: unknown) => this.#fail(error, wall),
    );
  }

  #stateOf(world: AutosaveSource, { playing, speed }: SavedPace): AutosaveState {
    const startedAt = this.unixNow();
    const { start, travel } = world;
    const { branch, shown, isPast } = travel;
    const { inputs } = branch.recording;
    const { now: at, executed, eventHash: hash } = branch.world;
    const state = {
      start,
      title: start.title,
      inputs,
      at,
      executed,
      hash,
      outcome: quickOutcomeOf(branch.world, inputs),
      ...saveBranches(travel, inputs, quickOutcomeOf),
      shown: isPast ? shown.now : null,
      playing,
      speed,
      view: this.#view,
      shells: shellsOf(world),
    };
    this.#everyMs = Math.min(MAX_EVERY_MS, Math.max(EVERY_MS, (this.unixNow() - startedAt) / TIME_SHARE));
    return state;
  }

  /** The history stays as it was saved last, and the files are still saved. */
  #saveOverflowed(world: AutosaveSource): Promise<void> {
    if (this.#overflowed !== world) {
      this.#overflowed = world;
      this.#announcedId = null;
      this.#post({ type: 'kept-failed', why: t`this cluster's history is too long to replay`, isFull: false });
    }
    return this.saveShells(world, shellsOf(world));
  }

  #announceId(): void {
    const { id } = this;
    if (id === null || id === this.#announcedId) return;
    this.#announcedId = id;
    this.#post({ type: 'kept', id });
  }

  /**
   * Handles a failed write (the store is full or gone). The page is notified once, and again when a later attempt
   * succeeds.
   */
  #fail(error: unknown, wall: number): void {
    this.#retryAt = wall + RETRY_MS;
    this.#last.executed = -1;
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#announcedId = null;
    // Some browsers give a storage error a name and no message.
    const { name, message } = error instanceof Error ? error : new Error(String(error));
    this.#post({ type: 'kept-failed', why: message || name, isFull: name === 'QuotaExceededError' });
  }
}

function shellsOf({ restoredShells, terminals, files }: AutosaveSource): SavedShells {
  if (!terminals) return restoredShells ?? { files: {}, screens: {} };
  const screens = [...terminals.screens()].map(([host, text]) => [host, endOf(text)] as const);
  return { files, screens: { ...restoredShells?.screens, ...Object.fromEntries(screens) } };
}

function endOf(text: string): string {
  if (text.length <= MAX_SCREEN) return text;
  const end = text.slice(-MAX_SCREEN);
  return end.slice(end.indexOf('\n') + 1);
}

/** Returns a fingerprint that changes when a file does. */
function stampOf(world: AutosaveSource): string {
  let count = 0;
  let times = 0;
  let size = 0;
  for (const { files, directories } of Object.values(world.files)) {
    for (const { modifiedMs, text } of Object.values(files)) {
      count++;
      times += modifiedMs;
      size += text.length;
    }
    count += Object.keys(directories).length;
  }
  return `${count} ${times} ${size}`;
}
