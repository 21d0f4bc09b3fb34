/** Summarises the links that are cut or degraded: as partitions where they split the cluster, otherwise one by one. */
import { t } from '@lingui/core/macro';
import type { LinkView, Snapshot } from '../../../../protocol/snapshot.ts';
import { linkText, type Partition, partitionsOf } from './partitions.ts';

export interface Cuts {
  /** More than one means a partitioned cluster. Disconnected nodes are left out; their own status says so. */
  partitions: readonly Partition[];
  /** The letter of each node's partition, by host name. Empty unless there are several. */
  letters: ReadonlyMap<string, string>;
  /** The affected links that the partitions do not account for. */
  faultyLinks: readonly FaultyLink[];
}

export interface FaultyLink {
  /** Also shown on the link's two nodes. */
  number: number;
  from: string;
  to: string;
  /** The other direction is in the same state. */
  isSymmetric: boolean;
  text: string;
}

/** The map has room for this many partitions side by side. The nodes of more are tagged instead. */
export const MAX_SIDES = 4;

const none: Cuts = { partitions: [], letters: new Map(), faultyLinks: [] };
const cache = new WeakMap<readonly LinkView[], { key: string; cuts: Cuts }>();

/** Returns the same object until a link, a node's power, a manager or the quorum changes. */
export function cutsOf(snapshot: Snapshot | null): Cuts {
  if (!snapshot?.links?.length) return none;
  const { links, machines, quorum } = snapshot;
  // The cache key sums up everything besides the links that the partitions and their verdicts depend on.
  const states = machines.map(({ power, cable, daemon, raft, isLeader, troubles, closedPorts, filteredPorts }) =>
    [
      power,
      cable,
      daemon,
      isLeader,
      troubles?.paused,
      raft?.members.length,
      raft && JSON.stringify([closedPorts, filteredPorts]),
    ].join(),
  );
  const key = `${states.join(' ')} ${quorum?.leader} ${quorum?.members.length}`;
  const cached = cache.get(links);
  if (cached?.key === key) return cached.cuts;
  const partitions = partitionsOf({ machines: machines.filter(({ cable }) => cable), links, quorum });
  const letters = new Map(
    partitions.flatMap(({ letter, machines: names }) => names.map((name) => [name, letter] as const)),
  );
  const isBetweenPartitions = ({ from, to, cut }: LinkView) => cut && letters.get(from) !== letters.get(to);
  const cuts: Cuts = {
    partitions,
    letters: partitions.length > 1 ? letters : new Map(),
    faultyLinks: mergeDirections(links.filter((link) => !isBetweenPartitions(link))),
  };
  cache.set(links, { key, cuts });
  return cuts;
}

/** Merges the two directions of a link if they are in the same state. */
function mergeDirections(links: readonly LinkView[]): FaultyLink[] {
  const texts = new Map(links.map((link) => [`${link.from} ${link.to}`, linkText(link)]));
  const isSymmetric = ({ from, to }: LinkView): boolean => texts.get(`${from} ${to}`) === texts.get(`${to} ${from}`);
  return links
    .filter((link) => link.from < link.to || !isSymmetric(link))
    .map((link, index) => ({
      number: index + 1,
      from: link.from,
      to: link.to,
      isSymmetric: isSymmetric(link),
      text: linkText(link) || t`degraded`,
    }));
}
