/**
 * Tells the user's work in a cluster from time that passes and from a lesson's own actions. Only that work orders the
 * saved clusters, keeps one from being dropped, and keeps another tab from overwriting it.
 */
import { fnv } from '../../lib/fnv.ts';
import type { WorkTimes } from '../../protocol/autosave.ts';
import { countUserInputs } from '../../sandbox/history/ambient-clients.ts';
import type { TimeTravel } from '../../sandbox/history/time-travel.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import type { SavedSide } from './autosave-entry.ts';

interface Contents {
  readonly travel: TimeTravel;
  readonly files: SavedFiles;
  readonly otherSide: Contents | SavedSide | null;
}

export class UserWork {
  times: WorkTimes;
  /** The user has acted since the cluster was loaded in this tab. */
  hasActed = false;
  readonly #world: Contents;
  #seen: string;

  constructor(world: Contents, times: WorkTimes) {
    this.#world = world;
    this.times = times;
    this.#seen = contentsOf(world);
  }

  /** Notes what has changed since the last call, perhaps by a lesson or scene. `now` is Unix time in milliseconds. */
  observe(now: number, isScripted: boolean): void {
    const contents = contentsOf(this.#world);
    if (contents === this.#seen) return;
    this.#seen = contents;
    if (!isScripted) this.note(now, true);
    else if (this.times.changedAt > 0) this.times = { ...this.times, changedAt: this.#next(now) };
  }

  /** The user has changed the work, or has only chosen to open it. */
  note(now: number, isChange: boolean): void {
    const actedAt = this.#next(now);
    this.hasActed = true;
    this.times = { actedAt, changedAt: isChange ? actedAt : this.times.changedAt };
  }

  forgetActions(): void {
    this.hasActed = false;
    this.times = { ...this.times, actedAt: 0 };
  }

  /** The times grow even if the clock is set back. */
  #next(now: number): number {
    return Math.max(now, this.times.actedAt + 1, this.times.changedAt + 1);
  }
}

function contentsOf({ travel, files, otherSide }: Contents): string {
  const inputs = travel.branches.map(({ recording }) => countUserInputs(recording.inputs));
  const own = `${inputs} ${filesStamp(files)}`;
  if (!otherSide) return own;
  const [otherInputs, otherFiles] =
    'session' in otherSide
      ? [otherSide.session.inputs, otherSide.shells.files]
      : [otherSide.travel.branch.recording.inputs, otherSide.files];
  return `${own} ${countUserInputs(otherInputs)} ${filesStamp(otherFiles)}`;
}

/** Each write makes a new object, so a text is read only once. */
const hashes = new WeakMap<object, number>();

function hashOf(path: string, file: { text: string }): number {
  if (!hashes.has(file)) hashes.set(file, fnv(`${path}\0${file.text}`));
  return hashes.get(file)!;
}

/** Returns a fingerprint that changes with any file. Their times alone would not, while the cluster is paused. */
export function filesStamp(disks: SavedFiles): string {
  let count = 0;
  let times = 0;
  let contents = 0;
  for (const { files, directories } of Object.values(disks)) {
    for (const path of Object.keys(files)) {
      const file = files[path]!;
      count++;
      times += file.modifiedMs;
      contents += hashOf(path, file);
    }
    count += Object.keys(directories).length;
  }
  return `${count} ${times} ${contents}`;
}
