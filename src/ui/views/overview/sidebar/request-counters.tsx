/** How many of the clients' requests have succeeded and failed, on one line. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { LONG_QUEUE } from '../../../../protocol/task-load.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useRequestCount, useStepCount } from '../../../state/request-count.ts';
import { totalOf } from '../../../state/task-loads.ts';
import { useClientTimeout } from '../../shared/controls/client-controls.tsx';

/**
 * Renders a line such as "120 OK, 3 failed so far". The last words wrap out of sight if they do not fit. With `isBrief`
 * it never shows both OK and failed: it then stands below a status of the last few seconds, which their ratio since the
 * start would seem to contradict.
 */
export function RequestCounters({ isBrief = false }: { isBrief?: boolean }): JSX.Element | null {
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
  // Show nothing rather than zeros, which would contradict requests typed in a terminal: those are not counted.
  if (answered + failed + waiting === 0 && !isSending) return null;
  // A lesson's goal may be that none fails, so a step shows its failures even at zero.
  const showsFailed = !isBrief || failed > 0 || isInStep;
  const showsAnswered = !isBrief || (!showsFailed && waiting === 0);
  const counts = [
    showsAnswered && (hasClientErrors ? t`${answered} replies` : t`${answered} OK`),
    showsFailed && t`${failed} failed`,
    waiting > 0 && t`${waiting} waiting`,
  ];
  const period = isInStep ? t`in this step` : isSending ? t`so far` : t`earlier`;
  return (
    <p
      className="h-lh w-full overflow-clip text-small text-t3"
      data-hint={t`A request fails if it has no answer after ${timeout}.`}
    >
      {counts.filter(Boolean).join(', ')} {waiting === 0 && <span className="whitespace-nowrap">{period}</span>}
    </p>
  );
}
