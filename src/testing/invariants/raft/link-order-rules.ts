/** R11: the Raft messages of a link arrive once and in order, unless a fault reorders them, whatever the user delivers. */
import type { Cluster } from '../../../engine/cluster.ts';
import { raftMessageType } from '../../../protocol/raft-messages.ts';
import { Violation } from '../violation.ts';

export function watchLinkOrder({ hardware }: Cluster): void {
  const { onSent, onMessage } = hardware;
  const mayBeLate = new WeakSet<object>();
  /** The id of the last message, by link. */
  const latest = new Map<string, number>();
  hardware.onSent = (envelope) => {
    const { kind, from, to } = envelope;
    if (raftMessageType(kind) && hardware.link(from, to).reordering > 0) mayBeLate.add(envelope);
    onSent(envelope);
  };
  hardware.onMessage = (envelope) => {
    const { id, kind, from, to } = envelope;
    if (raftMessageType(kind) && !mayBeLate.has(envelope)) {
      const link = `from ${from} to ${to}`;
      const before = latest.get(link) ?? 0;
      if (id <= before) throw new Violation('R11 links keep their order', `${kind} ${id} ${link} follows ${before}`);
      latest.set(link, id);
    }
    onMessage(envelope);
  };
}
