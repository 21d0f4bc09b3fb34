/** The restart policy forbids replacing a failed or lost task. This rule reports that as a finding. */
import { hasCurrentSpec } from '../../facts/history/task-record.ts';
import { exitDetails } from '../../facts/situation/slot-failures.ts';
import { exitCauses } from '../exit-causes.ts';
import { serviceRule } from '../rule.ts';
import { unrestartedSlots } from '../unrestarted-slots.ts';

export const notRestarted = serviceRule<'not-restarted'>((service, situation, found) => {
  const slots = unrestartedSlots(service, situation).filter(({ isFinished }) => !isFinished);
  const [first] = slots;
  if (!first) return null;
  const { record, task } = first;
  const { left, failure } = record;
  // One cause is named only if all slots ended alike: by the same kind of failure, or with the same lost node.
  const isAlike = slots.every((one) =>
    failure ? one.record.failure : !one.record.failure && one.record.nodeId === record.nodeId,
  );
  const isMixed = slots.some(
    ({ record: other }) => other.failure?.kind !== failure?.kind || other.failure?.exitCode !== failure?.exitCode,
  );
  const causes = failure
    ? exitCauses(service, failure, situation, found)
    : [found.absenceOf(record.nodeId), found.get(record.nodeId, 'node-drained')];
  return {
    severity: 'problem',
    since: left ?? failure,
    causes: isAlike && !isMixed ? causes : [],
    figures: {
      task,
      ...(record.node && { node: record.node }),
      count: slots.length,
      policy: left && { condition: left.condition, maxAttempts: left.maxAttempts },
      exit: failure && !isMixed ? exitDetails(record, failure, task, service) : null,
      ...(isMixed && { isMixed }),
      ...(!isMixed && failure?.kind === 'rejected' && { isRejected: true }),
      ...(!hasCurrentSpec(record, situation.historyOf(service)?.specChanged ?? null) && { isOutdated: true }),
    },
  };
});
