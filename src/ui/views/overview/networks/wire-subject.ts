/** In a crowded picture, only the wires of the selection or of the story's tasks are drawn in full. */

import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { nodeWithId, splitRef } from '../../../state/rows.ts';
import { storyTasks, subjectServices } from '../../canvas/story-tasks.ts';
import type { OverviewModel } from '../model/model.ts';
import type { Tile } from '../model/tiles.ts';

/** Up to this many wires can be told apart. */
const FEW_WIRES = 8;

type Test = (tile: Tile, host: string) => boolean;

/** Returns the tiles whose wires stand out. Null: no wire recedes. */
export function wireSubject(
  { nodes, following }: OverviewModel,
  snapshot: Snapshot,
  selection: ObjectRef | null,
): ObjectRef[] | null {
  const isSubject = (selection && selectionTest(selection, snapshot)) ?? storyTest(snapshot);
  if (!isSubject || following) return null;
  const drawn = nodes.flatMap(({ tiles }) => tiles.flatMap(({ networks }) => networks)).length;
  if (Math.max(drawn, desiredWires(snapshot)) <= FEW_WIRES) return null;
  return nodes.flatMap(({ name, tiles }) => tiles.flatMap((tile) => (isSubject(tile, name) ? tile.ref : [])));
}

/** Counts the wires of lost tasks too, so that a picture stays crowded throughout a story. */
function desiredWires({ services }: Snapshot): number {
  return services.reduce(
    (sum, { desired, networks = [], ports }) =>
      sum + desired * (networks.length + Number(ports.some(({ mode }) => mode === 'ingress'))),
    0,
  );
}

function selectionTest(selection: ObjectRef, snapshot: Snapshot): Test | null {
  const { kind, id } = splitRef(selection);
  switch (kind) {
    case 'network':
      // The selected network highlights its own wires.
      return () => false;
    case 'service':
      return ({ serviceId }) => serviceId === id;
    case 'task':
    case 'container':
      return ({ ref, container }) => ref === selection || container === id;
    case 'machine':
      return (_, host) => host === id;
    case 'node':
      return (_, host) => host === nodeWithId(snapshot, id)?.machine;
    default:
      return null;
  }
}

function storyTest(snapshot: Snapshot): Test | null {
  if (!snapshot.story || snapshot.story.phase.is === 'recap') return null;
  const services = subjectServices(snapshot);
  const ids = new Set(storyTasks(snapshot).map(({ task }) => task.id));
  return ({ ref, serviceId }) => ids.has(splitRef(ref).id) && services.includes(serviceId ?? '');
}
