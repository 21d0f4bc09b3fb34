/** Orders and describes the nodes for a diagram with one column each, so that all views position them alike. */
import { DRAWINGS, type Drawing, type RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { nodeOfMachine } from '../../../state/rows.ts';
import { type Island, islandsOf } from '../../canvas/islands.ts';
import { linkNotes } from '../../canvas/link-notes.ts';
import { type Belief, beliefOf, statusLine } from '../../canvas/node-line.ts';
import { nodeStatus } from '../../canvas/node-status.ts';
import { withoutSharedPrefix } from '../../canvas/short-names.ts';
import { cutsOf } from '../../canvas/tools/cuts.ts';
import { type Zone, zonesOf } from '../../canvas/zones.ts';
import type { CardNode } from '../card-head.ts';
import { type NetworkModel, networksOf } from './networks.ts';

/** A larger cluster does not fit into columns. A view then shows a map or an excerpt. */
export const MOST_NODES = 12;

export interface ColumnNode extends CardNode {
  /** What the leader believes about the node, if that differs from the truth. */
  belief: Belief | null;
  /** The index of its side of a partition; -1 if there is none. */
  island: number;
}

/** The input of `frameOf`. It has no tasks, so tasks cannot affect the geometry. */
export interface ColumnPlan {
  /** Sorted by partition side ("island"), then by zone, with managers first. */
  nodes: ColumnNode[];
  /** Top to bottom; ingress is last, next to the ports. */
  networks: NetworkModel[];
  zones: Zone[];
  islands: Island[];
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
  status.notes.push(...linkNotes(name, cutsOf(snapshot).odd, snapshot.links));
  const belief = beliefOf(machine, node, snapshot);
  const isManager = snapshot.quorum?.members.some((member) => member.machine === name) ?? role === 'manager';
  return { ...status, line: statusLine(status, belief !== null), belief, name, isManager, power };
}

export function columnPlan(snapshot: Snapshot, machines: readonly MachineView[], asked: RequestedDrawings): ColumnPlan {
  const zones = asked.zone === undefined ? [] : zonesOf(snapshot, asked.zone);
  const shortNames = withoutSharedPrefix(machines.map(({ name }) => name));
  const islands = islandsOf(snapshot);
  const nodes = machines.map(
    (machine, index): ColumnNode => ({
      ...cardNode(machine, snapshot),
      shortName: shortNames[index]!,
      island: islands.findIndex(({ hosts }) => hosts.includes(machine.name)),
    }),
  );
  const zoneOf = ({ name, isManager }: ColumnNode): number => {
    const at = zones.findIndex(({ hosts }) => hosts.includes(name));
    return at < 0 && !isManager ? zones.length : at;
  };
  return {
    nodes: nodes.sort(
      (a, b) => a.island - b.island || zoneOf(a) - zoneOf(b) || Number(b.isManager) - Number(a.isManager),
    ),
    networks: networksOf(snapshot),
    zones,
    islands,
    isLeaderOpen: asked.leader !== undefined || asked.loop !== undefined,
    hasRegistry: asked.registry !== undefined,
    drawings: DRAWINGS.filter((name) => asked[name] !== undefined),
  };
}
