/**
 * Between a session and the store of kept worlds: says what there is to keep of a world, and when. What was put in is kept before anybody
 * is told that it was done; how far time has come, now and then.
 */
import { t } from '@lingui/core/macro';
import type { KeptView } from '../../../protocol/autosave.ts';
import type { ReplayReport } from '../../../protocol/replay.ts';
import { outcomeOf } from '../outcome.ts';
import { saveBranches } from '../saved-branches.ts';
import type { Keepable, KeepingDoor, KeptPace, OnFailed, Returned } from './autosave-api.ts';
import type { KeptShells } from './autosave-entry.ts';
import { type KeptStore, openKeptStore } from './autosave-store.ts';
import { Keeper, type KeptState } from './autosave-writer.ts';

/** While time passes it is kept so often, in milliseconds of the wall. */
const EVERY_MS = 500;
/** Describing a large cluster takes a while, so it is saved less often: this is the share of time that it may take. */
const TIME_SHARE = 1 / 50;
const MAX_EVERY_MS = 10_000;
/** After a failed write, the next attempt waits this long. */
const RETRY_MS = 10_000;
/** Of what a terminal shows so many characters. */
const MAX_SCREEN = 20_000;

/** Rejects where there is no store (private windows, pages from files). */
export async function openKeeping(
  unixNow: () => number,
  onId: (id: string) => void,
  onFailed: OnFailed,
): Promise<KeepingDoor> {
  return keepingOn(await openKeptStore(), unixNow, onId, onFailed);
}

/** The same on a store that is open. */
export function keepingOn(
  store: KeptStore,
  unixNow: () => number,
  onId: (id: string) => void,
  onFailed: OnFailed,
): KeepingDoor {
  return new Keeping(new Keeper(store, unixNow), unixNow, onId, onFailed);
}

class Keeping implements KeepingDoor {
  readonly #keeper: Keeper;
  readonly #unixNow: () => number;
  readonly #onId: (id: string) => void;
  readonly #onFailed: OnFailed;
  #view: KeptView = {};
  #hasFailed = false;
  #retryAt = 0;
  #everyMs = EVERY_MS;
  /** The world whose recording is full. */
  #overflown: Keepable | null = null;
  #told: string | null = null;
  /** What was there when it was kept last. */
  #last = { wall: 0, executed: -1, playing: false, speed: 0, files: '', shown: -1, view: this.#view };

  constructor(keeper: Keeper, unixNow: () => number, onId: (id: string) => void, onFailed: OnFailed) {
    this.#keeper = keeper;
    this.#unixNow = unixNow;
    this.#onId = onId;
    this.#onFailed = onFailed;
  }

  get id(): string | null {
    return this.#keeper.id;
  }

  get isBesideNewer(): boolean {
    return this.#keeper.store.isBesideNewer;
  }

  take(ids: readonly string[]): ReturnType<KeepingDoor['take']> {
    return this.#keeper.take(ids);
  }

  copy(id: string): Promise<Returned | null> {
    return this.#keeper.copy(id);
  }

  setAside(id: string, why: string): ReturnType<KeepingDoor['setAside']> {
    return this.#keeper.setAside(id, why);
  }

  list(): ReturnType<KeepingDoor['list']> {
    return this.#keeper.list();
  }

  text(id: string): Promise<string | null> {
    return this.#keeper.text(id);
  }

  async drop(id: string): Promise<void> {
    await this.#keeper.store.drop(id);
    this.#retryAt = 0;
  }

  /** How the page looks at the world from now on. */
  look(view: KeptView): void {
    this.#view = view;
  }

  /** The world of the store that is here again is this one. */
  own(owner: Keepable, returned: Returned, match: ReplayReport['match']): void {
    this.#view = returned.head.view;
    this.#keeper.own(owner, returned, match).catch((error: unknown) => this.#fail(error, this.#last.wall));
  }

  giveBack(): void {
    this.#keeper.giveBack();
  }

  /** Keeps what has been done; null: there is nothing that is not kept. */
  keepDone(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    const { inputs, complete } = world.travel.branch.recording;
    if (wall < this.#retryAt) return null;
    const hasInputs = complete ? this.#keeper.hasAll(world, inputs) : this.#overflown === world;
    if (hasInputs && this.#last.files === stampOf(world)) return null;
    return this.#save(world, pace, wall);
  }

  /** Keeps how far it has come, if that is worth it. */
  keepTime(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    if (wall < this.#retryAt) return null;
    if (wall < this.#last.wall + this.#everyMs) return this.#keepPace(world, pace, wall);
    const { branch, shown } = world.travel;
    const { executed, files, shown: shownBefore } = this.#last;
    if (branch.world.executed === executed && shown.now === shownBefore && files === stampOf(world))
      return this.#keepPace(world, pace, wall);
    return this.#save(world, pace, wall);
  }

  /** Pausing, looking back and turning to another lens are kept at once. */
  #keepPace(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    const { playing, speed, view } = this.#last;
    if (playing === pace.playing && speed === pace.speed && view === this.#view) return null;
    return this.#save(world, pace, wall);
  }

  #save(world: Keepable, pace: KeptPace, wall: number): Promise<void> {
    const { branch, shown } = world.travel;
    const { executed } = branch.world;
    const stamp = stampOf(world);
    this.#last = { ...pace, wall, executed, files: this.#last.files, shown: shown.now, view: this.#view };
    const { complete } = branch.recording;
    const saved = complete ? this.#keeper.save(world, this.#stateOf(world, pace)) : this.#saveOverflown(world);
    return saved.then(
      () => {
        this.#last.files = stamp;
        this.#hasFailed = false;
        if (complete) this.#tellId();
      },
      (error: unknown) => this.#fail(error, wall),
    );
  }

  #stateOf(world: Keepable, { playing, speed }: KeptPace): KeptState {
    const startedAt = this.#unixNow();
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
      outcome: outcomeOf(branch.world, inputs),
      ...saveBranches(travel, inputs),
      shown: isPast ? shown.now : null,
      playing,
      speed,
      view: this.#view,
      shells: shellsOf(world),
    };
    this.#everyMs = Math.min(MAX_EVERY_MS, Math.max(EVERY_MS, (this.#unixNow() - startedAt) / TIME_SHARE));
    return state;
  }

  /** The history stays as it was saved last, and the files are still saved. */
  #saveOverflown(world: Keepable): Promise<void> {
    if (this.#overflown !== world) {
      this.#overflown = world;
      this.#told = null;
      this.#onFailed(t`this cluster's history is too long to replay`, false);
    }
    return this.#keeper.saveShells(world, shellsOf(world));
  }

  #tellId(): void {
    const { id } = this.#keeper;
    if (id === null || id === this.#told) return;
    this.#told = id;
    this.#onId(id);
  }

  /** The store takes no more (it is full, or gone). The page is told once, and again when a later attempt succeeds. */
  #fail(error: unknown, wall: number): void {
    this.#retryAt = wall + RETRY_MS;
    this.#last.executed = -1;
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.#told = null;
    // Some browsers give a storage error a name and no message.
    const { name, message } = error instanceof Error ? error : new Error(String(error));
    this.#onFailed(message || name, name === 'QuotaExceededError');
  }
}

function shellsOf({ returnedShells, terminals, files }: Keepable): KeptShells {
  if (!terminals) return returnedShells ?? { files: {}, screens: {} };
  const screens = [...terminals.screens()].map(([host, text]) => [host, endOf(text)] as const);
  return { files, screens: { ...returnedShells?.screens, ...Object.fromEntries(screens) } };
}

function endOf(text: string): string {
  if (text.length <= MAX_SCREEN) return text;
  const end = text.slice(-MAX_SCREEN);
  return end.slice(end.indexOf('\n') + 1);
}

/** Changes when a file does. */
function stampOf(world: Keepable): string {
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
