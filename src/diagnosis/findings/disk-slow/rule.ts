/** A manager's disk writes slowly. This rule detects that, and words.ts has the text for the user. */
import { faultRule } from '../rule.ts';

/** From this time for each write, a user notices that changes wait. */
const HARMFUL_MS = 1000;

export const diskSlow = faultRule<'disk-slow'>(({ role, troubles }) => {
  const syncMs = troubles?.diskSync;
  if (!syncMs || role !== 'manager') return [];
  return [{ fault: 'disk-slow', severity: syncMs >= HARMFUL_MS ? 'problem' : 'note', figures: { syncMs } }];
});
