/**
 * Runs an operation on several containers concurrently.
 * Source: `cli: cli/command/container/utils.go` (`parallelOperation`).
 * Simplified: a name is printed when its own container succeeds. Docker prints the first N names instead.
 */
import { describeError } from '../client.ts';
import type { CommandContext } from '../command.ts';

/** Runs the operation on all containers, prints each name as it succeeds, then prints the errors. */
export async function forEachContainer(
  context: CommandContext,
  act: (name: string) => Promise<unknown>,
): Promise<number> {
  const outcomes = context.args.map((name) => ({ name, error: errorLine(() => act(name)) }));
  const errors: string[] = [];
  for (const { name, error } of outcomes) {
    const line = await error;
    if (line === null) context.out(`${name}\n`);
    else errors.push(line);
  }
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

/** Returns the API error's line, or null on success. */
export async function errorLine(act: () => Promise<unknown>): Promise<string | null> {
  try {
    await act();
    return null;
  } catch (error) {
    const line = describeError(error);
    if (line === null) throw error;
    return line;
  }
}
