/** A host's disk has no space left. */
import { hasFailedOnDisk } from '../../facts/history/node-history.ts';
import { faultRule } from '../rule.ts';

export const diskFull = faultRule<'disk-full'>(({ name, role, troubles }, { history }) => {
  const record = history.nodes.machines.get(name);
  const isManager = role === 'manager';
  const hasStoppedManager = isManager && hasFailedOnDisk(record);
  return troubles?.diskFull ? [{ fault: 'disk-full', figures: { isManager, hasStoppedManager } }] : [];
});
