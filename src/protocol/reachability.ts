/**
 * Reads from a snapshot which managers can reach each other and which nodes are cut off from them. `Snapshot.quorum` is
 * one manager's point of view, which is wrong while an isolated leader has not stepped down yet.
 */
import type { ClosedPort } from './firewall.ts';
import type { LinkView, MachineView, Snapshot } from './snapshot.ts';
import { MANAGER_PORT } from './swarm-ports.ts';

/** Why the managers cannot hear from a node. */
export type Outage = 'power' | 'daemon' | 'paused' | 'cable' | 'partition';

export interface Reachability {
  total: number;
  needed: number;
  /** The running managers that the leader reaches, or else the largest group that any manager reaches. */
  group: MachineView[];
  hasQuorum: boolean;
  /** The leader that reaches a majority. */
  leader: string | null;
  /** A manager that still acts as leader although it cannot reach a majority. */
  staleLeader: string | null;
}

type ReachabilityInput = Pick<Snapshot, 'machines' | 'quorum' | 'links'> & Partial<Pick<Snapshot, 'nodes'>>;

export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

/** Returns which managers are in contact. `unlisted` counts the Raft members that the snapshot has no machine for. */
export function reachabilityOf({ machines, quorum, links, nodes }: ReachabilityInput, unlisted = 0): Reachability {
  // While no manager runs there is no member list, but stopped managers still know their role.
  const total = quorum?.members.length ?? machines.filter(({ role }) => role === 'manager').length + unlisted;
  const needed = majorityOf(total);
  const running = machines.filter((machine) => isRunningMember(machine, quorum));
  const groupOf = (manager: MachineView): MachineView[] => running.filter((peer) => exchangeRaft(manager, peer, links));
  // A leader's control loops stop a moment after it has stepped down.
  const leaders = running
    .filter(({ isLeader, raft }) => isLeader && (raft?.role ?? 'leader') === 'leader')
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));
  const leader = leaders.find((manager) => groupOf(manager).length >= needed);
  // Without a leader the largest group counts. Among groups of one size, a manager ranks lower if it is disconnected
  // or has its port closed, or else if it is marked Down, has more cut links, or has committed less.
  const openRank = (manager: MachineView): number => Number(manager.cable && !dropsRaft(manager));
  const downRank = ({ nodeId }: MachineView): number =>
    Number(nodes?.find(({ id }) => id === nodeId)?.state === 'down');
  const bestFirst = leader
    ? []
    : running.toSorted(
        (a, b) =>
          openRank(b) - openRank(a) ||
          downRank(a) - downRank(b) ||
          brokenLinkCount(a, links) - brokenLinkCount(b, links) ||
          (b.raft?.commitIndex ?? 0) - (a.raft?.commitIndex ?? 0),
      );
  const group = leader ? groupOf(leader) : (bestFirst.map(groupOf).sort((a, b) => b.length - a.length)[0] ?? []);
  // The winner of an election starts its control loops only once a majority has stored its first entry.
  const stuckWinner = group.length < needed ? running.find(({ raft }) => raft?.role === 'leader') : undefined;
  return {
    total,
    needed,
    group,
    hasQuorum: group.length >= needed,
    leader: leader?.name ?? null,
    staleLeader: (leaders.find((manager) => manager !== leader) ?? stuckWinner)?.name ?? null,
  };
}

/** Returns the winner of the newest election until it has started its control loops, which sets `isLeader`. */
export function electedManager({ group, hasQuorum, leader }: Reachability): string | undefined {
  const term = Math.max(...group.map(({ raft }) => raft?.term ?? 0));
  if (!hasQuorum || leader) return undefined;
  return group.find(({ raft, isLeader }) => raft?.role === 'leader' && raft.term === term && !isLeader)?.name;
}

/** Returns true if the managers' port is closed. Replies use new connections too, so it then takes no part in Raft. */
export const dropsRaft = ({ closedPorts }: { closedPorts: readonly ClosedPort[] }): boolean =>
  closedPorts.some(({ port, protocol }) => port === MANAGER_PORT && protocol === 'tcp');

/** Returns true if the network lets Raft's messages pass between two managers. */
export const exchangeRaft = (a: MachineView, b: MachineView, links: ReachabilityInput['links']): boolean =>
  a === b || (areConnected(a, b, links) && !raftBlockOf(a, b, links));

/** A firewall rule or total packet loss that drops the Raft messages from one manager to another. */
export interface RaftBlock {
  by: 'port' | 'loss';
  from: string;
  to: string;
}

/** Returns what blocks Raft between two managers in either direction, because each dials the other. */
export const raftBlockOf = (a: MachineView, b: MachineView, links: ReachabilityInput['links']): RaftBlock | null =>
  blockTowards(a, b, links) ?? blockTowards(b, a, links);

/**
 * Returns what drops the first manager's Raft messages to `receiver`, or null. Without `links`, only firewalls count.
 */
export function blockTowards(
  { name: from }: MachineView,
  receiver: MachineView,
  links: ReachabilityInput['links'],
): RaftBlock | null {
  const { name: to, filteredPorts } = receiver;
  const filters = filteredPorts?.some(
    (one) => one.port === MANAGER_PORT && one.protocol === 'tcp' && one.hosts.includes(from),
  );
  if (filters || dropsRaft(receiver)) return { by: 'port', from, to };
  return links && deadLinksOf(links).get(from)?.has(to) ? { by: 'loss', from, to } : null;
}

/** Returns why a node cannot talk to the managers, or null. Without a quorum, no side of a partition is cut off. */
export function outageOf(
  machine: MachineView,
  reachability: Reachability,
  links: ReachabilityInput['links'],
): Outage | null {
  if (!machine.power) return 'power';
  if (machine.daemon === 'stopped') return 'daemon';
  if (machine.troubles?.paused) return 'paused';
  if (reachability.hasQuorum && reachability.group.some((manager) => areConnected(machine, manager, links)))
    return null;
  if (!machine.cable) return 'cable';
  return reachability.hasQuorum ? 'partition' : null;
}

/** A message that takes longer than this many microseconds is stuck, for example in a clogged link. */
const LONGEST_FLIGHT = 2_000_000;

/** Vote requests and replies that are moving between managers that can reach each other. */
export function votesInFlight(
  { messages, now }: Pick<Snapshot, 'messages' | 'now'>,
  { group }: Reachability,
): Snapshot['messages'] {
  const isInGroup = (node: string): boolean => group.some(({ name }) => name === node);
  return messages.filter(
    ({ kind, from, to, dropped, departs, arrives }) =>
      /^raft\.(pre-)?vote/.test(kind) &&
      !dropped &&
      now <= arrives &&
      arrives - departs <= LONGEST_FLIGHT &&
      isInGroup(from) &&
      isInGroup(to),
  );
}

/** Counts the task containers that really run, whatever the managers believe. */
export function runningContainers({ machines }: Pick<Snapshot, 'machines'>): number {
  let count = 0;
  for (const { power, containers } of machines) if (power) count += runningAmong(containers);
  return count;
}

/** Counts the running task containers and the standalone containers on the swarm's hosts. */
export function allRunningContainers({ machines }: Pick<Snapshot, 'machines'>): number {
  let count = runningContainers({ machines });
  for (const { power, nodeId, containers } of machines)
    if (power && nodeId) count += containers.filter(({ state, taskId }) => state === 'running' && !taskId).length;
  return count;
}

const runningByList = new WeakMap<MachineView['containers'], number>();

function runningAmong(containers: MachineView['containers']): number {
  let count = runningByList.get(containers);
  if (count === undefined) {
    count = containers.filter(({ state, taskId }) => state === 'running' && taskId !== null).length;
    runningByList.set(containers, count);
  }
  return count;
}

function isRunningMember(machine: MachineView, quorum: ReachabilityInput['quorum']): boolean {
  const { name, known, raft, power, daemon, troubles } = machine;
  // Of a real, watched swarm's machine, only the managers' report is known.
  if (known === 'node') return quorum?.members.some((member) => member.machine === name && member.reachable) ?? false;
  if (raft === null || !power || daemon !== 'running' || troubles?.paused) return false;
  return (
    quorum?.members.some((member) => member.machine === name && (member.raftId ?? raft.raftId) === raft.raftId) ?? false
  );
}

const cutsByLinks = new WeakMap<readonly LinkView[], Map<string, Set<string>>>();

/** For each host, those with which it has a link that is cut in either direction. */
function cutsOf(links: readonly LinkView[]): ReadonlyMap<string, ReadonlySet<string>> {
  let cuts = cutsByLinks.get(links);
  if (!cuts) {
    cuts = new Map();
    for (const { from, to } of links.filter(({ cut }) => cut)) {
      cuts.set(from, (cuts.get(from) ?? new Set<string>()).add(to));
      cuts.set(to, (cuts.get(to) ?? new Set<string>()).add(from));
    }
    cutsByLinks.set(links, cuts);
  }
  return cuts;
}

const deadByLinks = new WeakMap<readonly LinkView[], Map<string, Set<string>>>();

/** For each host, those towards which its link loses every packet. */
function deadLinksOf(links: readonly LinkView[]): ReadonlyMap<string, ReadonlySet<string>> {
  let dead = deadByLinks.get(links);
  if (!dead) {
    deadByLinks.set(links, (dead = new Map()));
    for (const { from, to, loss } of links)
      if (loss === 1) dead.set(from, (dead.get(from) ?? new Set<string>()).add(to));
  }
  return dead;
}

/** Counts the links of a host that are cut or lose every packet. */
export const brokenLinkCount = ({ name }: MachineView, links: Snapshot['links']): number =>
  links ? (cutsOf(links).get(name)?.size ?? 0) + (deadLinksOf(links).get(name)?.size ?? 0) : 0;

export function areConnected(a: MachineView, b: MachineView, links: ReachabilityInput['links']): boolean {
  if (a === b) return true;
  if (!a.cable || !b.cable) return false;
  return !links || !cutsOf(links).get(a.name)?.has(b.name);
}
