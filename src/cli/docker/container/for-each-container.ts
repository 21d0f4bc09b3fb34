/**
 * Runs an operation on several containers concurrently.
 * Source: `cli: cli/command/container/utils.go` (`parallelOperation`).
 * Simplified: a name is printed when its own container succeeds. Docker prints the first N names instead.
 */
import { errorLine } from '../client.ts';
import type { CommandContext } from '../command.ts';

/** Runs the operation on all containers, prints each name as it succeeds, then prints the errors. */
export async function forEachContainer(
  context: CommandContext,
  act: (name: string) => Promise<unknown>,
): Promise<number> {
  const outcomes = context.args.map((name) => ({ name, error: errorLine(act(name)) }));
  const errors: string[] = [];
  for (const { name, error } of outcomes) {
    const line = await error;
    if (line === null) context.out(`${name}\n`);
    else errors.push(line);
  }
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}
