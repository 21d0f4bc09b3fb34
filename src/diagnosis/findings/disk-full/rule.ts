/** A host's disk has no space left. */
import { isAfter } from '../../facts/history/event-ref.ts';
import { faultRule } from '../rule.ts';

export const diskFull = faultRule<'disk-full'>(({ name, role, troubles }, { history }) => {
  const record = history.nodes.machines.get(name);
  const isManager = role === 'manager';
  const hasStoppedManager = isManager && isAfter(record?.managerFailed, record?.faults.get('disk-full'));
  return troubles?.diskFull ? [{ fault: 'disk-full', figures: { isManager, hasStoppedManager } }] : [];
});
