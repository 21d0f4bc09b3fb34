/**
 * N6 at all times: gossip detects failures. Peers probe each other in turn and declare a node whose daemon has stopped
 * dead once nobody refutes the suspicion.
 * Source: "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol".
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
/** One round of probes plus the longest suspicion timeout. */
const TO_NOTICE = 60 * SECOND;
const CHECK_INTERVAL = 2 * SECOND;

export class GossipChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private nextCheck: Micros = 0;
  /** When each node was first seen to consider a stopped peer alive. */
  private since = new Map<string, Micros>();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Call after every event. */
  observe(): void {
    const { now, machines, kernel } = this.cluster;
    if (now < this.nextCheck) return;
    this.nextCheck = now + CHECK_INTERVAL;
    const names = new Set(machines.map(({ network }) => network.state.db.membership.name));
    const seen = new Map<string, Micros>();
    for (const { name, network } of machines) {
      const { membership } = network.state.db;
      if (membership.name === '' || kernel.isFrozen(name) || !this.history.hasCorrectClocks) continue;
      for (const member of network.db.members()) {
        if ((member.state !== 'alive' && member.state !== 'suspect') || names.has(member.name)) continue;
        const key = `${name} ${membership.name} ${member.name}`;
        const since = this.since.get(key) ?? now;
        seen.set(key, since);
        if (now - since > TO_NOTICE)
          throw new Violation(
            'N6 who is gone is noticed',
            `${name} holds ${member.machine} for ${member.state}, whose daemon ended ${(now - since) / SECOND} s ago`,
          );
      }
    }
    this.since = seen;
  }
}
