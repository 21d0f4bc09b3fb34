/** A task has exited or was killed, and is being replaced. The finding lasts until the replacement has settled. */
import { nameOf } from '../../../protocol/task-slot.ts';
import { exitDetails } from '../../facts/situation/slot-failures.ts';
import { exitCauses } from '../exit-causes.ts';
import { serviceRule } from '../rule.ts';

export const taskFailed = serviceRule<'task-failed'>((service, situation, found) => {
  if (found.get(service.id, 'crash-loop')) return null;
  const [first, ...others] = situation
    .failuresOf(service)
    .filter(({ failure }) => failure.kind === 'exited' || failure.kind === 'killed');
  if (!first) return null;
  const { record, failure, current } = first;
  const containers = situation.machineNamed(record.node)?.containers;
  const isStartedAgain = containers?.some(({ taskId, state }) => taskId === record.id && state === 'running');
  return {
    // Without a quorum, the replacement does not come by itself.
    severity: found.ofCluster('quorum-lost')?.severity === 'problem' ? 'problem' : 'progress',
    since: failure,
    causes: exitCauses(service, failure, situation, found),
    figures: {
      ...exitDetails(record, failure, nameOf(current), service),
      ...(others.length > 0 && { others: others.length }),
      ...(isStartedAgain && { isStartedAgain }),
    },
  };
});
