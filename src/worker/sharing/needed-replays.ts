/**
 * Finds the values without which a session replays differently. It plays the masked copy once, and where that strays it
 * tries the likely values from the checkpoint before their first use. So the cost is one replay and some short tries.
 */

import type { Formation } from '../../protocol/earlier-rules.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { Slices } from '../../sandbox/replay/slices.ts';
import type { SavedRun } from '../../sandbox/saved/saved-session.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { type RecordedInput, Replayer } from '../../sandbox/simulation/recording.ts';
import { restoreWorld, type World, type WorldCheckpoint } from '../../sandbox/simulation/world.ts';
import { importedSources } from './imported-sources.ts';
import { neededValues } from './needed-values.ts';

/** The effect of the last command may still be to come, so two runs are compared this many microseconds later. */
const AFTERMATH: Micros = 20_000_000;

export function aftermathOf(world: World): string {
  if (!world.isLarge) world.advance(world.now + AFTERMATH);
  return world.eventHash;
}

export interface MaskedRun {
  start: Formation;
  run: SavedRun;
  /** The hash of the original after its aftermath. Absent: only its end is compared. */
  aftermath?: string | undefined;
  /** An event of the original, unless its trace has forgotten it. */
  eventOf(id: EventId): TraceEvent | undefined;
  /** The private values of a part of the session. */
  valuesIn(part: unknown): readonly string[];
  /** Returns a function that masks a part of the session, except for these values. */
  masker(included: ReadonlySet<string>): <Part>(part: Part) => Part;
  /** True for a value that a program is likely to run or read. */
  isLikely(value: string): boolean;
}

/** Returns `known`, and the further values that the run needs. If it strays even with all of them, that tells nothing. */
export async function neededIn(
  masked: MaskedRun,
  known: readonly string[],
  platform: SandboxPlatform,
): Promise<string[]> {
  const replays = new Replays(masked, platform);
  const withImports = importedSources([masked.start, ...masked.run.inputs.filter(({ kind }) => kind === 'request')]);
  let needed = new Set(known);
  /** The suspects of earlier rounds. Those that were not needed then are tried last. */
  const suspected = new Set<string>();
  let strayed = await replays.play(needed, Infinity);
  while (strayed !== null) {
    const limit = strayed;
    const isEnough = async (included: Iterable<string>): Promise<boolean> =>
      (await replays.play(withImports(included), limit)) === null;
    const latest = replays
      .valuesBefore(limit)
      .filter((value) => !needed.has(value))
      .reverse();
    const rankOf = (value: string): number => (suspected.has(value) ? 2 : 0) + (masked.isLikely(value) ? 0 : 1);
    // The file that a program starts with imports the most.
    const reach = new Map(latest.map((value) => [value, withImports([value]).size]));
    const suspects = latest.toSorted((a, b) => rankOf(a) - rankOf(b) || reach.get(b)! - reach.get(a)!);
    for (const value of suspects) suspected.add(value);
    // The first suspect is often the one, so its try goes on to the next stray.
    let found = suspects.slice(0, 1);
    strayed = await replays.play(withImports([...needed, ...found]), Infinity);
    if (strayed !== null && strayed <= limit) {
      do {
        if (found.length >= suspects.length) return [...needed];
        found = suspects.slice(0, 2 * found.length);
      } while (!(await isEnough([...needed, ...found])));
      found = await neededValues(found, isEnough, [...needed]);
      strayed = await replays.play(withImports([...needed, ...found]), Infinity);
    }
    needed = withImports([...needed, ...found]);
  }
  return [...needed];
}

/** A checkpoint before the input at `index`. `key` says what the start and the inputs before it were. */
interface Kept {
  key: string;
  index: number;
  checkpoint: WorldCheckpoint;
}

class Replays {
  readonly #masked: MaskedRun;
  readonly #platform: SandboxPlatform;
  /** The parts of the scenario that form the cluster. */
  readonly #start: Formation;
  /** The indices of the inputs that have private values. */
  readonly #sensitive: number[] = [];
  /** The index of each value's first input, in that order. The scenario's come before all. */
  readonly #firstUse = new Map<string, number>();
  readonly #kept: Kept[] = [];
  /** Numbers the texts, so that keys stay short. */
  readonly #versions = new Map<string, number>();

  constructor(masked: MaskedRun, platform: SandboxPlatform) {
    const { files: _files, imported: _imported, ...start } = masked.start;
    this.#masked = masked;
    this.#platform = platform;
    this.#start = start;
    for (const value of masked.valuesIn({ start })) this.#firstUse.set(value, -1);
    for (const [index, input] of masked.run.inputs.entries()) {
      if (input.kind === 'note' || input.kind === 'typed' || input.kind === 'report') continue;
      // Keys are values only together, so they count from the first of them.
      const isFirstKey =
        input.kind === 'input' && !this.#sensitive.some((at) => isKeyFor(masked.run.inputs[at]!, input.id));
      const part = isFirstKey
        ? masked.run.inputs.filter((one) => isKeyFor(one, input.id))
        : input.kind === 'input'
          ? []
          : [input];
      const values = masked.valuesIn({ inputs: part });
      if (values.length > 0 || input.kind === 'input') this.#sensitive.push(index);
      for (const value of values) if (!this.#firstUse.has(value)) this.#firstUse.set(value, index);
    }
  }

  valuesBefore(index: number): string[] {
    return [...this.#firstUse].flatMap(([value, first]) => (first < index ? value : []));
  }

  /**
   * Plays up to the input at `limit`. Returns null if the run is on track there, or else the index of the input before
   * which it has strayed. The number of inputs stands for the run's end, and one more for its aftermath.
   */
  async play(included: ReadonlySet<string>, limit: number): Promise<number | null> {
    const { run, aftermath } = this.#masked;
    if (this.#firstUse.size === 0) return null;
    const { start, inputs: changed } = this.#masked.masker(included)({
      start: this.#start,
      inputs: this.#sensitive.map((index) => run.inputs[index]!),
    });
    const inputs = [...run.inputs];
    const keys = new Map([[0, this.#versionOf(start)]]);
    let key = keys.get(0)!;
    for (const [at, index] of this.#sensitive.entries()) {
      inputs[index] = changed[at]!;
      keys.set(index, key);
      key += this.#versionOf(changed[at]);
    }
    const kept = this.#kept.findLast((one) => one.index <= limit && keys.get(one.index) === one.key);
    const slices = new Slices(this.#platform, () => {}, 0, inputs);
    const world = kept ? restoreWorld(kept.checkpoint) : await slices.form(start, this.#platform);
    const replayer = new Replayer(world, inputs, kept?.index);
    let saved = kept ? world.executed : -Infinity;
    for (let index = kept?.index ?? 0; index <= Math.min(limit, inputs.length); index++) {
      const { at, after } = inputs[index] ?? { at: run.at, after: run.executed };
      const isOnTrack = await slices.advance(world, at, (until) => {
        replayer.playTo(until);
        return world.executed <= after && !this.#hasOtherEvents(world);
      });
      if (isOnTrack) replayer.playToPosition({ at, executed: after, inputs: index });
      if (!isOnTrack || world.executed !== after || (world.nextEventAt ?? at) < at) return index;
      // A checkpoint costs about as much as replaying one queue event per unit of size.
      if (keys.has(index) && world.executed - saved > world.size && !world.isLarge) {
        this.#kept.splice(this.#kept.findLastIndex((one) => one.index <= index) + 1, 0, {
          key: keys.get(index)!,
          index,
          checkpoint: world.checkpoint(),
        });
        saved = world.executed;
      }
      if (index < inputs.length) replayer.playToPosition({ at, executed: after, inputs: index + 1 });
    }
    if (limit < inputs.length) return null;
    if (world.eventHash !== run.hash) return inputs.length;
    return limit === inputs.length || aftermath === undefined || aftermathOf(world) === aftermath
      ? null
      : inputs.length + 1;
  }

  /** Ends a failing try long before the next input. That may be minutes away, with programs that crash and start again. */
  #hasOtherEvents(world: World): boolean {
    const { lastEventId, now } = world;
    const [own, original] = [world.event(lastEventId), this.#masked.eventOf(lastEventId)];
    if (own && original && (own.at !== original.at || own.kind !== original.kind)) return true;
    return (this.#masked.eventOf(lastEventId + 1)?.at ?? now) < now;
  }

  #versionOf(part: unknown): string {
    const text = JSON.stringify(part);
    if (!this.#versions.has(text)) this.#versions.set(text, this.#versions.size);
    return `${this.#versions.get(text)} `;
  }
}

const isKeyFor = (input: RecordedInput, id: number): boolean => input.kind === 'input' && input.id === id;
