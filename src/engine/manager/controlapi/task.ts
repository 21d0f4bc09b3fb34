/**
 * Task operations of the control API, which are read-only. `swarmkit: manager/controlapi/task.go`, `moby:
 * daemon/cluster/tasks.go`
 */
import { type Task, taskStateName } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { taskName } from '../../store/task-name.ts';
import { isTaskDirty } from '../orchestrator/task.ts';
import type { ControlFailure } from './control-errors.ts';
import type { ControlResult, Filters, TasksWithNetworks } from './control-request.ts';
import { among, hasLabels, startsWith } from './list-filters.ts';
import { find } from './lookup.ts';

export function listTasks(reader: StoreReader, filters: Filters): ControlResult<TasksWithNetworks> {
  const service = resolve(reader, 'service', filters);
  if ('error' in service) return service;
  const node = resolve(reader, 'node', filters);
  if ('error' in node) return node;
  const wanted = { ...filters, service: service.ids, node: node.ids };
  const tasks = candidates(reader, service.ids, node.ids).filter((task) => matches(reader, task, wanted));
  return { ok: true, value: withNetworks(reader, tasks) };
}

/** Resolves the service and node references in filters to the ids that tasks store. */
function resolve(
  reader: StoreReader,
  kind: 'service' | 'node',
  filters: Filters,
): { readonly ids: readonly string[] } | ControlFailure {
  const ids: string[] = [];
  for (const ref of filters[kind] ?? []) {
    const found = find(reader, kind, ref);
    if (!found.ok) return found;
    ids.push(found.object.id);
  }
  return { ids };
}

/** Returns the smallest set of tasks that an index offers for these filters. */
function candidates(reader: StoreReader, services: readonly string[], nodes: readonly string[]): Task[] {
  if (services.length === 1) return reader.tasksOfService(services[0]!);
  if (nodes.length === 1) return reader.tasksOfNode(nodes[0]!);
  return [...reader.all('task')];
}

/** The attachment tasks of standalone containers are never listed. `moby: daemon/cluster/tasks.go GetTasks` */
function matches(reader: StoreReader, task: Task, filters: Filters): boolean {
  return (
    !task.spec.attachment &&
    (!filters.name?.length || startsWith(filters, 'name', taskName(task))) &&
    startsWith(filters, 'id', task.id) &&
    hasLabels(filters, 'label', task.serviceAnnotations.labels) &&
    among(filters, 'service', task.serviceId) &&
    among(filters, 'node', task.nodeId) &&
    among(filters, 'runtime', 'container') &&
    among(filters, 'desired-state', taskStateName(task.desiredState)) &&
    (!filters['_up-to-date']?.length || isUpToDate(reader, task))
  );
}

/** Returns true if the task matches its service's current spec. */
function isUpToDate(reader: StoreReader, task: Task): boolean {
  const service = reader.get('service', task.serviceId);
  return service !== undefined && !isTaskDirty(service, task, reader.get('node', task.nodeId));
}

export function withNetworks(reader: StoreReader, tasks: readonly Task[]): TasksWithNetworks {
  const ids = new Set<string>();
  for (const task of tasks) for (const { networkId } of task.networks) ids.add(networkId);
  return { tasks, networks: [...ids].flatMap((id) => reader.get('network', id) ?? []) };
}
