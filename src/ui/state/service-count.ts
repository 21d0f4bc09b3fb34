/** Formats a service's task count as the managers have it: running of desired, or for a job, completed of total. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../protocol/snapshot.ts';

type Counted = Pick<ServiceView, 'running' | 'live' | 'desired' | 'completed'>;

/** Returns `4/6`. */
export const countText = ({ running, live, completed, desired }: Counted): string =>
  `${completed ?? live ?? running}/${desired}`;

/** Returns `4 of 6 running` or `3 of 4 completed, 1 running`. */
export function countWords({ running: counted, live, desired, completed }: Counted): string {
  const running = live ?? counted;
  if (completed === undefined) return t`${running} of ${desired} running`;
  return running > 0
    ? t`${completed} of ${desired} completed, ${running} running`
    : t`${completed} of ${desired} completed`;
}
