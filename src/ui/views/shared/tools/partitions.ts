/**
 * Works out the partitions that cut links create, and what each can do: only a majority of the managers can elect a
 * leader and commit (Raft paper, section 5.2). It also answers for cuts that are only being drawn.
 */
import { plural, t } from '@lingui/core/macro';
import { majorityOf, raftBlockOf } from '../../../../protocol/reachability.ts';
import type { LinkView, MachineView, Snapshot } from '../../../../protocol/snapshot.ts';

/** A group of nodes that can reach each other. */
export interface Partition {
  /** Also shown on the group's nodes. */
  letter: string;
  machines: readonly string[];
  /** Says what this side can do, such as "2 of 3 managers: elects a new leader". */
  verdict: string;
  /** Shorter wordings of it, longest first. */
  briefly: readonly string[];
  hasQuorum: boolean;
}

/** Returns true if a pair counts as cut in both directions, in addition to the real cuts. */
export type AlsoCut = (a: string, b: string) => boolean;

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

type Topology = Pick<Snapshot, 'machines' | 'links' | 'quorum'>;

/**
 * Returns the partitions in node order. A disconnected node is alone. A node that is off belongs to none, unless its
 * whole side is off: the cut outlasts it, and must stay in sight.
 */
export function partitionsOf(snapshot: Topology, alsoCut: AlsoCut = () => false): Partition[] {
  const isCutBothWays = cutPairs(snapshot.links ?? []);
  const disconnected = new Set(snapshot.machines.filter(({ cable }) => !cable).map(({ name }) => name));
  const isCut = (a: string, b: string): boolean => isCutBothWays(a, b) || alsoCut(a, b);
  const areSeparated = (a: string, b: string): boolean => disconnected.has(a) || disconnected.has(b) || isCut(a, b);
  const blocked = new Set(
    (snapshot.links ?? []).filter(({ cut, clogged }) => cut || clogged).map(({ from, to }) => `${from} ${to}`),
  );
  // Raft needs both directions, whereas only a cut in both separates two partitions.
  const areLinked = (a: string, b: string): boolean =>
    a === b || !(blocked.has(`${a} ${b}`) || blocked.has(`${b} ${a}`) || alsoCut(a, b));
  const powered = snapshot.machines.filter(({ power }) => power);
  const unassigned = new Set(
    snapshot.machines
      .filter(({ name, power }) => power || powered.every((other) => isCut(name, other.name)))
      .map(({ name }) => name),
  );
  const partitions: Set<string>[] = [];
  // A flood fill: iterating over a set also visits the members that are added on the way.
  for (const first of unassigned) {
    unassigned.delete(first);
    const partition = new Set([first]);
    for (const member of partition) {
      for (const other of unassigned) {
        if (areSeparated(member, other)) continue;
        unassigned.delete(other);
        partition.add(other);
      }
    }
    partitions.push(partition);
  }
  return partitions.map((partition, index) => ({
    letter: LETTERS.charAt(index % LETTERS.length),
    machines: snapshot.machines.map(({ name }) => name).filter((name) => partition.has(name)),
    ...verdictOf(snapshot, partition, areLinked),
  }));
}

/** Returns the partitions that cutting these hosts off from the others would leave. */
export function partitionsAfter(snapshot: Topology, side: readonly string[]): Partition[] {
  const inside = new Set(side);
  return partitionsOf(snapshot, (a, b) => inside.has(a) !== inside.has(b));
}

function cutPairs(links: readonly LinkView[]): AlsoCut {
  const cut = new Set(links.filter((link) => link.cut).map(({ from, to }) => `${from} ${to}`));
  return (a, b) => cut.size > 0 && cut.has(`${a} ${b}`) && cut.has(`${b} ${a}`);
}

/** Judges a side's quorum by its own managers' Raft group, which differs once a new cluster has been forced. */
function verdictOf(
  { machines, quorum, links }: Topology,
  partition: ReadonlySet<string>,
  areLinked: (a: string, b: string) => boolean,
): Pick<Partition, 'verdict' | 'briefly' | 'hasQuorum'> {
  const hosts = machines.filter(({ name }) => partition.has(name));
  if (hosts.every(({ power }) => !power)) return { verdict: t`powered off`, briefly: [], hasQuorum: false };
  if (hosts.every(({ daemon }) => daemon === 'stopped'))
    return { verdict: t`no daemon is running`, briefly: [], hasQuorum: false };
  const noManager = {
    verdict: t`no working manager: containers keep running, nothing can change`,
    briefly: [t`no working manager`, t`no quorum`],
    hasQuorum: false,
  };
  if (!quorum || quorum.members.length === 0)
    return machines.some(({ role }) => role) ? noManager : { verdict: t`no swarm yet`, briefly: [], hasQuorum: false };
  const running = hosts.filter(({ raft, troubles }) => raft !== null && !troubles?.paused);
  const isListed = (name: string): boolean => quorum.members.some(({ machine }) => machine === name);
  // The side's Raft group is that of its newest leader, or else of a listed manager, or else of any.
  const representative =
    running.filter(({ isLeader }) => isLeader).sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0] ??
    running.find(({ name }) => isListed(name)) ??
    running[0];
  const members = representative?.raft?.members ?? quorum.members.map(({ machine }) => machine);
  const leader = representative?.isLeader ? representative.name : quorum.leader;
  const total = members.length;
  const needed = majorityOf(total);
  const present = running.filter(({ name }) => members.includes(name));
  if (present.length === 0) return noManager;
  // Raft is not relayed, so a manager counts only those that it reaches itself.
  const reachableFrom = (manager: MachineView): number =>
    present.filter(
      (peer) => peer === manager || (areLinked(manager.name, peer.name) && !raftBlockOf(manager, peer, links)),
    ).length;
  const leading = present.find(({ name }) => name === leader);
  const keepsLeader = leading !== undefined && reachableFrom(leading) >= needed;
  const here = keepsLeader ? reachableFrom(leading) : Math.max(...present.map(reachableFrom));
  const briefly = [
    here < needed ? t`${here} of ${total}: no quorum` : t`${here} of ${total}: quorum`,
    `${here}/${total}`,
  ];
  if (here < needed) return { verdict: t`${here} of ${total} managers: no quorum`, briefly, hasQuorum: false };
  if (!keepsLeader) return { verdict: t`${here} of ${total} managers: elects a new leader`, briefly, hasQuorum: true };
  const verdict = plural(total, {
    one: `the only manager: led by ${leader}`,
    other: `${here} of # managers: led by ${leader}`,
  });
  return { verdict, briefly, hasQuorum: true };
}

/** Lists up to `limit` names; a longer list is cut off with a count of the rest. */
export function namesText(names: readonly string[], limit = 4): string {
  if (names.length <= limit) return names.join(', ');
  const name = names.slice(0, limit - 1).join(', ');
  const others = names.length - limit + 1;
  return t`${name} and ${others} more`;
}

/** Describes how one direction of a link differs from the default; empty if it does not. */
export function linkText({ cut, clogged, delayMs, jitterMs, loss }: LinkView): string {
  if (cut) return t`cut`;
  const parts = clogged ? [t`packets held back`] : [];
  const percent = rounded(loss * 100);
  if (delayMs >= 1) parts.push(`${rounded(delayMs)} ms`);
  if (jitterMs >= 1) parts.push(`±${rounded(jitterMs)} ms`);
  if (loss > 0) parts.push(t`${percent} % loss`);
  return parts.join(', ');
}

const rounded = (value: number): number => Number(value.toFixed(value >= 10 ? 0 : 1));
