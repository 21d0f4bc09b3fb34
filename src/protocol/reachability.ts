/** Reads from a snapshot which hosts the network lets talk to each other. */
import type { ClosedPort } from './firewall.ts';
import type { LinkView, MachineView, Snapshot } from './snapshot.ts';
import { MANAGER_PORT } from './swarm-ports.ts';

/** Why the managers cannot hear from a node. */
export type Outage = 'power' | 'daemon' | 'paused' | 'cable' | 'partition';

export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

/** Returns true if the managers' port is closed. Replies use new connections too, so it then takes no part in Raft. */
export const dropsRaft = ({ closedPorts }: { closedPorts: readonly ClosedPort[] }): boolean =>
  closedPorts.some(({ port, protocol }) => port === MANAGER_PORT && protocol === 'tcp');

/** Returns true if the network lets Raft's messages pass between two managers. */
export const exchangeRaft = (a: MachineView, b: MachineView, links: Snapshot['links']): boolean =>
  a === b || (areConnected(a, b, links) && !raftBlockOf(a, b, links));

/** A firewall rule or total packet loss that drops the Raft messages from one manager to another. */
export interface RaftBlock {
  by: 'port' | 'loss';
  from: string;
  to: string;
}

/** Returns what blocks Raft between two managers in either direction, because each dials the other. */
export const raftBlockOf = (a: MachineView, b: MachineView, links: Snapshot['links']): RaftBlock | null =>
  blockTowards(a, b, links) ?? blockTowards(b, a, links);

/**
 * Returns what drops the first manager's Raft messages to `receiver`, or null. Without `links`, only firewalls count.
 */
export function blockTowards(
  { name: from }: MachineView,
  receiver: MachineView,
  links: Snapshot['links'],
): RaftBlock | null {
  const { name: to, filteredPorts } = receiver;
  const filters = filteredPorts?.some(
    (one) => one.port === MANAGER_PORT && one.protocol === 'tcp' && one.hosts.includes(from),
  );
  if (filters || dropsRaft(receiver)) return { by: 'port', from, to };
  return links && deadLinksOf(links).get(from)?.has(to) ? { by: 'loss', from, to } : null;
}

/** A message that takes longer than this many microseconds is stuck, for example in a clogged link. */
const LONGEST_FLIGHT = 2_000_000;

/** Vote requests and replies that are moving between managers that can reach each other. */
export function votesInFlight(
  { messages, now }: Pick<Snapshot, 'messages' | 'now'>,
  { group }: { group: readonly MachineView[] },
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

export function areConnected(a: MachineView, b: MachineView, links: Snapshot['links']): boolean {
  if (a === b) return true;
  if (!a.cable || !b.cable) return false;
  return !links || !cutsOf(links).get(a.name)?.has(b.name);
}
