/** Formats a service's task count as the managers have it: running of desired, or for a job, completed of total. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../protocol/snapshot.ts';

type Counted = Pick<ServiceView, 'running' | 'desired' | 'completed'>;

/** Returns `4/6`. */
export const countText = ({ running, completed, desired }: Counted): string => `${completed ?? running}/${desired}`;

/** Returns `4 of 6 running` or `3 of 4 completed, 1 running`. */
export function countWords({ running, desired, completed }: Counted): string {
  if (completed === undefined) return t`${running} of ${desired} running`;
  return running > 0
    ? t`${completed} of ${desired} completed, ${running} running`
    : t`${completed} of ${desired} completed`;
}
