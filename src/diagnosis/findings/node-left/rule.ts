/**
 * A host has left the swarm or lost its identity, and its node is still listed. A manager's node still counts for the
 * quorum.
 */
import { hasDeparted, hasRejoinedAsNewNode, isFromRefusedJoin } from '../../facts/situation/absent-nodes.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const nodeLeft: Rule<'node-left'> = (situation) =>
  situation.absent.flatMap((lost) => {
    const { id, name, role, node, machine, outage, since } = lost;
    if (!hasDeparted(outage)) return [];
    const isDown = node?.state === 'down';
    const hasRejoined = hasRejoinedAsNewNode(lost, situation);
    // Another entry with the same host name.
    const twin = situation.snapshot.nodes.find((other) => other.machine === name && other.id !== id);
    const isProblem = role === 'manager' || (outage === 'state-lost' && !hasRejoined);
    const harmlessSeverity = isDown ? 'note' : 'progress';
    const hasManager = situation.snapshot.machines.some(
      (one) => (one !== machine || hasRejoined) && (one.role === 'manager' || one.swarm === 'locked'),
    );
    return {
      severity: isProblem ? 'problem' : harmlessSeverity,
      subject: nodeSubject(id, name),
      since,
      causes: [since],
      figures: {
        role,
        outage,
        isDown,
        hasRejoined,
        ...(isFromRefusedJoin(lost, situation.history) && { isRefused: true }),
        ...(role === 'manager' && (node?.becomes ?? node?.role) === 'worker' && { isBeingDemoted: true }),
        ...(!hasManager && { hasNoManager: true }),
        ...(twin && { twin: (hasRejoined && machine?.nodeId) || twin.id }),
        ...(machine?.power === false && { isOff: true }),
      },
    };
  });
