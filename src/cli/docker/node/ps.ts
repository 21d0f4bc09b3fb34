/** `docker node ps`. Source: `docker/cli: cli/command/node/ps.go`. */

import type { Task } from '../../../docker/engine-api.ts';
import { filterFlag } from '../../flags/flag-types.ts';
import { describeOrRethrow, filtersQuery } from '../client.ts';
import { anyArgs, type Command, type CommandContext } from '../command.ts';
import { completeNodes } from '../completion.ts';
import { printTasks, taskTableFlags } from '../task/task-table.ts';
import { getNode } from './node-reference.ts';

const filter = filterFlag();

export const nodePs: Command = {
  kind: 'command',
  name: 'ps',
  usage: '[OPTIONS] [NODE...]',
  description: 'List the tasks on nodes, on this one if none is named',
  args: anyArgs,
  flags: [filter, ...Object.values(taskTableFlags)],
  run: listTasks,
  complete: completeNodes,
};

async function listTasks(context: CommandContext): Promise<number> {
  const { api, flags } = context;
  const tasks: Task[] = [];
  const errors: string[] = [];
  // The real client adds node after node to one filter: the tasks of the first are listed again with those of the second.
  const nodes = [...(flags.get(filter).node ?? [])];
  for (const reference of context.args.length === 0 ? ['self'] : context.args) {
    try {
      nodes.push((await getNode(api, reference)).ID);
      tasks.push(
        ...(await api.get<Task[]>('/tasks', { filters: filtersQuery({ ...flags.get(filter), node: nodes }) })),
      );
    } catch (error) {
      errors.push(describeOrRethrow(error));
    }
  }
  const exit = errors.length === 0 || tasks.length > 0 ? await printTasks(context, tasks, { quietIsFull: false }) : 0;
  return errors.length === 0 ? exit : context.fail(errors.join('\n'));
}
