/** Nearly all of a large cluster's tasks simply run, and are drawn without words. Their tiles are worded only when somebody reads them. */
import type { ContainerView, MachineView, ServiceView, TaskView } from '../../../../protocol/snapshot.ts';
import { liveCondition, type TaskCondition } from '../../canvas/task-condition.ts';
import { type Tile, taskTile } from '../../parts/tile.ts';

export type MapTile = Tile | SteadyTile;

/** The host must have power, and its node must be neither Down nor unreachable. A watched host lists no containers. */
export function isSteady(task: TaskView, container: ContainerView | undefined, machine: MachineView): boolean {
  if (
    task.state !== 'running' ||
    task.desiredState !== 'running' ||
    task.nodeId !== machine.nodeId ||
    'preview' in task
  )
    return false;
  if (!container) return machine.known === 'node';
  const { state, isRerun, health } = container;
  return state === 'running' && !isRerun && health !== 'starting' && health !== 'unhealthy';
}

export interface SteadyTile extends Pick<Tile, 'ref' | 'look' | 'serviceId' | 'hueIndex' | 'outdated' | 'container'> {
  whole(): Tile;
}

export const wholeTile = (tile: MapTile): Tile => ('whole' in tile ? tile.whole() : tile);

const UNWIRED = { nodeIsDown: false, ingress: undefined, networksOf: (): string[] => [] };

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
      const condition = (): TaskCondition => liveCondition(machine.containers.find(({ taskId }) => taskId === task.id));
      return (tile ??= taskTile(task, {
        ...UNWIRED,
        condition: condition(),
        machine,
        service,
        serviceLabel,
        showsImage: outdated,
      }));
    },
  };
}
