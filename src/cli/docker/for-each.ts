/**
 * Commands on several objects: each is tried, errors are collected and printed after the rest.
 * Source: `docker/cli` (`errors.Join` over the arguments).
 */
import type { RequestParts } from './client.ts';
import { errorLine } from './client.ts';
import type { CommandContext } from './command.ts';

/** Runs `act` for each reference. An API error becomes an error line and does not stop the others. */
export async function forEachReference(
  context: CommandContext,
  references: readonly string[],
  act: (reference: string) => Promise<void>,
): Promise<number> {
  const errors: string[] = [];
  for (const reference of references) {
    const error = await errorLine(act(reference));
    if (error !== null) errors.push(error);
  }
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

/** Deletes each object that the arguments name from a collection such as `/nodes`, and prints its name. */
export function deleteEach(
  context: CommandContext,
  collection: string,
  query?: RequestParts['query'],
): Promise<number> {
  return forEachReference(context, context.args, async (name) => {
    await context.api.delete(`${collection}/${name}`, query);
    context.out(`${name}\n`);
  });
}
