/** Describes a service's reconciliation loop: desired state, actual state, their difference and the last action. */

import { t } from '@lingui/core/macro';
import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import type { TraceEvent } from '../../../../protocol/events.ts';
import type { ServiceView, Snapshot } from '../../../../protocol/snapshot.ts';

export type ReconcileLoop = { name: string; text: string; state?: 'busy' }[];

/** Without a name, it follows the newest service. A job is left out, because its tasks are meant to end. */
export function reconcileLoopOf(snapshot: Snapshot, events: readonly TraceEvent[], name: string): ReconcileLoop | null {
  const service = snapshot.services.findLast((one) => !one.mode.endsWith('job') && (!name || one.name === name));
  if (!service) return null;
  // The loop is the orchestrator's, which compares what the managers believe.
  const { believed } = countsOf(snapshot, service);
  const gap = Math.abs(service.desired - believed);
  const difference = believed < service.desired ? t`${gap} too few` : t`${gap} too many`;
  return [
    { name: t`Desired state`, text: `${service.desired} × ${service.name}` },
    { name: t`Actual state`, text: `${believed} × ${service.name}` },
    { name: t`Compare`, ...(gap > 0 ? { text: difference, state: 'busy' } : { text: t`no difference` }) },
    { name: t`Last action`, text: lastAction(service, events) },
  ];
}

function lastAction({ id, name }: ServiceView, events: readonly TraceEvent[]): string {
  const actions = events.flatMap(({ kind, data, objects }) => {
    const isAction = kind === 'task.created' || (kind === 'task.desired' && data.to === 'remove');
    if (!isAction || !objects.includes(`service:${id}`)) return [];
    const label = data.slot ? `${name}.${data.slot}` : name;
    return kind === 'task.created' ? t`created ${label}` : t`removed ${label}`;
  });
  const last = actions.at(-1) ?? '';
  const count = actions.filter((action) => action === last).length;
  return count > 1 ? `${count}× ${last}` : last;
}
