/** Picks from the assessment what an experiment waits for. Two conditions with the same JSON are the same. */
import { assess } from '../../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Run } from '../../../protocol/what-if.ts';

export interface Condition {
  leader: string | null;
  hasQuorum: boolean;
  /** The services that lack tasks, and those whose update or rollback is under way. */
  short: NonNullable<Run['short']>[];
  updating: string[];
  /** The nodes that the managers cannot hear from. */
  absent: string[];
  /** The nodes about which the managers are wrong: those that have failed or come back without their knowledge. */
  misjudged: string[];
}

/** The `ignored` services may lack tasks. */
export function conditionOf(snapshot: Snapshot, ignored: readonly string[] = []): Condition {
  const { quorum, nodes, services } = assess(snapshot);
  const members = snapshot.machines.filter(({ role }) => role !== null).map(({ name }) => name);
  const absent = members.filter((name) => nodes.get(name)?.outage);
  const misjudged = members.filter((name) => {
    const believed = nodes.get(name)?.believed;
    return believed && believed !== (absent.includes(name) ? 'down' : 'ready');
  });
  const unnoticed = misjudged.filter((name) => absent.includes(name));
  const judged = snapshot.services.filter(({ name }) => !ignored.includes(name));
  const short = judged.flatMap(({ id, name, completed }) => {
    const { desired, confirmed, finished, hosts } = services.get(id)!;
    // A task that runs on a node that is cut off is about to be given up.
    const cutOff = unnoticed.reduce((sum, host) => sum + (hosts.get(host) ?? 0), 0);
    const running = completed ?? Math.max(0, confirmed - cutOff);
    return running + finished < desired ? { service: name, running, desired } : [];
  });
  const updating = judged
    .filter(({ updateStatus }) => updateStatus?.state === 'updating' || updateStatus?.state === 'rollback_started')
    .map(({ name }) => name);
  return { leader: quorum.leader, hasQuorum: quorum.hasQuorum, short, updating, absent, misjudged };
}
