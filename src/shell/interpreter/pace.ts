/** How fast shells may go: none may stop the world by looping without waiting, or by starting subshells without end. */

import { effort } from '../regex/pike-vm.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

/** What has been done since somebody else had a turn. All shells of a host rest at once, however many they are. */
export interface Pace {
  steps: number;
  resting: Promise<void> | null;
  /** Lets time pass for them, whatever job is stopped. */
  rest(): Promise<void>;
  /** Subshells alive. */
  forks: number;
  /** There were too many: none can be started until nearly all are gone. */
  isFull: boolean;
}

/** Commands that never wait for anything let a millisecond of virtual time pass every so many, or after so much matching of patterns. */
const STEPS_PER_MILLISECOND = 500;
const EFFORT_PER_MILLISECOND = 2_000_000;

/** Subshells alive at once. */
const MAX_FORKS = 1000;
const FEW_FORKS = 10;

/** Lets others have a turn from time to time: to be called with every command and every round of a loop. */
export async function keepPace(shell: Interpreter, io: Io): Promise<void> {
  const { pace } = shell.services;
  if (io.stdout.whenReady) await io.stdout.whenReady(io.signal);
  if (!pace.resting && ++pace.steps < STEPS_PER_MILLISECOND && effort.spent < EFFORT_PER_MILLISECOND) return;
  pace.resting ??= pace.rest().then(() => {
    pace.steps = 0;
    effort.spent = 0;
    pace.resting = null;
  });
  await pace.resting;
}

/** Can so many subshells be started now? */
export function mayFork(shell: Interpreter, count: number): boolean {
  const { pace } = shell.services;
  if (pace.forks + count > MAX_FORKS) pace.isFull = true;
  else if (pace.forks <= FEW_FORKS) pace.isFull = false;
  return !pace.isFull;
}
