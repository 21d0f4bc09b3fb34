/**
 * What a `docker` command waits for while it follows a service. The client only reports that it waits, because a report
 * is saved with the inputs. Its conditions (`cli/docker/progress`) are applied to the store here.
 */
import type { CommandsView } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Wait } from '../../protocol/wait.ts';
import { DEFAULT_UPDATE, isGlobal, isJob } from '../manager/orchestrator/service.ts';
import { isTaskDirty, taskTimestamp } from '../manager/orchestrator/task.ts';
import { aboutService, aboutTasks, durationSetting } from '../store/concerned.ts';
import { type Task, TaskState } from '../store/objects.ts';
import type { StoreReader } from '../store/store.ts';

/** `trueTime` converts a time in the store to that of the simulation. */
export function commandWaits({ waiting }: CommandsView, store: StoreReader, trueTime: (at: Micros) => Micros): Wait[] {
  return waiting.flatMap(({ command, wait, at }): Wait | [] => {
    if (wait.for !== 'tasks') return [];
    const service =
      store.byName('service', wait.service) ?? [...store.all('service')].find(({ id }) => id.startsWith(wait.service));
    if (!service) return [];
    const base = { ...aboutService(service), command, count: 1, since: at, until: null, setting: null };
    const tasks = store.tasksOfService(service.id);
    const isCurrent = (task: Task): boolean => !isTaskDirty(service, task, store.get('node', task.nodeId));
    // A global service has converged when each node with a current task runs it, even if the task has been given up.
    const isStranded = (task: Task): boolean =>
      store.get('node', task.nodeId)?.status.state === 'down' &&
      Math.max(task.desiredState, task.status.state) < TaskState.remove &&
      isCurrent(task);
    const stranded = isGlobal(service) && tasks.find(isStranded);
    if (stranded) return { ...base, ...aboutTasks([stranded], store), reason: 'down-node' };
    const wanted = tasks.filter(({ desiredState }) => desiredState <= TaskState.running);
    const { mode, update } = service.spec;
    const hasConverged =
      !isJob(service) &&
      (mode.kind === 'replicated' ? wanted.length === mode.replicas : wanted.length > 0) &&
      wanted.every((task) => task.status.state === TaskState.running && isCurrent(task));
    if (!hasConverged) return { ...base, reason: 'convergence' };
    const monitor = update?.monitor || DEFAULT_UPDATE.monitor;
    const since = wanted.reduce((last, task) => Math.max(last, trueTime(taskTimestamp(task))), at);
    const setting = durationSetting(service, 'update-monitor', monitor);
    return { ...base, reason: 'verification', since, until: since + monitor, setting };
  });
}
