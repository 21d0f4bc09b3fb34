/**
 * Between a session and the store of kept worlds: says what there is to keep of a world, and when. What was put in is kept before anybody
 * is told that it was done; how far time has come, now and then.
 */
import { t } from '@lingui/core/macro';
import type { KeptView } from '../../protocol/kept.ts';
import { Keeper } from './keeper.ts';
import type { Keepable, KeepingDoor, KeptPace, Returned } from './keeping-door.ts';
import { type KeptStore, openKeptStore } from './kept-store.ts';
import type { KeptShells } from './kept-world.ts';

/** While time passes it is kept so often, in milliseconds of the wall. */
const EVERY_MS = 500;
/** Of what a terminal shows so many characters. */
const MAX_SCREEN = 20_000;

/** Rejects where there is no store (private windows, pages from files). */
export async function openKeeping(
  unixNow: () => number,
  onId: (id: string) => void,
  onFailed: (why: string) => void,
): Promise<KeepingDoor> {
  return keepingOn(await openKeptStore(), unixNow, onId, onFailed);
}

/** The same on a store that is open. */
export function keepingOn(
  store: KeptStore,
  unixNow: () => number,
  onId: (id: string) => void,
  onFailed: (why: string) => void,
): KeepingDoor {
  return new Keeping(new Keeper(store, unixNow), onId, onFailed);
}

class Keeping implements KeepingDoor {
  readonly #keeper: Keeper;
  readonly #onId: (id: string) => void;
  readonly #onFailed: (why: string) => void;
  #view: KeptView = {};
  #failed = false;
  #told: string | null = null;
  /** What was there when it was kept last. */
  #last = { wall: 0, executed: -1, playing: false, speed: 0, files: '', shown: -1, view: this.#view };

  constructor(keeper: Keeper, onId: (id: string) => void, onFailed: (why: string) => void) {
    this.#keeper = keeper;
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

  setAside(id: string, why: string): Promise<void> {
    return this.#keeper.setAside(id, why);
  }

  list(): ReturnType<KeepingDoor['list']> {
    return this.#keeper.list();
  }

  text(id: string): Promise<string | null> {
    return this.#keeper.text(id);
  }

  drop(id: string): Promise<void> {
    return this.#keeper.store.drop(id);
  }

  /** How the page looks at the world from now on. */
  look(view: KeptView): void {
    this.#view = view;
  }

  /** The world of the store that is here again is this one. */
  own(owner: Keepable, { head }: Returned): void {
    this.#view = head.view;
    this.#keeper.own(owner);
    this.#tellId();
  }

  /** Keeps what has been done; null: there is nothing that is not kept. */
  keepDone(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    const { inputs } = world.travel.branch.recording;
    if (this.#failed) return null;
    if (this.#keeper.hasAll(world, inputs) && this.#last.files === stampOf(world)) return null;
    return this.#save(world, pace, wall);
  }

  /** Keeps how far it has come, if that is worth it. */
  keepTime(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    if (this.#failed || wall < this.#last.wall + EVERY_MS) return this.#keepPace(world, pace, wall);
    const { branch, shown } = world.travel;
    const { executed, files, shown: shownBefore } = this.#last;
    if (branch.world.executed === executed && shown.now === shownBefore && files === stampOf(world))
      return this.#keepPace(world, pace, wall);
    return this.#save(world, pace, wall);
  }

  /** Pausing, looking back and turning to another lens are kept at once. */
  #keepPace(world: Keepable, pace: KeptPace, wall: number): Promise<void> | null {
    const { playing, speed, view } = this.#last;
    if (this.#failed || (playing === pace.playing && speed === pace.speed && view === this.#view)) return null;
    return this.#save(world, pace, wall);
  }

  #save(world: Keepable, { playing, speed }: KeptPace, wall: number): Promise<void> {
    const { start, travel } = world;
    const { branch, shown, isPast } = travel;
    const { recording } = branch;
    if (!recording.complete) return this.#giveUp(t`this cluster's history is too long to replay`);
    const { now: at, executed, eventHash: hash } = branch.world;
    const view = this.#view;
    const stamp = stampOf(world);
    this.#last = { wall, executed, playing, speed, files: this.#last.files, shown: shown.now, view };
    const state = {
      start,
      title: start.title,
      inputs: recording.inputs,
      at,
      executed,
      hash,
      shown: isPast ? shown.now : null,
      playing,
      speed,
      view,
      shells: shellsOf(world),
    };
    return this.#keeper.save(world, state).then(
      () => {
        this.#last.files = stamp;
        this.#tellId();
      },
      (error: unknown) => this.#giveUp(error instanceof Error ? error.message : String(error)),
    );
  }

  #tellId(): void {
    const { id } = this.#keeper;
    if (id === null || id === this.#told) return;
    this.#told = id;
    this.#onId(id);
  }

  /** The store takes no more (it is full, or gone): the page is told once, and the world goes on. */
  async #giveUp(why: string): Promise<void> {
    if (this.#failed) return;
    this.#failed = true;
    this.#onFailed(why);
  }
}

function shellsOf({ returnedShells, terminals }: Keepable): KeptShells {
  if (!terminals) return returnedShells ?? { files: {}, screens: {} };
  const screens = [...terminals.screens()].map(([host, text]) => [host, endOf(text)] as const);
  return { files: terminals.files(), screens: { ...returnedShells?.screens, ...Object.fromEntries(screens) } };
}

function endOf(text: string): string {
  if (text.length <= MAX_SCREEN) return text;
  const end = text.slice(-MAX_SCREEN);
  return end.slice(end.indexOf('\n') + 1);
}

/** Changes when a file does. */
function stampOf({ terminals }: Keepable): string {
  let count = 0;
  let times = 0;
  let size = 0;
  for (const { files, directories } of Object.values(terminals?.files() ?? {})) {
    for (const { modifiedMs, text } of Object.values(files)) {
      count++;
      times += modifiedMs;
      size += text.length;
    }
    count += Object.keys(directories).length;
  }
  return `${count} ${times} ${size}`;
}
