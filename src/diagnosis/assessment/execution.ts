/** Says whether a service runs the user's code, is imitated or has a stand-in. */
import type { Execution } from '../../protocol/execution.ts';
import type { ContainerView, Snapshot } from '../../protocol/snapshot.ts';

/** Returns the container that represents some tasks: the newest that has started, preferably a running one. */
export function representativeContainer(
  { machines }: Snapshot,
  taskIds: ReadonlySet<string | null>,
): ContainerView | undefined {
  let best: ContainerView | undefined;
  for (const { containers } of machines)
    for (const container of containers)
      if (container.startedAt !== null && taskIds.has(container.taskId) && (!best || isPreferred(container, best)))
        best = container;
  return best;
}

function isPreferred(a: ContainerView, b: ContainerView): boolean {
  const isRunning = a.state === 'running';
  if (isRunning !== (b.state === 'running')) return isRunning;
  return a.startedAt! > b.startedAt!;
}

export function containerOfService(snapshot: Snapshot, serviceId: string): ContainerView | undefined {
  const ids = snapshot.tasks.flatMap((task) => (task.serviceId === serviceId ? task.id : []));
  return representativeContainer(snapshot, new Set(ids));
}

/** Also answers for a service whose tasks have crashed. Returns undefined if none has started, and on a real swarm. */
export const executionOf = (snapshot: Snapshot, serviceId: string): Execution | undefined =>
  containerOfService(snapshot, serviceId)?.execution;
