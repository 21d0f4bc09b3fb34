/** Each node is drained, as for maintenance. */
import { t } from '@lingui/core/macro';
import type { Baseline } from '../baseline.ts';
import { type Plan, setAvailability } from '../plan.ts';

export function drains({ nodes }: Baseline): Plan[] {
  return nodes
    .filter(({ availability }) => availability !== 'drain')
    .map((one) => {
      const node = one.machine;
      return {
        kind: 'drain',
        subject: node,
        title: t`${node} is drained`,
        lostNodes: [node],
        act: (trial) => setAvailability(trial, one, 'drain'),
      };
    });
}
