/** Each node is drained, as for maintenance. */
import { t } from '@lingui/core/macro';
import type { Node } from '../../../lib/engine-api.ts';
import { changeSpec, type Plan, type Subjects } from '../plan.ts';

export function drains({ nodes }: Subjects): Plan[] {
  return nodes
    .filter(({ availability }) => availability !== 'drain')
    .map(({ id, machine: node }) => ({
      kind: 'drain',
      subject: node,
      title: t`${node} is drained`,
      act: (trial) => changeSpec<Node>(trial, `/nodes/${id}`, ({ Spec }) => ({ ...Spec, Availability: 'drain' })),
    }));
}
