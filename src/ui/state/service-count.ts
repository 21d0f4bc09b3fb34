/** How a service's tasks are counted wherever it is named: running of wanted, or for a job completed of all. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../protocol/snapshot.ts';

type Counted = Pick<ServiceView, 'running' | 'desired' | 'completed' | 'left' | 'unfit'>;

/** Tasks that are as they should be: running, or for a job completed. */
export const achieved = ({ running, completed }: Counted): number => completed ?? running;

/** `4/6`. */
export const countText = (service: Counted): string => `${achieved(service)}/${service.desired}`;

/** `4 of 6 running`, `3 of 4 completed, 1 running`. */
export function countWords(service: Counted): string {
  const { running, desired, completed } = service;
  if (completed === undefined) return t`${running} of ${desired} running`;
  return t`${completed} of ${desired} completed${running > 0 ? t`, ${running} running` : ''}`;
}

/** What is still to come, in a word or two; empty when all is as wanted. */
export function comingWords(service: Counted & Pick<ServiceView, 'updateStatus'>): string {
  const { running, desired, completed, left = 0, unfit = 0, updateStatus } = service;
  if (updateStatus && updateStatus.state !== 'completed') return updateStatus.state.replaceAll('_', ' ');
  if (unfit > 0) return unfit === 1 ? t`1 fits nowhere` : t`${unfit} fit nowhere`;
  if (completed !== undefined) {
    if (completed >= desired) return t`done`;
    if (running > 0) return t`${running} running`;
    return left > 0 ? t`${left} not restarted` : t`${desired - completed} coming`;
  }
  if (left > 0) return t`${left} not restarted`;
  if (running < desired) return t`${desired - running} coming`;
  return running > desired ? t`${running - desired} going` : '';
}
