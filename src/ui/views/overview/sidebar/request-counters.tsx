/** How many of the clients' requests have succeeded and failed, on one line. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useCluster } from '../../../state/cluster-store.ts';
import { useRequestCount, useStepCount } from '../../../state/request-count.ts';
import { LONG_QUEUE, totalOf } from '../../../state/task-loads.ts';
import { useClientTimeout } from '../../canvas/controls/client-controls.tsx';

/** The text after the two counts wraps out of sight if it does not fit. */
export function RequestCounters(): JSX.Element | null {
  const [answered, failed] = [useRequestCount('answered'), useRequestCount('failed')];
  const isInStep = useStepCount(({ step }) => step !== null);
  const overdue = useRequestCount('waiting');
  // While the diagram shows queue lengths, this is their sum.
  const queued = useCluster(({ snapshot }) =>
    snapshot?.taskLoads?.some((load) => load.waiting >= LONG_QUEUE) ? totalOf(snapshot.taskLoads, 'waiting') : 0,
  );
  const waiting = queued || overdue;
  const timeout = useClientTimeout();
  const hasClientErrors = useRequestCount('clientErrors') > 0;
  const isSending = useCluster(
    ({ snapshot }) => snapshot?.network?.loads.some(({ running, targets }) => running && targets.length > 0) ?? false,
  );
  // Typed requests are not counted here, so zeros would contradict them.
  if (answered + failed + waiting === 0 && !isSending) return null;
  return (
    <p
      className="h-lh w-full overflow-clip text-small text-t3"
      data-hint={t`A request fails if it has no answer after ${timeout}.`}
    >
      {hasClientErrors ? t`${answered} replies` : t`${answered} OK`},{' '}
      <span className={`whitespace-nowrap ${failed > 0 ? 'font-semibold text-t1' : ''}`}>{t`${failed} failed`}</span>
      {waiting > 0 ? ', ' : ' '}
      <span className="whitespace-nowrap">
        {waiting > 0 ? t`${waiting} waiting` : isInStep ? t`in this step` : isSending ? t`so far` : t`earlier`}
      </span>
    </p>
  );
}
