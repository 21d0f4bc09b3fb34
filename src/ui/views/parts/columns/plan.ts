/** Orders and describes the nodes for a diagram with one column each, so that all views position them alike. */
import { DRAWINGS, type Drawing, type RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { nodeOfMachine } from '../../../state/rows.ts';
import { linkNotes } from '../../shared/link-notes.ts';
import { type LeaderBelief, leaderBeliefOf, statusLine } from '../../shared/node-line.ts';
import { nodeStatus } from '../../shared/node-status.ts';
import { type PartitionSide, partitionSidesOf } from '../../shared/partition-sides.ts';
import { withoutSharedPrefix } from '../../shared/short-names.ts';
import { cutsOf } from '../../shared/tools/cuts.ts';
import { type Zone, zonesOf } from '../../shared/zones.ts';
import type { CardNode } from '../card-head.ts';
import { type NetworkModel, networksOf } from './networks.ts';

/** A larger cluster does not fit into columns. A view then shows a map or an excerpt. */
export const MAX_COLUMN_NODES = 12;

export interface ColumnNode extends CardNode {
  /** The node's state as the leader sees it, if that differs from its real state. */
  belief: LeaderBelief | null;
  /** The index of its side of a partition; -1 if there is none. */
  island: number;
}

/** The input of `frameOf`. It has no tasks, so tasks cannot affect the geometry. */
export interface ColumnPlan {
  /** Sorted by partition side ("island"), then by zone, with managers first and the user's laptop last. */
  nodes: ColumnNode[];
  /** Top to bottom; ingress is last, next to the ports. */
  networks: NetworkModel[];
  zones: Zone[];
  islands: PartitionSide[];
  /** Space is reserved above the cards for the panel of the leader's components. */
  isLeaderOpen: boolean;
  hasRegistry: boolean;
  /** The optional overlays that a lesson or the user has turned on. */
  drawings: Drawing[];
}

/** Describes a node for its card, in a column or on the map. */
export function cardNode(machine: MachineView, snapshot: Snapshot): Omit<ColumnNode, 'shortName' | 'island'> {
  const { name, power, role } = machine;
  const node = nodeOfMachine(snapshot, name);
  const status = nodeStatus(machine, node, snapshot);
  status.notes.push(...linkNotes(name, cutsOf(snapshot).faultyLinks, snapshot.links));
  const belief = leaderBeliefOf(machine, node, snapshot);
  const isManager = snapshot.quorum?.members.some((member) => member.machine === name) ?? role === 'manager';
  return { ...status, line: statusLine(status, belief !== null), belief, name, isManager, power };
}

export function columnPlan(
  snapshot: Snapshot,
  machines: readonly MachineView[],
  requested: RequestedDrawings,
): ColumnPlan {
  const zones = requested.zone === undefined ? [] : zonesOf(snapshot, requested.zone);
  const shortNames = withoutSharedPrefix(machines.map(({ name }) => name));
  const islands = partitionSidesOf(snapshot);
  const nodes = machines.map(
    (machine, index): ColumnNode => ({
      ...cardNode(machine, snapshot),
      shortName: shortNames[index]!,
      island: islands.findIndex(({ hosts }) => hosts.includes(machine.name)),
    }),
  );
  const zoneOrder = ({ name, isManager }: ColumnNode): number => {
    const at = zones.findIndex(({ hosts }) => hosts.includes(name));
    return at < 0 && !isManager ? zones.length : at;
  };
  const roleOrder = ({ isManager, tone }: ColumnNode): number => (isManager ? 0 : tone === 'laptop' ? 2 : 1);
  return {
    nodes: nodes.sort((a, b) => a.island - b.island || zoneOrder(a) - zoneOrder(b) || roleOrder(a) - roleOrder(b)),
    networks: networksOf(snapshot),
    zones,
    islands,
    isLeaderOpen: requested.leader !== undefined || requested.loop !== undefined,
    hasRegistry: requested.registry !== undefined,
    drawings: DRAWINGS.filter((name) => requested[name] !== undefined),
  };
}
