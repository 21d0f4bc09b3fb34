/** `docker compose logs`. Source: `compose: cmd/compose/logs.go`, `pkg/compose/logs.go`. */

import type { ContainerSummary } from '../../../docker/engine-api.ts';
import { parseSince } from '../../opts/since.ts';
import { followStream, orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { interruptedStatus } from '../root.ts';
import { containersOf, numberOf, serviceOf, shortNameOf } from './containers.ts';
import { index, logsFlags } from './flags.ts';
import { LogPrinter } from './log-printer.ts';
import { projectOrName } from './operation.ts';
import { allOf } from './stop-and-remove.ts';

export async function logs(context: CommandContext): Promise<number> {
  const { api, args, fail, flags, process } = context;
  const number = flags.get(index);
  if (number > 0 && args.length !== 1) return fail('--index requires one service to be selected');
  const { project, name } = await projectOrName(context, args);
  const services = args.length > 0 ? args : [...(project?.services.keys() ?? [])];
  const containers = (await containersOf(api, name, { all: true, services }))
    .filter((container) => number === 0 || numberOf(container) === number)
    .sort((a, b) => (serviceOf(a) < serviceOf(b) ? -1 : serviceOf(a) > serviceOf(b) ? 1 : numberOf(a) - numberOf(b)));
  const printer = new LogPrinter(process.stdout, {
    hasColor: !flags.get(logsFlags.noColor),
    hasPrefix: !flags.get(logsFlags.noPrefix),
  });
  for (const container of containers) printer.register(shortNameOf(container));
  const query = logQuery(context);
  await allOf(containers.map((container) => print(context, container, query, printer)));
  return process.signal.aborted ? interruptedStatus : 0;
}

function logQuery({ flags, process }: CommandContext): Record<string, string> {
  const query: Record<string, string> = { stdout: '1', stderr: '1', tail: flags.get(logsFlags.tail) };
  if (flags.get(logsFlags.follow)) query.follow = '1';
  if (flags.get(logsFlags.timestamps)) query.timestamps = '1';
  const now = process.host.clock.now();
  if (flags.get(logsFlags.since) !== '') query.since = orFail(parseSince(flags.get(logsFlags.since), now));
  if (flags.get(logsFlags.until) !== '') query.until = orFail(parseSince(flags.get(logsFlags.until), now));
  return query;
}

async function print(
  { api, process }: CommandContext,
  container: ContainerSummary,
  query: Record<string, string>,
  printer: LogPrinter,
): Promise<void> {
  const name = shortNameOf(container);
  const stream = await api.stream('GET', `/containers/${container.Id}/logs`, { query }, (chunk) => {
    if ('stream' in chunk) printer.write(name, chunk.text);
  });
  // An error in the stream means that the container has been removed meanwhile.
  await followStream(stream, process.signal);
  printer.finish(name);
}
