/** Playtests a lesson in one mode, and reports each step that is done too early, never, or by a wrong solution. */
import { t } from '@lingui/core/macro';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import { Cancelled, createYield } from '../../sandbox/copy/trial.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { type Lesson, type Step, solutionOf } from '../format/lesson.ts';
import type { ActionBlock, StepPart } from '../format/markdown/part-line.ts';
import { type Move, parseMove } from '../format/move.ts';
import { violationText } from '../format/puzzle-rules.ts';
import { isChapter, recordingOf } from '../format/recording.ts';
import { openRecording } from '../recording/open-recording.ts';
import { RecordingPlayer } from '../recording/recording-player.ts';
import { timeRecording } from '../recording/time-recording.ts';
import { ImpossibleMove } from '../trials/move-player.ts';
import { openCluster } from '../trials/open-cluster.ts';
import { isMessage } from '../trials/trials.ts';
import { StepPlayer } from './step-player.ts';

/** Seconds that a step may take after its solution, for elections, grace periods and restarts. */
export const STEP_TIMEOUT_SECONDS = 90;
/** Seconds that a slow learner reads each step before acting. */
const READING_SECONDS = 30;

/**
 * `alternative` takes the second solution where there is one. `slow` reads each step first, which must not solve it.
 * `wrong` plays each `wrong` block on a copy of its step's start.
 */
export const PLAY_MODES = ['solution', 'alternative', 'slow', 'wrong'] as const;
export type PlayMode = (typeof PLAY_MODES)[number];

interface PartProblem extends StepPart {
  text: string;
  /** Lessons show failing commands on purpose, so one is reported only beside another problem. */
  mayBeIntended?: boolean;
}

export interface PlayResult {
  /** `step` is the index of the step, or -1 for the setup. */
  problems: (PartProblem & { step: number })[];
  /** The steps' titles, and the commands with their output. */
  log: readonly string[];
}

/** Throws `Cancelled`, and `InvalidSessionError` if the lesson's saved cluster is damaged. */
export async function playLesson(
  lesson: Lesson,
  mode: PlayMode,
  platform: SandboxPlatform,
  isCancelled?: () => boolean,
): Promise<PlayResult> {
  const onProgress = (): void => {
    if (isCancelled?.()) throw new Cancelled();
  };
  if (lesson.isLecture) return playLecture(lesson, mode, platform, createYield(platform, isCancelled));
  const { start, travel, files } = await openCluster(lesson, platform, onProgress);
  const player = new StepPlayer(
    sandboxOf(travel.branch.world, start, files, platform),
    createYield(platform, isCancelled),
  );
  const setupProblems = await playMoves(player, 'setup', lesson.setup?.map(parseMove));
  const problems = setupProblems.map((problem) => ({ ...problem, step: -1 }));
  const wrongLog: string[] = [];
  const steps =
    mode === 'wrong' ? lesson.steps.slice(0, lesson.steps.findLastIndex(({ wrong }) => wrong) + 1) : lesson.steps;
  for (const [index, step] of steps.entries()) {
    player.log.push(`## ${step.title} (at ${Math.round(player.world.now / 1e6)} s)`);
    const wrongProblems = mode === 'wrong' ? await tryWrongSolutions(player, step, wrongLog) : [];
    const solutionProblems = unlessIntended(await solveStep(player, step, mode));
    problems.push(...[...solutionProblems, ...wrongProblems].map((problem) => ({ ...problem, step: index })));
  }
  return { problems: unlessIntended(problems), log: mode === 'wrong' ? wrongLog : player.log };
}

/** The steps follow the recording, whose pace no student changes. What a student solves is tried on a copy. */
async function playLecture(
  lesson: Lesson,
  mode: PlayMode,
  platform: SandboxPlatform,
  yieldIfDue: () => Promise<void>,
): Promise<PlayResult> {
  const recording = recordingOf(lesson);
  const { lines, steering } = await timeRecording(recording, platform, yieldIfDue);
  const { sandbox } = await openRecording(recording, steering, platform);
  const player = new RecordingPlayer(sandbox, lines, yieldIfDue);
  const problems: PlayResult['problems'] = [];
  for (const [index, written] of lesson.steps.entries()) {
    await player.openStep(index);
    player.log.push(`## ${written.title} (at ${Math.round(player.world.now / 1e6)} s)`);
    if (isChapter(lesson, written)) continue;
    const [step, student] = [{ ...written, run: [] }, new StepPlayer(sandbox, yieldIfDue)];
    const found = await (mode === 'wrong'
      ? tryWrongSolutions(student, step, player.log)
      : solveStep(student.fork(), step, mode).then(unlessIntended));
    problems.push(...found.map((problem) => ({ ...problem, step: index })));
  }
  await player.playUpTo(lines.length);
  await player.awaitLast();
  for (const [number, { step, block }] of lines.entries()) {
    const { outcome, screen = [] } = player.ends.get(number) ?? {};
    const index = lines.slice(0, number).filter((line) => line.step === step && line.block === block).length;
    const reason = screen.join(' ');
    if (outcome === 'refused') problems.push({ step, block, index, text: t`An action is not possible: ${reason}` });
  }
  return { problems, log: player.log };
}

const unlessIntended = <One extends PartProblem>(problems: One[]): One[] =>
  problems.every(({ mayBeIntended }) => mayBeIntended) ? [] : problems;

export async function solveStep(player: StepPlayer, step: Step, mode: PlayMode): Promise<PartProblem[]> {
  const problems: PartProblem[] = [];
  player.watch(step);
  await player.runTrials();
  // A goal may hold from the start if it asks that something stays unchanged, but not all goals of a step may.
  if (step.goals && player.state.done)
    problems.push({ block: 'goals', text: t`All goals are met before the step begins.` });
  if (player.state.foul)
    problems.push({
      block: 'solution',
      text: t`A puzzle must begin while messages are held. Add \`!raft-hold\` to the setup.`,
    });
  problems.push(...(await playMoves(player, 'run', step.run?.map(parseMove))));
  const alternative = mode === 'alternative' ? step.alternative?.map(parseMove) : undefined;
  const moves = alternative ?? solutionOf(step);
  if (mode === 'slow' && step.time !== 'paused') {
    await player.pass(READING_SECONDS);
    if (step.goals && moves.some(({ kind }) => kind !== 'wait') && player.state.done)
      problems.push({ block: 'goals', text: t`The goals are met by waiting alone.` });
  }
  // A step without a `solution` block is solved by its buttons, which are in `do` blocks.
  const solutionBlock = step.solution ? 'solution' : 'do';
  problems.push(...(await playMoves(player, alternative ? 'alternative' : solutionBlock, moves)));
  if (!step.goals || (await player.passUntilDone(STEP_TIMEOUT_SECONDS))) return problems;
  await player.runTrials('note');
  const { goals, seen = [] } = player.state;
  const unmet = step.goals.flatMap(({ say }, index): PartProblem[] =>
    goals[index] ? [] : [{ block: 'goals', index, text: `${unmetText(say, mode)} ${seen[index] ?? ''}`.trim() }],
  );
  if (unmet.length === 0) problems.push({ block: 'goals', text: t`The goals are not met in time.` });
  return [...problems, ...unmet];
}

function unmetText(goal: string, mode: PlayMode): string {
  if (mode === 'slow') return t`The solution does not meet the goal “${goal}” if the student reads slowly.`;
  return mode === 'alternative'
    ? t`The alternative does not meet the goal “${goal}”.`
    : t`The solution does not meet the goal “${goal}”.`;
}

/** Like the page, this goes on after an action that is not possible. */
async function playMoves(player: StepPlayer, block: ActionBlock, moves: readonly Move[] = []): Promise<PartProblem[]> {
  const problems: PartProblem[] = [];
  for (const [index, move] of moves.entries()) {
    try {
      const result = await player.play(move);
      if (!result || result.exit === 0) continue;
      const output = result.screen.findLast(isMessage) ?? '';
      problems.push({ block, index, text: t`This command fails. ${output}`.trim(), mayBeIntended: true });
    } catch (error) {
      if (!(error instanceof ImpossibleMove)) throw error;
      const reason = error.message;
      problems.push({ block, index, text: t`An action is not possible: ${reason}` });
    }
  }
  return problems;
}

async function tryWrongSolutions(player: StepPlayer, step: Step, log: string[]): Promise<PartProblem[]> {
  const problems: PartProblem[] = [];
  for (const [index, moves] of (step.wrong ?? []).entries()) {
    const copy = player.fork();
    const text = await tryWrongSolution(copy, step, moves);
    log.push(`## ${step.title}, wrong solution ${index + 1}`, ...copy.log);
    if (text !== null) problems.push({ block: 'wrong', index, text });
  }
  return problems;
}

async function tryWrongSolution(player: StepPlayer, step: Step, moves: readonly string[]): Promise<string | null> {
  player.watch(step);
  await playMoves(player, 'run', step.run?.map(parseMove));
  const impossible = (await playMoves(player, 'do', moves.map(parseMove))).find(({ mayBeIntended }) => !mayBeIntended);
  if (impossible) return impossible.text;
  await player.passUntilDone(STEP_TIMEOUT_SECONDS);
  await player.runTrials('note');
  if (player.wasDone) return t`This wrong solution meets the goals.`;
  const { hint, foul, seen = [] } = player.state;
  const feedback = [foul && violationText(foul), hint, ...seen].filter(Boolean);
  player.log.push(...feedback.map((text) => `Feedback: ${text}`));
  return feedback.length > 0 ? null : t`This wrong solution gets no feedback. Add a hint with \`when\`.`;
}
