/** Answers the page's calls that test an author's lesson or lab sheet, by playing it on a separate cluster. */
import { playtest } from '../../course/playtest/playtest.ts';
import type { SheetDocument } from '../../course/sheets/sheet.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { Cancelled } from '../../sandbox/copy/trial.ts';
import { SheetPlayer } from '../terminals/sheet-player.ts';
import type { Handler } from './session-context.ts';

/** The ids of the runs in progress. Removing an id cancels its run. */
const running = new Set<string>();

export const play: Handler<'playtest'> = async ({ platform }, { run, file }) => ({
  problems: await unlessCancelled(run, (isCancelled) => playtest(file, platform, { isCancelled })),
});

export const trySheet: Handler<'try-sheet'> = async (context, { run, document }) => {
  const answer = await unlessCancelled(run, async (isCancelled) => {
    const player = new SheetPlayer(document as SheetDocument, context.platform, isCancelled);
    for await (const verdict of player.play()) context.post({ type: 'sheet-verdict', run, verdict });
    return { isComplete: true };
  });
  return answer ?? { isComplete: false };
};

/** Resolves to null if `cancel-playtest` has named this run. */
export async function unlessCancelled<Result>(
  run: string,
  work: (isCancelled: () => boolean) => Promise<Result>,
): Promise<Result | null> {
  running.add(run);
  try {
    return await work(() => !running.has(run));
  } catch (error) {
    if (error instanceof Cancelled) return null;
    // The running cluster is not involved, so it must not count as crashed.
    throw new CallError(error instanceof Error ? error.message : String(error));
  } finally {
    running.delete(run);
  }
}

export const cancel = ({ run }: PageCall<'cancel-playtest'>): AnswerOf<'cancel-playtest'> => ({
  wasRunning: running.delete(run),
});
