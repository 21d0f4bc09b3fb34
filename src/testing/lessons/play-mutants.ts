/**
 * Checks that a lesson copes with typing mistakes. A mutant is a step's solution with one mistake, such as port
 * `80:8080` for `80:80`. Plays each in a copy of the cluster, and reports those that leave the learner stuck without an
 * explanation.
 */
import { type Lesson, type Step, solutionOf } from '../../course/format/lesson.ts';
import { writeMove } from '../../course/format/markdown/write-markdown.ts';
import { parseMove, resolveHostPlaceholders } from '../../course/format/move.ts';
import type { StepPlayer } from '../../course/playtest/step-player.ts';
import { ImpossibleMove } from '../../course/trials/move-player.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { mutantsOf } from './command-mutants.ts';

const STEP_TIMEOUT_SECONDS = 90;
/** A mutant gets this much longer than the solution takes, before it counts as refused. */
const PATIENCE_SECONDS = 15;

export interface MutantOutcome {
  /** The step's title and the mistake. */
  name: string;
  problem: string | null;
}

/** The solution's outcome: how long its step may take after the last command, and the cluster's settings then. */
interface Reference {
  seconds: number;
  specs: string;
}

const specsOf = ({ services, nodes, networks = [] }: Snapshot): string =>
  JSON.stringify([
    services.map(({ name, image, desired, ports, networks }) => [name, image, desired, ports, networks?.length]),
    nodes.map(({ machine, role, availability, labels }) => [machine, role, availability, labels]),
    networks.map(({ name }) => name),
  ]);

/** Returns true if one of the actions failed. */
export async function playActions(player: StepPlayer, actions: readonly string[]): Promise<boolean> {
  let hasFailed = false;
  for (const action of actions) {
    try {
      const result = await player.play(parseMove(action));
      hasFailed ||= result !== null && result.exit !== 0;
    } catch (error) {
      if (!(error instanceof ImpossibleMove)) throw error;
      hasFailed = true;
    }
  }
  return hasFailed;
}

/** Returns the step's solution, with the hosts that have its roles now. */
export async function openStep(player: StepPlayer, step: Step): Promise<string[]> {
  const start = player.world.snapshot();
  player.watch(step);
  await playActions(player, step.run ?? []);
  return solutionOf(step).map((move) => writeMove(resolveHostPlaceholders(move, start)));
}

export async function isCompleted(player: StepPlayer, seconds = STEP_TIMEOUT_SECONDS): Promise<boolean> {
  return player.wasDone || (await player.passUntilDone(seconds)) || player.wasDone;
}

/** Plays the steps by their solutions, and returns the first that is not completed. */
export async function firstUnsolved(player: StepPlayer, steps: readonly Step[]): Promise<Step | undefined> {
  for (const step of steps) {
    await playActions(player, await openStep(player, step));
    if (step.goals && !(await isCompleted(player))) return step;
  }
  return undefined;
}

/** Plays one mutant's `actions` in the first of these steps. Returns how the lesson fails the learner, or null. */
async function problemOf(
  player: StepPlayer,
  [step, ...later]: readonly Step[],
  actions: readonly string[],
  { seconds, specs }: Reference,
): Promise<string | null> {
  const solution = await openStep(player, step!);
  const hasFailed = await playActions(player, actions);
  if (await isCompleted(player, seconds)) {
    const stuck = await firstUnsolved(player, later);
    return stuck ? `It is accepted, and “${stuck.title}” then fails.` : null;
  }
  await player.runTrials('note');
  const { hint, seen = [] } = player.state;
  if (hint) return null;
  if (!hasFailed && !seen.some(Boolean)) return 'It is refused without an error, a note or a hint.';
  await playActions(player, solution.slice(actions.findIndex((action, index) => action !== solution[index])));
  // The correction gets the full timeout, because a queue may have grown meanwhile.
  if (!(await isCompleted(player)))
    return player.state.hint ? null : 'The corrected commands do not complete the step, and no hint appears.';
  // Playing on takes most of the time, and is needless if the mistake has left nothing behind.
  if (specsOf(player.world.snapshot()) === specs) return null;
  const stuck = await firstUnsolved(player, later);
  return stuck ? `The corrected commands are accepted, and “${stuck.title}” then fails.` : null;
}

/**
 * A mutant that completes its step must let the lesson finish. Any other must get a hint, or else an error or a goal's
 * note, after which correcting the command lets the lesson finish.
 */
export async function playMutants(lesson: Lesson): Promise<MutantOutcome[]> {
  const player = await LessonPlayer.begin(lesson);
  const outcomes: MutantOutcome[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const start = player.fork();
    const solution = await openStep(player, step);
    await playActions(player, solution);
    if (!step.goals) continue;
    const typedAt = player.world.now;
    if (!(await isCompleted(player))) throw new Error(`the solution does not complete "${step.title}"`);
    const solved = player.world.snapshot();
    const reference = { seconds: (solved.now - typedAt) / 1e6 + PATIENCE_SECONDS, specs: specsOf(solved) };
    for (const { change, actions } of mutantsOf(solution, [start.world.snapshot(), solved]))
      outcomes.push({
        name: `${step.title}: ${change}`,
        problem: await problemOf(start.fork(), lesson.steps.slice(index), actions, reference),
      });
  }
  return outcomes;
}
