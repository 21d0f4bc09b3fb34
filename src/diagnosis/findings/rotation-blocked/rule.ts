/**
 * A root certificate rotation waits for a node that is Down. This rule detects that, and words.ts has the text for the
 * user. It ends only when every node has renewed its own certificate.
 */
import { latest } from '../../facts/history/event-ref.ts';
import { nodeSubject, type Rule } from '../rule.ts';

export const rotationBlocked: Rule<'rotation-blocked'> = ({ snapshot, history }, found) => {
  return (snapshot.cluster?.rootRotation?.down ?? []).flatMap((id) => {
    const absence = found.get(id, 'node-down', 'node-left');
    if (!absence) return [];
    return {
      severity: 'note',
      subject: nodeSubject(id, absence.subject.name),
      since: latest([history.rotation, absence.since]),
      causes: [absence],
      figures: { hasLeft: absence.code === 'node-left' },
    };
  });
};
