/**
 * Autosave: decides what to save and when. An input is saved before it is acknowledged to the page, and the progress of
 * time is saved periodically. `tab-entries.ts` does the writing.
 */

import { NO_WORK, type SavedView } from '../../protocol/autosave.ts';
import { quickOutcomeOf } from '../../sandbox/saved/outcome.ts';
import { saveBranches } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { formedWithOf } from '../../sandbox/simulation/world.ts';
import { type Autosave, type AutosaveHost, type AutosaveSource, newEntryId, type SavedPace } from './autosave-api.ts';
import type { SavedShells, SavedSide } from './autosave-entry.ts';
import type { AutosaveStore } from './autosave-store.ts';
import type { AutosaveState } from './entry-writer.ts';
import { TabEntries } from './tab-entries.ts';
import { filesStamp } from './user-work.ts';

/** The wall-clock interval between saves while time runs. */
const EVERY_MS = 500;
/** Describing a large cluster takes a while, so it is saved less often: this is the share of time that it may take. */
const TIME_SHARE = 1 / 50;
const MAX_EVERY_MS = 10_000;
/** After a failed write, the next attempt waits this long. */
const RETRY_MS = 10_000;
/** The number of characters saved per terminal. */
const MAX_SCREEN = 20_000;

export class Autosaver extends TabEntries implements Autosave {
  readonly #unixNow: () => number;
  readonly #host: AutosaveHost;
  #world: AutosaveSource | null = null;
  #isScripted = false;
  #hasFailed = false;
  #retryAt = 0;
  /** The least time between two saves of progress, given what the last one has cost. */
  #restMs = 0;
  /** The simulation whose recording is full. */
  #overflowed: AutosaveSource | null = null;
  #announced = '';
  /** The state at the last save. */
  #last = {
    wall: 0,
    executed: -1,
    playing: false,
    speed: 0,
    files: '',
    shown: '',
    view: {} as SavedView,
    times: NO_WORK,
  };

  constructor(store: AutosaveStore, unixNow: () => number, host: AutosaveHost, locks: LockManager | undefined) {
    super(store, locks);
    this.#unixNow = unixNow;
    this.#host = host;
  }

  override async drop(id: string): Promise<void> {
    await super.drop(id);
    this.#retryAt = 0;
  }

  setScripted(world: AutosaveSource | null, isScripted: boolean): void {
    world?.work.observe(this.#unixNow(), this.#isScripted);
    this.#isScripted = isScripted;
  }

  noteAction(world: AutosaveSource, isChange: boolean): void {
    world.work.note(this.#unixNow(), isChange);
  }

  leave(world: AutosaveSource | null, pace: SavedPace, wall: number): void {
    if (world) void this.#save(world, pace, wall);
    this.leaveEntry();
  }

  continueInCopy(world: AutosaveSource, pace: SavedPace, wall: number): void {
    this.leave(world, pace, wall);
    // The work stays listed under the activity that it was done in.
    world.work.times = NO_WORK;
    this.onMoved(newEntryId(), 0);
  }

  saveInputs(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> | null {
    const { inputs, complete } = world.travel.branch.recording;
    if (this.current?.isUnsaved) return wall < this.#retryAt ? null : this.#save(world, pace, wall);
    const stored = this.current?.storedInputs;
    const hasInputs = complete
      ? inputs.length === stored?.length && inputs.at(-1) === stored.at(-1)
      : this.#overflowed === world;
    if (hasInputs && this.#last.files === stampOf(world)) return null;
    return this.#save(world, pace, wall);
  }

  saveProgress(world: AutosaveSource, pace: SavedPace, wall: number, isUrgent: boolean): number {
    const retryMs = this.#hasFailed && !isUrgent ? Math.max(0, this.#retryAt - wall) : 0;
    if (retryMs > 0 && this.current?.isUnsaved) return retryMs;
    // Even without a change here, another tab may have saved its own position in the entry.
    const waitMs = isUrgent || (this.#hasFailed && retryMs === 0) ? 0 : this.#dueInMs(world, pace, wall);
    if (waitMs === 0) void this.#save(world, pace, wall);
    return waitMs || retryMs;
  }

  /** Returns null if there is nothing to save. */
  #dueInMs(world: AutosaveSource, pace: SavedPace, wall: number): number | null {
    const { playing, speed, view, times, executed, shown, files } = this.#last;
    // An action, and a change of play state, speed or view, is saved at once.
    if (playing !== pace.playing || speed !== pace.speed || view !== world.view || times !== world.work.times) return 0;
    const waitMs = Math.max(0, this.#last.wall + Math.max(playing ? EVERY_MS : 0, this.#restMs) - wall);
    if (playing && waitMs > 0) return waitMs;
    const isSame = world.travel.branch.world.executed === executed && shownOf(world) === shown;
    return isSame && files === stampOf(world) ? null : waitMs;
  }

  async #save(world: AutosaveSource, pace: SavedPace, wall: number): Promise<void> {
    const { view, work } = world;
    const { branch } = world.travel;
    const { executed } = branch.world;
    const stamp = stampOf(world);
    const { playing, speed } = pace;
    work.observe(this.#unixNow(), this.#isScripted);
    const { times } = work;
    this.#world = world;
    this.#last = { playing, speed, wall, executed, files: this.#last.files, shown: shownOf(world), view, times };
    if (this.#hasFailed && wall >= this.#retryAt) {
      this.#retryAt = wall + RETRY_MS;
      this.saveLeftEntries();
    }
    const saved = branch.recording.complete
      ? this.save(world.entry, this.#stateOf(world, pace))
      : this.#saveOverflowed(world);
    const entry = this.current;
    await saved;
    if (entry?.isUnsaved) return;
    this.#last.files = stamp;
    if (entry) this.#announce(entry.id, world.work.hasActed ? times.actedAt : 0);
  }

  #stateOf(world: AutosaveSource, { playing, speed }: SavedPace): AutosaveState {
    const startedAt = this.#unixNow();
    const { start, travel, view } = world;
    const { shown, isPast, position } = travel;
    const { session, shells, actions } = sideOf(world);
    const { swarmscope: _, ...run } = session;
    const otherSide = otherSideOf(world);
    const state: AutosaveState = {
      ...run,
      ...world.work.times,
      form: 2,
      savedAt: startedAt,
      title: start.title,
      shown: isPast ? shown.now : null,
      ...(isPast && { playhead: position }),
      playing,
      speed,
      view,
      shells,
      actions,
      ...(otherSide && { otherSide }),
    };
    this.#restMs = Math.min(MAX_EVERY_MS, (this.#unixNow() - startedAt) / TIME_SHARE);
    return state;
  }

  /** The history stays as it was saved last, and the files are still saved. */
  #saveOverflowed(world: AutosaveSource): Promise<void> {
    if (this.#overflowed !== world) {
      this.#overflowed = world;
      this.#host.post({ type: 'history-full' });
    }
    return this.amend({ ...world.work.times, shells: shellsOf(world), savedAt: this.#unixNow() });
  }

  #announce(id: string, actedAt: number): void {
    const message = { type: 'kept', id, actedAt, hasUnsaved: this.hasUnsaved } as const;
    this.#hasFailed = message.hasUnsaved;
    if (JSON.stringify(message) !== this.#announced) this.#host.post(message);
    this.#announced = JSON.stringify(message);
  }

  /** A copy is not listed beside its original until the user acts in it. */
  protected onMoved(id: string, sharedUpTo: number): void {
    const world = this.#world!;
    world.entry = id;
    if (world.work.times.changedAt === sharedUpTo) world.work.forgetActions();
    this.#host.post({ type: 'entry', id });
  }

  /** The page is notified once, and again when everything has been saved. */
  protected onFailure(error: unknown): void {
    this.#retryAt = this.#last.wall + RETRY_MS;
    // A paused cluster has no tick that would schedule the next attempt.
    this.#host.wake();
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#announced = '';
    // Some browsers give a storage error a name and no message.
    const { name, message } = error instanceof Error ? error : new Error(String(error));
    this.#host.post({ type: 'kept-failed', why: message || name, isFull: name === 'QuotaExceededError' });
  }
}

function sideOf(world: AutosaveSource): SavedSide {
  const { start, travel } = world;
  const inputs = [...travel.branch.recording.inputs];
  const live = travel.branch.world;
  const session: SavedSession = {
    swarmscope: 2,
    start,
    ...formedWithOf(live),
    inputs,
    at: live.now,
    executed: live.executed,
    hash: live.eventHash,
    outcome: quickOutcomeOf(live, inputs),
    ...saveBranches(travel, inputs, quickOutcomeOf),
  };
  return { session, shells: shellsOf(world), actions: travel.branches.map(({ actions }) => actions) };
}

/** Another branch of the same cluster is saved with it already. */
function otherSideOf({ otherSide, travel }: AutosaveSource): SavedSide | null {
  if (!otherSide || 'session' in otherSide) return otherSide;
  return otherSide.travel.branches === travel.branches ? null : sideOf(otherSide);
}

/** Returns a fingerprint of the moment shown and of the terminals, where a line can run while time is paused. */
function shownOf({ travel: { branch, position }, terminals }: AutosaveSource): string {
  return [branch.id, position.at, position.executed, position.inputs, terminals?.linesRun ?? 0].join();
}

function shellsOf({ restoredShells, terminals, files }: AutosaveSource): SavedShells {
  if (!terminals) return restoredShells ?? { files: {}, screens: {} };
  const screens = [...terminals.screens()].map(([host, text]) => [host, endOf(text)] as const);
  return {
    files,
    screens: { ...restoredShells?.screens, ...Object.fromEntries(screens) },
    states: terminals.states(),
    history: terminals.history(),
  };
}

function endOf(text: string): string {
  if (text.length <= MAX_SCREEN) return text;
  const end = text.slice(-MAX_SCREEN);
  return end.slice(end.indexOf('\n') + 1);
}

/** Returns a fingerprint that changes with a file, and with the inputs and files of a comparison's other side. */
function stampOf(world: AutosaveSource): string {
  const other = world.otherSide && 'travel' in world.otherSide ? world.otherSide : null;
  const ofOther = other ? `${other.travel.branch.recording.inputs.length} ${stampOf(other)}` : '';
  return `${filesStamp(world.files)} ${ofOther}`;
}
