/**
 * Finds the waits that no event calls for, such as that for a database to start. It plays the lesson with the class's
 * gaps and without them, and gives time back wherever an action then has another outcome.
 */
import { deepEqual } from '../../lib/deep-equal.ts';
import type { ClusterState } from '../../protocol/kept-lecture.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { isMove, parseMove } from '../format/move.ts';
import type { StepPlayer } from '../playtest/step-player.ts';
import { connect } from '../trials/calls.ts';
import { ImpossibleMove } from '../trials/move-player.ts';
import type { TimedAction, Waits } from './chapters.ts';
import { clusterStateOf, differingNames } from './cluster-state.ts';

/** Output also differs by chance, so only this many gaps before it are tried. For a status, all of them are. */
const NEAR_GAPS = 3;
const SHORTEST_WAIT = 5;

interface Outcome {
  /** A command's exit status, a response's status, or whether the lesson has ended as the class did. */
  status: unknown;
  words?: string[];
}

export interface WaitSearch {
  actions: readonly TimedAction[];
  /** Returns a player at the lesson's start. */
  open(): Promise<StepPlayer>;
  end: ClusterState;
  unsteady: readonly string[];
  yieldIfDue(): Promise<void>;
}

/** Returns the seconds to add after each action. No wait becomes longer than the class's gap. */
export async function neededWaits(search: WaitSearch): Promise<Waits> {
  const { actions } = search;
  const spare = actions.map((action) => action.spare);
  if (spare.every((seconds) => seconds === 0)) return new Map();
  const expected: Outcome[] = [];
  const patient = await search.open();
  for (let index = 0; index <= actions.length; index++) expected.push(await playStep(search, patient, index, spare));

  const run = new HurriedRun(search, await search.open());
  for (const [index, wanted] of expected.entries()) {
    const outcome = await run.play(index);
    // With all its time, the lesson may still differ from the class.
    const inClass = index < actions.length ? actions[index]!.exit : true;
    if (deepEqual(outcome, wanted) || (inClass !== undefined && inClass !== wanted.status)) continue;
    const gaps = run.shortenedBefore(index);
    const near = gaps.slice(-NEAR_GAPS);
    const isMended = await run.mend(index, near, (tried) => deepEqual(tried, wanted));
    if (!isMended && outcome.status !== wanted.status)
      await run.mend(index, gaps, ({ status }) => status === wanted.status);
  }
  return new Map(actions.map(({ action }, index) => [action, run.added[index]!]));
}

/** The lesson with the waits that have been found so far. Step `index` is the gap before that action, and the action. */
class HurriedRun {
  /** The seconds added after each action. */
  added: readonly number[];
  readonly #search: WaitSearch;
  #player: StepPlayer;
  /** A second run, which has played this many steps. It follows only when a mend needs a place to begin. */
  #trailing: { player: StepPlayer; steps: number } | null = null;

  constructor(search: WaitSearch, player: StepPlayer) {
    this.#search = search;
    this.#player = player;
    this.added = search.actions.map(() => 0);
  }

  shortenedBefore(index: number): number[] {
    return this.#search.actions.slice(0, index).flatMap(({ spare }, gap) => (this.added[gap]! < spare ? gap : []));
  }

  play(index: number): Promise<Outcome> {
    return playStep(this.#search, this.#player, index, this.added);
  }

  /** Lengthens these gaps as little as gives step `index` the right outcome. Returns false if their full time does not. */
  async mend(index: number, gaps: readonly number[], isRight: (outcome: Outcome) => boolean): Promise<boolean> {
    if (gaps.length === 0) return false;
    const { actions, open } = this.#search;
    // A copy would lack the jobs that run in the background.
    const hasJob = actions.slice(0, index).some(({ move }) => /(?<![&>|])&(?![&>])/.test(move ?? ''));
    const copy = hasJob ? null : await this.#before(gaps[0]!);
    const attempt = async (added: readonly number[]) => {
      const player = copy?.fork({ keepsDecisions: true }) ?? (await open());
      for (let step = copy ? gaps[0]! + 1 : 0; step < index; step++) await playStep(this.#search, player, step, added);
      return isRight(await playStep(this.#search, player, index, added)) ? { added, player } : null;
    };
    let best = await attempt(this.added.map((seconds, gap) => (gaps.includes(gap) ? actions[gap]!.spare : seconds)));
    if (!best) return false;
    for (const gap of gaps) {
      const [least, most] = [this.added[gap]!, actions[gap]!.spare];
      for (let more = 0; least + more < most; more = Math.max(SHORTEST_WAIT, more * 2)) {
        const shorter: typeof best | null = await attempt(best.added.with(gap, least + more));
        if (!shorter) continue;
        // It has a margin, because timers run differently for each student.
        const longer = Math.min(most, least + more + SHORTEST_WAIT);
        best = (more > 0 && (await attempt(best.added.with(gap, longer)))) || shorter;
        break;
      }
    }
    [this.added, this.#player] = [best.added, best.player];
    return true;
  }

  /** Returns a player at the beginning of a gap, which is only to be copied. */
  async #before(gap: number): Promise<StepPlayer> {
    if (!this.#trailing || this.#trailing.steps > gap + 1)
      this.#trailing = { player: await this.#search.open(), steps: 0 };
    const trailing = this.#trailing;
    while (trailing.steps <= gap) await playStep(this.#search, trailing.player, trailing.steps++, this.added);
    return trailing.player;
  }
}

/** After the last action's gap comes the lesson's end. */
async function playStep(
  { actions, end, unsteady, yieldIfDue }: WaitSearch,
  player: StepPlayer,
  index: number,
  added: readonly number[],
): Promise<Outcome> {
  const { world, sandbox } = player;
  const until = world.now + ((actions[index - 1]?.wait ?? 0) + (added[index - 1] ?? 0)) * SECOND;
  while (world.now < until) {
    await sandbox.runner.driver.advance(Math.min(until, world.now + SECOND));
    world.takeEvents();
    await yieldIfDue();
  }
  const action = actions[index];
  if (!action) return { status: differingNames(end, clusterStateOf(world), unsteady).length === 0 };
  // The replay reports a move that no lesson can hold.
  const move = action.move !== null && isMove(action.move) ? parseMove(action.move) : null;
  if (move?.kind === 'request') return visit(player, `http://${move.host}:${move.port}/`);
  if (!move) return action.url ? visit(player, action.url) : { status: null };
  try {
    const result = await player.play(move);
    return result ? { status: result.exit, words: steadyWords(result.screen) } : { status: null };
  } catch (error) {
    if (error instanceof ImpossibleMove) return { status: error.message };
    throw error;
  }
}

async function visit({ sandbox }: StepPlayer, address: string): Promise<Outcome> {
  const { hostname, port, pathname, search } = new URL(address);
  const call = outsideCall(hostname, Number(port || 80));
  const request = { ...call.request, path: pathname + search };
  const result = await connect(sandbox, 'outside', { ...call, request });
  return { status: result.ok ? 'status' in result.response && result.response.status : result.reason };
}

const AGE = /\b(less than an?|about an?|\d+) (second|minute|hour|day)s?\b/gi;
/** Ids, times and measurements. Small numbers and counts such as `2/3` are results. */
const isIncidental = (word: string): boolean =>
  /^[a-z]{12}$|^[a-z]{25}$/.test(word) || (/\d/.test(word) && !/^(\d{1,3}|\d+\/\d+)$/.test(word));

/** The words of the output, without their order, their repetitions, and those that differ in any two runs. */
function steadyWords(screen: readonly string[]): string[] {
  const words = screen
    .join('\n')
    .replace(AGE, '')
    .split(/[\s,;"'()[\]<>|]+/);
  return [...new Set(words)].filter((word) => word !== '' && !isIncidental(word)).sort();
}
