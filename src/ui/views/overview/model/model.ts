/**
 * Selects and describes what the Overview shows of a snapshot. The model is plain data without running clocks, so it
 * stays equal from one heartbeat to the next and React has nothing to do.
 */

import { t } from '@lingui/core/macro';
import type { AskedDrawings, Drawing } from '../../../../course/format/page-parts.ts';
import { isOutOfContact } from '../../../../diagnosis/facts/actual-state.ts';
import { hasNoRunningManager } from '../../../../diagnosis/facts/working-quorum.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import { isOfSession } from '../../../../protocol/highlight.ts';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { eventsUpTo, firstEventAt } from '../../../state/event-log.ts';
import { openHostPorts } from '../../../state/host-ports.ts';
import { nodeOfMachine, nodeWithId } from '../../../state/rows.ts';
import { loadsOn } from '../../../state/task-loads.ts';
import { dispatcherOf } from '../../canvas/dispatcher-of.ts';
import { type Island, islandsOf } from '../../canvas/islands.ts';
import { nodeOrder } from '../../canvas/node-order.ts';
import { isOffOverlay } from '../../canvas/node-problems.ts';
import { shortNames, withoutSharedPrefix } from '../../canvas/short-names.ts';
import { cutsOf, type OddLink } from '../../canvas/tools/cuts.ts';
import { type Zone, zonesOf } from '../../canvas/zones.ts';
import { type Capacity, capacityOf, waitingForRoom } from './capacity.ts';
import { cardDetails, tokenDetails } from './details.ts';
import { type Holdings, holdingsOf, underTheirVolumes } from './holdings.ts';
import { type Loop, loopOf } from './loop.ts';
import { type NamedMark, namedMarks } from './named-marks.ts';
import { isAlive, type NodeStatus, type Note, nodeStatus } from './node-status.ts';
import { type Shown, tilesByMachine } from './node-tiles.ts';
import { type Passage, passageOf } from './passage.ts';
import { type RaftModel, raftOf } from './raft-model.ts';
import { type Rank, ranksOf } from './ranking.ts';
import { imageText, transferOf } from './registry.ts';
import { type Room, withRoom } from './room.ts';
import { fatalSilence, lostRelay, type Session, sessionOf } from './sessions.ts';
import type { Detail, ServiceLook, Tile } from './tiles.ts';

export interface NodeModel extends NodeStatus {
  name: string;
  /** Without the prefix that all nodes share. */
  shortName: string;
  address: string;
  /** It is a member of the Raft group, whether or not it is running. */
  isManager: boolean;
  isInSwarm: boolean;
  session: Session | null;
  rank: Rank | null;
  holdings: Holdings;
  details: Detail[];
  transfer: string;
  power: boolean;
  /** Clients can reach it. */
  isReachable: boolean;
  /** Its overlay traffic can reach most other nodes. */
  isConnected: boolean;
  /** The index of its side of a partition; -1 if there is none. */
  island: number;
  capacity: Capacity | null;
  tiles: Tile[];
  /** Absent if the card needs only the room for what it shows now. */
  room?: Room;
  /** It has enough tasks with a CPU cost to use all its cores. */
  mayFillCores: boolean;
  ports: number[];
  /** Those of `ports` that are published in host mode and bypass the routing mesh. */
  hostPorts: number[];
  /** The ports that a followed request dials here, published or not. */
  dialledPorts?: number[];
  /** At least one of its ports leads into the ingress network. */
  hasMeshPort: boolean;
}

export interface NetworkModel {
  id: string;
  name: string;
  /** Without its stack's prefix. */
  label: string;
  isEncrypted?: true;
  /** Selects its colour. */
  position: number | 'ingress';
}

interface Following {
  /** The hosts, tiles and networks that the request passes, by their name, ref and id. */
  passed: string[];
  /** The others have been left out. */
  isExcerpt: boolean;
  /** The model from which the request was followed. */
  resting?: OverviewModel;
}

export interface OverviewModel {
  /** Island by island, zone by zone, and managers first. */
  nodes: NodeModel[];
  /** Tasks without a node, and those whose assignment has not left the leader. */
  pending: Tile[];
  /** Top to bottom; ingress is last, next to the ports. */
  networks: NetworkModel[];
  raft: RaftModel | null;
  /** The host to which the sessions lead. */
  leader: string | null;
  /** The leader shows its components, and this task in them. */
  isLeaderOpen: boolean;
  passage: Passage | null;
  /** Takes the place of the leader's components. */
  loop: Loop | null;
  registry: string[] | null;
  zones: Zone[];
  islands: Island[];
  named: NamedMark[];
  /** A labelled message is under way, so all else in the lane steps back. */
  isSending: boolean;
  /** A mechanism is prominent, so routine traffic fades. */
  isCalmed: boolean;
  /** No manager lists the ports, so the last one may go in the middle of a story. */
  keepsPortRoom: boolean;
  /** Set while a request is followed. */
  following?: Following;
}

/** An event leaves its mark for this long. It covers the default restart delay. */
const RECENT: Micros = 8_000_000;
const CALMING: readonly Drawing[] = [
  'session',
  'node-heartbeat',
  'assignment',
  'slot',
  'ranking',
  'leader',
  'backends',
  'gossip',
  'probe',
  'volume',
  'secret',
];

/** Returns the colour and short name of each service, by its name. */
export function serviceLooks({ services }: Snapshot): Map<string, ServiceLook> {
  const labels = shortNames(services);
  return new Map(services.map(({ id, name, hueIndex }) => [name, { hueIndex, label: labels.get(id) ?? name }]));
}

/** `looks` may include earlier services, for containers that outlive the last manager. */
export function overviewModel(
  snapshot: Snapshot,
  shown: Shown,
  looks: ReadonlyMap<string, ServiceLook>,
  events: readonly TraceEvent[] = [],
  asked: AskedDrawings = {},
): OverviewModel {
  const { now, eventCount } = snapshot;
  const recent = eventsUpTo(
    events.slice(firstEventAt(events, now - RECENT), firstEventAt(events, now + 1)),
    eventCount,
  );
  let earlier: readonly TraceEvent[] | undefined;
  const past = (): readonly TraceEvent[] => (earlier ??= eventsUpTo(events, eventCount));
  const zones = asked.zone === undefined ? [] : zonesOf(snapshot, asked.zone);
  const leader = dispatcherOf(snapshot);
  const topics = snapshot.highlights?.map(({ topic }) => topic) ?? [];
  const isSending =
    topics.includes('vote') || (leader !== null && topics.some(isOfSession) && !topics.includes('decision'));
  // Passing badges would draw the eye from a message or the loop, and suggest that the scheduler heeds limits.
  const passing = asked.loop === undefined && asked.limit === undefined && !isSending ? recent : [];
  const ranks =
    asked.ranking === undefined ? ranksOf(snapshot, passing, looks, false) : ranksOf(snapshot, past(), looks, true);
  const tiles = tilesByMachine(snapshot, shown, looks, asked);
  const hostNames = withoutSharedPrefix(shown.machines.map(({ name }) => name));
  const { odd } = cutsOf(snapshot);
  const islands = islandsOf(snapshot);
  const waiting = waitingForRoom(snapshot);
  const members = new Set(snapshot.quorum?.members.map(({ machine }) => machine));
  const nodes = shown.machines
    .map((machine, index): NodeModel => {
      const { name, address, power } = machine;
      const status = nodeStatus(machine, nodeOfMachine(snapshot, name), snapshot);
      const session = sessionOf(machine, status, leader, snapshot);
      if (session && asked['node-heartbeat'] !== undefined) session.missed ??= fatalSilence(name, snapshot, past());
      if (session && isSending) session.lostRelay = lostRelay(name, snapshot, recent);
      return {
        ...status,
        notes: [...status.notes, ...linkNotes(name, odd, snapshot.links)],
        name,
        shortName: hostNames[index]!,
        address,
        isManager: snapshot.quorum ? members.has(name) : machine.role === 'manager',
        isInSwarm: machine.swarm !== 'inactive' || (!power && nodeOfMachine(snapshot, name) !== undefined),
        session,
        rank: ranks.get(name) ?? null,
        holdings: holdingsOf(machine, snapshot, recent, asked.certificate !== undefined),
        details: [
          ...cardDetails(asked, machine, snapshot),
          ...(asked.token === undefined ? [] : tokenDetails(machine, past())),
        ],
        transfer: asked.registry === undefined ? '' : transferOf(machine, snapshot, past()),
        power,
        isReachable: isAlive(machine) && machine.cable,
        // An island's networks end at its shore, and work within it.
        isConnected: !isOffOverlay(islands.length > 0 ? { ...snapshot, links: [] } : snapshot, machine),
        island: islands.findIndex(({ hosts }) => hosts.includes(name)),
        capacity: capacityOf(machine, snapshot, waiting),
        tiles: underTheirVolumes(tiles.get(name) ?? [], machine, snapshot),
        mayFillCores: loadsOn(snapshot, machine).length >= Math.max(1, machine.cpus),
        ...portsOf(machine, snapshot),
      };
    })
    .sort(nodeOrder(snapshot, zones));
  const showsComponents = asked.leader !== undefined;
  const loop = asked.loop === undefined || showsComponents ? null : loopOf(snapshot, past(), asked.loop);
  // A filter asks for a compact picture, and a lesson that keeps the replaced tasks lets none give up its seat.
  const keepsRoom = shown === snapshot && !snapshot.followed && asked.replaced === undefined;
  return {
    nodes: keepsRoom ? withRoom(nodes, snapshot, looks) : nodes,
    pending: tiles.get(null) ?? [],
    networks: networksOf(snapshot),
    raft: raftOf(snapshot),
    leader,
    isLeaderOpen: showsComponents || loop !== null,
    loop,
    registry: asked.registry === undefined ? null : (snapshot.pushedImages ?? []).map(imageText),
    passage: showsComponents && leader ? passageOf(snapshot, events) : null,
    zones,
    islands,
    named: namedMarks(snapshot, events, asked),
    isSending,
    keepsPortRoom: hasNoRunningManager(snapshot),
    isCalmed:
      nodes.some(({ rank, holdings }) => rank || holdings.certificate) ||
      CALMING.some((name) => asked[name] !== undefined),
  };
}

function linkNotes(name: string, odd: readonly OddLink[], all: Snapshot['links'] = []): Note[] {
  const isCutLink = ({ from, to }: OddLink): boolean =>
    all.some((link) => link.cut && link.from === from && link.to === to);
  const notes: Note[] = [];
  for (const isCut of [true, false]) {
    const links = odd.filter(
      (link) => isCutLink(link) === isCut && (link.from === name || (link.both && link.to === name)),
    );
    if (links.length === 0) continue;
    const peerOf = ({ from, to }: OddLink) => (from === name ? to : from);
    const hint = links.map((link) => `${peerOf(link)}: ${link.words}`).join('; ');
    const peer = peerOf(links[0]!);
    const count = links.length;
    const one = isCut ? t`No link to ${peer}` : t`Bad link to ${peer}`;
    const several = isCut ? t`${count} links cut` : t`${count} bad links`;
    notes.push({ text: count === 1 ? one : several, tone: 'danger', hint });
  }
  return notes;
}

function portsOf(machine: MachineView, snapshot: Snapshot): Pick<NodeModel, 'ports' | 'hostPorts' | 'hasMeshPort'> {
  const { services, network, tasks } = snapshot;
  const isReported = machine.known === 'node';
  // Whether a real node that is Down still listens is unknown.
  if (isReported && nodeWithId(snapshot, machine.nodeId)?.state === 'down')
    return { ports: [], hostPorts: [], hasMeshPort: false };
  const isMember =
    machine.swarm !== 'locked' && machine.role !== null && nodeWithId(snapshot, machine.nodeId) !== undefined;
  // A node that cannot reach a leader keeps only the ports in its own load balancer.
  const isBehind = machine.power && isOutOfContact(machine, snapshot);
  const isHere = (row: { machine: string }): boolean => row.machine === machine.name;
  const mesh = [
    ...(isMember && !isBehind ? services.flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'ingress')) : []),
    // The routing mesh keeps working when no manager is left to list the services.
    ...(network?.balancers.filter(isHere).flatMap(({ ports }) => ports) ?? []),
  ];
  const own = isReported
    ? tasks.flatMap((task) => (task.machine === machine.name ? openHostPorts(task, machine) : []))
    : (network?.endpoints.filter(isHere) ?? []).flatMap(({ ports }) => ports.filter(({ mode }) => mode === 'host'));
  const ports = new Set([...mesh, ...own].map(({ published }) => published).filter((port) => port > 0));
  const sorted = [...ports].sort((a, b) => a - b);
  const hostPorts = sorted.filter((port) => !mesh.some(({ published }) => published === port));
  return { ports: sorted, hostPorts, hasMeshPort: mesh.length > 0 };
}

function networksOf({ networks = [], network }: Snapshot): NetworkModel[] {
  const known = new Map<string, { name: string; ingress: boolean; isOverlay: boolean }>();
  for (const { id, name, ingress, driver } of networks)
    known.set(id, { name, ingress, isOverlay: driver === 'overlay' });
  for (const { network: id, name, ingress } of network?.overlays ?? [])
    known.set(id, { name, ingress, isOverlay: true });
  const all = [...known].map(([id, facts]) => ({ id, ...facts }));
  const stacks = new Map(networks.map(({ id, stack }) => [id, stack]));
  const drawn = all.filter(({ ingress, isOverlay }) => ingress || isOverlay);
  const labels = shortNames(drawn.map(({ id, name }) => ({ id, name, stack: stacks.get(id) ?? null })));
  const isEncrypted = (id: string): boolean =>
    networks.some((one) => one.id === id && one.encrypted) ||
    (network?.overlays ?? []).some((one) => one.network === id && one.encrypted);
  const named = (id: string, name: string): Omit<NetworkModel, 'position'> => ({
    id,
    name,
    label: labels.get(id) ?? name,
    ...(isEncrypted(id) && { isEncrypted: true }),
  });
  return [
    ...all
      .filter(({ ingress }) => !ingress)
      .flatMap(({ id, name, isOverlay }, position) => (isOverlay ? [{ ...named(id, name), position }] : [])),
    ...all
      .filter(({ ingress }) => ingress)
      .map(({ id, name }) => ({ ...named(id, name), position: 'ingress' as const })),
  ];
}
