/** Limits how much work shells do, so that neither a busy loop nor a fork bomb can block the simulation. */

import { effort } from '../../lib/regex/pike-vm.ts';
import type { CancelSignal } from '../../protocol/api.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

/** The work done since the last yield. All shells of a host yield together. */
export interface Pace {
  steps: number;
  resting: Promise<void> | null;
  /** Sleeps on the host's clock, even if a job is stopped. */
  rest(signal: CancelSignal): Promise<void>;
  /** Subshells alive. */
  forks: number;
  /** Set when the subshell limit is hit. No more can start until nearly all have ended. */
  isFull: boolean;
}

/**
 * Commands that never wait sleep for a virtual millisecond after this many steps, or after this much pattern matching.
 */
const STEPS_PER_MILLISECOND = 500;
const EFFORT_PER_MILLISECOND = 2_000_000;

/** The limit on live subshells. */
const MAX_FORKS = 1000;
const FEW_FORKS = 10;

/** Yields from time to time. Call it for every command and every loop iteration. */
export async function keepPace(shell: Interpreter, io: Io): Promise<void> {
  const { pace } = shell.services;
  if (io.stdout.whenReady) await io.stdout.whenReady(io.signal);
  if (!pace.resting && ++pace.steps < STEPS_PER_MILLISECOND && effort.spent < EFFORT_PER_MILLISECOND) return;
  pace.resting ??= pace.rest(io.signal).then(() => {
    pace.steps = 0;
    effort.spent = 0;
    pace.resting = null;
  });
  await pace.resting;
}

/** Returns true if `count` more subshells may start. */
export function mayFork(shell: Interpreter, count: number): boolean {
  const { pace } = shell.services;
  if (pace.forks + count > MAX_FORKS) pace.isFull = true;
  else if (pace.forks <= FEW_FORKS) pace.isFull = false;
  return !pace.isFull;
}
