/**
 * N6 at all times: who is gone is noticed. A node whose daemon has ended is not believed to be there for ever: others probe it in turn, and
 * give it up when nobody has spoken for it.
 * Source: "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol".
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
/** A round of probes, and the longest suspicion. */
const TO_NOTICE = 60 * SECOND;
const LOOK = 2 * SECOND;

export class GossipChecker {
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private nextLook: Micros = 0;
  /** Since when somebody believes in somebody who is gone. */
  private since = new Map<string, Micros>();

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
  }

  /** To be called after every event. */
  observe(): void {
    const { now, machines, kernel } = this.cluster;
    if (now < this.nextLook) return;
    this.nextLook = now + LOOK;
    const names = new Set(machines.map(({ network }) => network.state.db.membership.name));
    const seen = new Map<string, Micros>();
    for (const { name, network } of machines) {
      const { membership } = network.state.db;
      if (membership.name === '' || kernel.isFrozen(name) || !this.history.hasTrueClocks) continue;
      for (const member of membership.members.values()) {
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
