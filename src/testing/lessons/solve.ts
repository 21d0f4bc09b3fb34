/** Plays a whole lesson, and reports the first step that is done too early or not at all, or by a wrong solution. */
import { type Lesson, type Step, solutionOf } from '../../course/format/lesson.ts';
import { moveOf } from '../../course/format/move.ts';
import { foulText } from '../../course/format/puzzle-rules.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

/** Seconds that a step may take after its solution, for elections, grace periods and restarts. */
const STEP_TIMEOUT_SECONDS = 90;
/** Seconds that a slow learner reads each step before acting. */
const READING_SECONDS = 30;

/** `alternative` takes the second solution where there is one. `slow` reads each step first, which must not solve it. */
export type Way = 'solution' | 'alternative' | 'slow';

export interface Outcome {
  problem: string | null;
  /** The steps' titles, and the commands with their output. */
  log: readonly string[];
}

export async function solve(lesson: Lesson, way: Way): Promise<Outcome> {
  const player = await LessonPlayer.begin(lesson);
  for (const step of lesson.steps) {
    player.log.push(`## ${step.title} (at ${Math.round(player.world.now / 1e6)} s)`);
    const problem = await solveStep(player, step, way);
    if (problem !== null) return { problem: `${step.title}: ${problem}`, log: player.log };
  }
  return { problem: null, log: player.log };
}

async function solveStep(player: LessonPlayer, step: Step, way: Way): Promise<string | null> {
  player.watch(step);
  await player.runTrials();
  // A goal may hold from the start if it asks that something stays unchanged, but not all goals of a step may.
  if (step.goals && player.state.done) return 'done before it began';
  if (player.state.foul) return 'a puzzle must begin while messages are held; add "!raft-hold" to the setup';
  for (const text of step.run ?? []) await player.play(moveOf(text));
  const moves = way === 'alternative' && step.alternative ? step.alternative.map(moveOf) : solutionOf(step);
  if (way === 'slow' && step.time !== 'paused') {
    await player.pass(READING_SECONDS);
    if (step.goals && moves.some(({ kind }) => kind !== 'wait') && player.state.done) return 'done by waiting alone';
  }
  for (const move of moves) await player.play(move);
  if (!step.goals || (await player.passUntilDone(STEP_TIMEOUT_SECONDS))) return null;
  await player.runTrials('note');
  const { goals, seen = [] } = player.state;
  const missing = step.goals.flatMap(({ say }, index) =>
    goals[index] ? [] : [`${say} ${seen[index] ? `(${seen[index]})` : ''}`.trim()],
  );
  return `still missing: ${missing.join('; ')}`;
}

/** Plays each `wrong` block on a copy of its step's start. None may complete the step, and each must get feedback. */
export async function tryWrongSolutions(lesson: Lesson): Promise<Outcome> {
  const player = await LessonPlayer.begin(lesson);
  const log: string[] = [];
  for (const step of lesson.steps.slice(0, lesson.steps.findLastIndex(({ wrong }) => wrong) + 1)) {
    for (const [index, moves] of (step.wrong ?? []).entries()) {
      const copy = player.fork();
      const problem = await tryWrongSolution(copy, step, moves);
      log.push(`## ${step.title}, wrong solution ${index + 1}`, ...copy.log);
      if (problem !== null) return { problem: `${step.title}: wrong solution ${index + 1} ${problem}`, log };
    }
    const problem = await solveStep(player, step, 'solution');
    if (problem !== null) return { problem: `${step.title}: ${problem}`, log: player.log };
  }
  return { problem: null, log };
}

async function tryWrongSolution(player: LessonPlayer, step: Step, moves: readonly string[]): Promise<string | null> {
  player.watch(step);
  for (const text of [...(step.run ?? []), ...moves]) await player.play(moveOf(text));
  await player.passUntilDone(STEP_TIMEOUT_SECONDS);
  await player.runTrials('note');
  if (player.wasDone) return 'meets the goals';
  const { hint, foul, seen = [] } = player.state;
  const feedback = [foul && foulText(foul), hint, ...seen].filter(Boolean);
  player.log.push(...feedback.map((text) => `Feedback: ${text}`));
  return feedback.length > 0 ? null : 'gets no feedback; add a hint with "when"';
}
