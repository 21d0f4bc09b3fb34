/** `docker service ps`. Source: `cli: cli/command/service/ps.go`. */

import type { Service, Task } from '../../../docker/engine-api.ts';
import { filterFlag } from '../../flags/flag-types.ts';
import { CommandFailure, type DockerClient, filtersQuery } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { completeServices } from '../completion.ts';
import { resolveNodeReference } from '../node/node-reference.ts';
import { printTasks, taskTableFlags } from '../task/task-table.ts';

const filter = filterFlag();

export const psCommand: Command = {
  kind: 'command',
  name: 'ps',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  description: 'List the tasks of one or more services',
  args: requiresMinArgs(1),
  flags: [filter, ...Object.values(taskTableFlags)],
  run: runPs,
  complete: completeServices,
};

async function runPs(context: CommandContext): Promise<number> {
  const { api, args, flags } = context;
  const found = await findServices(api, args);
  if (found.ids.length === 0) return context.fail(found.missing.join('\n'));
  const filters = { ...flags.get(filter), service: [...(flags.get(filter).service ?? []), ...found.ids] };
  // `node=self` means the node that is asked.
  const node: string[] = [];
  for (const reference of flags.get(filter).node ?? []) node.push(await resolveNodeReference(api, reference));
  const tasks = await api.get<Task[]>('/tasks', {
    filters: filtersQuery(node.length > 0 ? { ...filters, node } : filters),
  });
  const exit = await printTasks(context, tasks);
  if (exit !== 0 || found.missing.length === 0) return exit;
  return context.fail(found.missing.join('\n'));
}

/** Resolves services by full ID, then by name, then by unique ID prefix. */
async function findServices(
  api: DockerClient,
  names: readonly string[],
): Promise<{ ids: string[]; missing: string[] }> {
  const byId = await api.get<Service[]>('/services', { filters: filtersQuery({ id: [...new Set(names)] }) });
  const byName = await api.get<Service[]>('/services', { filters: filtersQuery({ name: [...new Set(names)] }) });
  const [ids, missing]: [string[], string[]] = [[], []];
  for (const name of names) {
    const exact = byId.find(({ ID }) => ID === name) ?? byName.find(({ Spec }) => Spec.Name === name);
    const matches = exact ? [exact] : byId.filter(({ ID }) => ID.startsWith(name));
    if (matches.length > 1) throw new CommandFailure(`multiple services found with provided prefix: ${name}`);
    if (matches[0]) ids.push(matches[0].ID);
    else missing.push(`no such service: ${name}`);
  }
  return { ids: [...new Set(ids)], missing };
}
