/** Plays an author's lessons beside the running cluster. */
import { playtest } from '../../course/playtest/playtest.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { Cancelled } from '../../sandbox/copy/trial.ts';
import type { SessionPlatform } from '../platform.ts';

const running = new Set<string>();

export async function play(
  platform: SessionPlatform,
  { run, file }: PageCall<'playtest'>,
): Promise<AnswerOf<'playtest'>> {
  running.add(run);
  try {
    return { problems: await playtest(file, platform, { isCancelled: () => !running.has(run) }) };
  } catch (error) {
    if (error instanceof Cancelled) return { problems: null };
    // The running cluster is not involved, so it must not count as crashed.
    throw new CallError(error instanceof Error ? error.message : String(error));
  } finally {
    running.delete(run);
  }
}

export const cancel = ({ run }: PageCall<'cancel-playtest'>): AnswerOf<'cancel-playtest'> => ({
  wasRunning: running.delete(run),
});
