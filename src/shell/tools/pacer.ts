/** Makes long-running tools yield periodically: `yes`, `seq 1e9`, or matching over long texts. */

import { effort } from '../../lib/regex/pike-vm.ts';
import { rest } from '../os/throttle.ts';
import type { Process } from '../process.ts';

const ROUNDS_PER_MILLISECOND = 4000;
const EFFORT_PER_MILLISECOND = 2_000_000;

/**
 * Returns a function to call in every loop iteration. It waits when a yield is due or the output's reader is behind,
 * and returns null otherwise.
 */
export function createPacer({
  host,
  signal,
  stdout,
}: Pick<Process, 'host' | 'signal' | 'stdout'>): () => Promise<void> | null {
  let rounds = 0;
  const wait = async (): Promise<void> => {
    rounds = 0;
    effort.spent = 0;
    await stdout.whenReady?.(signal);
    if (!signal.aborted) await rest(host, signal);
  };
  return () => (++rounds < ROUNDS_PER_MILLISECOND && effort.spent < EFFORT_PER_MILLISECOND ? null : wait());
}
