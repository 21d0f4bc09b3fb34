/** Says whether a silent node's countdown to Down is worth showing. */
import type { NodeView, Snapshot } from '../../protocol/snapshot.ts';

/** Returns true if a silent node's countdown to Down is run by a leader that cannot commit the result. */
export const isCountdownVoid = (node: NodeView | undefined, { findings = [] }: Snapshot): boolean =>
  node?.silence !== undefined &&
  findings.some(({ code }) => code === 'no-leader' || code === 'quorum-lost' || code === 'raft-held');

/** Returns true if the countdown is unlikely to expire: it is void, or the node works and seeks another manager. */
export function isCountdownIdle(node: NodeView | undefined, snapshot: Snapshot): boolean {
  if (!node?.silence) return false;
  const { findings = [] } = snapshot;
  const absent = findings.filter(({ code }) => code === 'node-silent' || code === 'node-left');
  return (
    isCountdownVoid(node, snapshot) || (absent.length > 0 && !absent.some(({ subject }) => subject.id === node.id))
  );
}
