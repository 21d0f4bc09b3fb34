/** Counts the tasks that really run. After a failure this differs from the managers' count until they notice. */
import type { MachineView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { nodeWithId, taskWithId } from './rows.ts';

type Counts = ReadonlyMap<string, number>;

const cache = new WeakMap<MachineView['containers'], { tasks: Snapshot['tasks']; isDown: boolean; counts: Counts }>();

/** Counts a node's running containers by service. A task that the managers are stopping on a live node no longer counts. */
function countsOn(snapshot: Snapshot, { containers, nodeId }: MachineView): Counts {
  const isDown = nodeWithId(snapshot, nodeId)?.state === 'down';
  const cached = cache.get(containers);
  if (cached?.tasks === snapshot.tasks && cached.isDown === isDown) return cached.counts;
  const counts = new Map<string, number>();
  for (const { state, health, taskId } of containers) {
    const task = state === 'running' && health !== 'starting' ? taskWithId(snapshot, taskId) : undefined;
    if (!task?.serviceId) continue;
    const isStopping = task.desiredState === 'shutdown' || task.desiredState === 'remove';
    if (isDown || !isStopping) counts.set(task.serviceId, (counts.get(task.serviceId) ?? 0) + 1);
  }
  cache.set(containers, { tasks: snapshot.tasks, isDown, counts });
  return counts;
}

/** Returns the number of the service's containers that run. On a watched swarm only the managers' count is known. */
export function reallyRunning(snapshot: Snapshot, service: ServiceView): number {
  if (snapshot.machines[0]?.known === 'node') return service.running;
  let count = 0;
  for (const machine of snapshot.machines) if (machine.power) count += countsOn(snapshot, machine).get(service.id) ?? 0;
  return count;
}
