/**
 * Heartbeats of the agents, machine by machine: those that were sent, and of a node that is silent those that its manager has missed. Three in a
 * row, six after a change of leaders, and it counts as Down. `swarmkit: manager/dispatcher/dispatcher.go`
 */
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Beat } from '../../state/pulse.ts';

/** Of more machines only the silent ones are shown, as many. */
const MOST = 7;

export interface Rung {
  machine: string;
  beats: readonly { at: Micros; isLost: boolean }[];
  /** When beats were due that did not come, and when the node counts as Down; null while it is heard. */
  grace: { missed: readonly Micros[]; downAt: Micros } | null;
  /** Its agent talks to the manager on the same machine: there is nothing to see on a wire. */
  isOwn: boolean;
  isDown: boolean;
}

/** The rungs to show, in the order in which the machines were made. */
export function heartbeatRungs({ nodes, machines, now }: Snapshot, beats: readonly Beat[], from: Micros): Rung[] {
  const isShown = nodes.length <= MOST ? () => true : ({ silence }: Snapshot['nodes'][number]) => silence !== undefined;
  const byMachine = new Map<string, { at: Micros; isLost: boolean }[]>();
  for (const { at, from: machine, isRaft, lost } of beats) {
    if (isRaft || at < from || at > now) continue;
    const own = byMachine.get(machine);
    if (own) own.push({ at, isLost: lost !== null });
    else byMachine.set(machine, [{ at, isLost: lost !== null }]);
  }
  const nodeOf = new Map(nodes.map((node) => [node.machine, node]));
  return machines
    .flatMap((machine) => {
      const node = nodeOf.get(machine.name);
      // Of a real swarm nobody sees them.
      if (!node || machine.known === 'node' || !isShown(node)) return [];
      const { silence } = node;
      return {
        machine: machine.name,
        beats: byMachine.get(machine.name) ?? [],
        grace: silence ? { missed: missedBeats(silence, now), downAt: silence.downAt } : null,
        isOwn: machine.sessionWith === machine.name,
        isDown: node.state === 'down',
      };
    })
    .slice(0, MOST);
}

function missedBeats(
  { heardAt, downAt, periods }: NonNullable<Snapshot['nodes'][number]['silence']>,
  now: Micros,
): Micros[] {
  const period = (downAt - heardAt) / periods;
  return Array.from({ length: periods }, (_, index) => heardAt + period * (index + 1)).filter((at) => at <= now);
}
