/** A host's disk has no space left. This rule detects that, and words.ts has the text for the user. */
import { hasFailedOnDisk } from '../../facts/history/node-history.ts';
import { faultRule } from '../rule.ts';

export const diskFull = faultRule<'disk-full'>(({ name, role, troubles }, { history }) => {
  const record = history.machine(name);
  const isManager = role === 'manager';
  const hasStoppedManager = isManager && hasFailedOnDisk(record);
  return troubles?.diskFull ? [{ fault: 'disk-full', figures: { isManager, hasStoppedManager } }] : [];
});
