/** `/tasks`. `moby: daemon/cluster/tasks.go` */
import type { TasksWithNetworks } from '../../manager/controlapi/control-request.ts';
import { TaskState } from '../../store/objects.ts';
import { tasksJson } from '../convert/task.ts';
import type { Daemon } from '../daemon.ts';
import { serverError } from '../errors.ts';
import { parseFilters } from '../filters.ts';
import type { Route } from '../route.ts';

const FILTERS = ['_up-to-date', 'desired-state', 'id', 'label', 'name', 'node', 'runtime', 'service'];

export const listTasks: Route = {
  needsManager: true,
  start(daemon, call) {
    const filters = { ...parseFilters(call.request.query?.filters, FILTERS) };
    const states = filters['desired-state']?.filter(Boolean).map((state) => state.toLowerCase());
    const wrong = states?.find((state) => !(state in TaskState));
    if (wrong !== undefined) throw serverError(`Invalid desired-state filter: '${wrong}'`);
    if (states) filters['desired-state'] = states;
    daemon.control(call, 'tasks', { op: 'task.list', filters });
  },
  stages: {
    tasks: (daemon, call, value: TasksWithNetworks) => daemon.reply(call, answer(daemon, value)),
  },
};

export const inspectTask: Route = {
  needsManager: true,
  start(daemon, call) {
    daemon.control(call, 'task', { op: 'task.get', ref: call.params.id! });
  },
  stages: {
    task: (daemon, call, value: TasksWithNetworks) => daemon.reply(call, answer(daemon, value)[0]),
  },
};

function answer(daemon: Daemon, { tasks, networks }: TasksWithNetworks) {
  return tasksJson(tasks, networks, daemon.host.epochMs);
}
