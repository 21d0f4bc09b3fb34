/**
 * Works out which managers TCP keeps apart after a repair. Their links work, so they count for the quorum, but nothing
 * passes between two of them until the connections in both directions have resent their lost data.
 */
import type { Micros } from '../../protocol/events.ts';
import { exchangeRaft } from '../../protocol/reachability.ts';
import type { MachineView, Snapshot } from '../../protocol/snapshot.ts';
import type { Wait } from '../../protocol/wait.ts';

export interface Backoff {
  /** The waiting connections between the managers of the group. */
  waits: readonly Wait[];
  /** The managers that are kept from the leader, or else from the manager that will be first to reach a majority. */
  managers: readonly { name: string; until: Micros }[];
  /** When a majority will be in contact. Null if one is. */
  majorityAt: Micros | null;
}

export const NO_BACKOFF: Backoff = { waits: [], managers: [], majorityAt: null };

/** `group` are managers that the network connects, at least `needed` of them. */
export function assessBackoff(
  snapshot: Snapshot,
  group: readonly MachineView[],
  leader: MachineView | undefined,
  needed: number,
): Backoff {
  const isInGroup = (host: string | null): boolean => group.some(({ name }) => name === host);
  const waits = (snapshot.waits ?? []).filter(
    ({ reason, subject, node }) => reason === 'tcp-backoff' && isInGroup(subject.name) && isInGroup(node),
  );
  if (waits.length === 0) return NO_BACKOFF;
  const seenFrom = (origin: MachineView): Backoff => {
    const managers = group
      .map(({ name }) => ({ name, until: resumesAt(waits, origin.name, name) }))
      .filter(({ until }) => until > 0)
      .sort((a, b) => a.until - b.until);
    const lacking = needed - (group.length - managers.length);
    return { waits, managers, majorityAt: managers[lacking - 1]?.until ?? null };
  };
  const origins = leader
    ? [leader]
    : group.filter((one) => group.every((peer) => exchangeRaft(one, peer, snapshot.links)));
  const [best = NO_BACKOFF] = origins
    .map(seenFrom)
    .sort((a, b) => (a.majorityAt ?? 0) - (b.majorityAt ?? 0) || a.managers.length - b.managers.length);
  return best;
}

/** Returns when two managers can exchange messages again, or 0 if TCP does not keep them apart. */
const resumesAt = (waits: readonly Wait[], a: string, b: string): Micros =>
  Math.max(
    0,
    ...waits
      .filter(({ subject: { name }, node }) => (name === a && node === b) || (name === b && node === a))
      .map(({ until }) => until ?? 0),
  );

export const isBackedOff = ({ waits }: Backoff, a: string, b: string): boolean => resumesAt(waits, a, b) > 0;

/** Returns until when TCP keeps these hosts from a working majority, or null if it does not. */
export function heldUpUntil({ managers, majorityAt }: Backoff, hosts: readonly string[]): Micros | null {
  return majorityAt ?? managers.findLast(({ name }) => hosts.includes(name))?.until ?? null;
}
