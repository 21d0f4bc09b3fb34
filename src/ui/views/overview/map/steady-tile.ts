/**
 * A cheap tile (task box) for a "steady" task, one that simply runs. Nearly all tasks of a large cluster are steady and
 * are drawn without text, so their full `Tile` is built only on demand.
 */
import { hostFacts } from '../../../../diagnosis/assessment/known.ts';
import type { ContainerView, MachineView, ServiceView, TaskView } from '../../../../protocol/snapshot.ts';
import { type Tile, taskTile } from '../../parts/tile.ts';
import { liveCondition } from '../../shared/task-condition.ts';

export type MapTile = Tile | SteadyTile;

/** Returns true if the task simply runs. The caller checks that its node is up. A real swarm reports no containers. */
export function isSteady(task: TaskView, container: ContainerView | undefined, machine: MachineView): boolean {
  if (
    task.state !== 'running' ||
    task.desiredState !== 'running' ||
    task.nodeId !== machine.nodeId ||
    'preview' in task
  )
    return false;
  if (!container) return hostFacts(machine).containers === 'unknown';
  const { state, isRerun, health } = container;
  return state === 'running' && !isRerun && health !== 'starting' && health !== 'unhealthy';
}

export interface SteadyTile extends Pick<Tile, 'ref' | 'look' | 'serviceId' | 'hueIndex' | 'outdated' | 'container'> {
  whole(): Tile;
}

export const fullTile = (tile: MapTile): Tile => ('whole' in tile ? tile.whole() : tile);

const NO_NETWORK_CONTEXT = { nodeIsDown: false, ingress: undefined, networksOf: (): string[] => [] };

export function steadyTile(
  task: TaskView,
  machine: MachineView,
  service: ServiceView,
  serviceLabel: string,
): SteadyTile {
  const outdated = task.image !== service.image;
  let tile: Tile | undefined;
  return {
    ref: `task:${task.id}`,
    look: 'running',
    serviceId: service.id,
    hueIndex: service.hueIndex,
    outdated,
    container: task.containerId,
    whole() {
      return (tile ??= taskTile(task, {
        ...NO_NETWORK_CONTEXT,
        condition: liveCondition(machine.containers.find(({ taskId }) => taskId === task.id)),
        machine,
        service,
        serviceLabel,
        images: outdated ? [task.image, service.image] : null,
      }));
    },
  };
}
