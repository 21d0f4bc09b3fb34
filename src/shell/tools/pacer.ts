/** Tools that work for long without waiting let others have a turn: `yes`, `seq 1e9`, patterns over long texts. */
import type { Process } from '../process.ts';
import { effort } from '../regex/pike-vm.ts';

const ROUNDS_PER_MILLISECOND = 4000;
const EFFORT_PER_MILLISECOND = 2_000_000;

/** To be called in every round of a loop: waits when it is time to, and while the reader of the output is behind. Null when there is no need to. */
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
    if (!signal.aborted) await host.clock.sleep(1, signal);
  };
  return () => (++rounds < ROUNDS_PER_MILLISECOND && effort.spent < EFFORT_PER_MILLISECOND ? null : wait());
}
