/** A lecture's actions as one list of lines. `course/recording` plays it, and its README has the design. */
import { deepEqual } from '../../lib/deep-equal.ts';
import type { Micros } from '../../protocol/events.ts';
import { buttonsOf, type Lesson, type Step, solutionOf } from './lesson.ts';
import { type Move, parseMove } from './move.ts';

export interface RecordedLine {
  /** The index of its step, or -1 in the setup. */
  step: number;
  /** The block that has it. A step opens after its `run`. */
  block: 'setup' | 'run' | 'do' | 'solution';
  move: Move;
  /** When a line that was written without a time has ended. Only playing it tells. */
  until?: Micros;
}

/** It is plain data, so that it can be sent to the worker. */
export interface Recording extends Pick<Lesson, 'start' | 'moment' | 'recorded' | 'formerDecisions'> {
  lines: readonly RecordedLine[];
}

export function recordingOf({ start, moment, setup = [], steps, recorded, formerDecisions }: Lesson): Recording {
  const lines = [
    ...setup.map((text): RecordedLine => ({ step: -1, block: 'setup', move: parseMove(text) })),
    ...steps.flatMap((one, step): RecordedLine[] => [
      ...(one.run ?? []).map((text) => ({ step, block: 'run', move: parseMove(text) }) as const),
      ...recordedMoves(one).map((move) => ({ step, block: one.solution ? 'solution' : 'do', move }) as const),
    ]),
  ];
  return {
    start,
    lines,
    ...(moment !== undefined && { moment }),
    ...(recorded && { recorded }),
    ...(formerDecisions && { formerDecisions }),
  };
}

/** An exercise's buttons bring a new shell to where the class's was. Its solution repeats them, but the class did not. */
function recordedMoves(step: Step): Move[] {
  const [moves, buttons] = [solutionOf(step), buttonsOf(step)];
  if (!step.solution || moves.every(({ at }) => at === undefined)) return moves;
  return moves.filter((move) => move.at !== undefined || !buttons.some((button) => deepEqual(button, move)));
}

/** A wait without a time goes on watching the line before it. */
export const isWatching = (move: Move): boolean => move.kind === 'wait' && move.at === undefined;

/** Returns the index of the line before which a step opens, and that of the line after its last. */
export function stretchOf({ lines }: Pick<Recording, 'lines'>, index: number): { first: number; end: number } {
  const end = lines.findLastIndex(({ step }) => step <= index) + 1;
  return {
    first: lines.findLastIndex(({ step, block }) => step < index || (step === index && block === 'run')) + 1,
    end,
  };
}

/** Returns true for a step that the recording plays. Any other step of a lecture is for the student to solve. */
export const isChapter = (lesson: Lesson | null, step: Step | null | undefined): boolean =>
  Boolean(lesson?.isLecture && step && step.kind !== 'challenge' && !step.solution);
