/** How many of the clients' requests have succeeded and failed. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { hasNoRunningManager } from '../../../../diagnosis/facts/working-quorum.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useRequestCount, useRequestPeriod } from '../../../state/request-count.ts';
import { LONG_QUEUE, totalOf } from '../../../state/task-loads.ts';
import { useClientTimeout } from '../../canvas/controls/client-controls.tsx';

export function RequestCounters(): JSX.Element {
  const [answered, failed, period] = [useRequestCount('answered'), useRequestCount('failed'), useRequestPeriod()];
  const overdue = useRequestCount('waiting');
  // While the picture has figures at its queues, this is their sum.
  const queued = useCluster(({ snapshot }) =>
    snapshot?.taskLoads?.some((load) => load.waiting >= LONG_QUEUE) ? totalOf(snapshot.taskLoads, 'waiting') : 0,
  );
  const waiting = queued || overdue;
  const timeout = useClientTimeout();
  const hasClientErrors = useRequestCount('clientErrors') > 0;
  const hasPorts = useCluster(({ snapshot }) => snapshot?.services.some(({ ports }) => ports.length > 0) ?? false);
  const isUnlisted = useCluster(({ snapshot }) => snapshot !== null && hasNoRunningManager(snapshot));
  const hasNoTarget = useCluster(
    ({ snapshot }) =>
      snapshot?.network?.loads.some(({ ambient, running, targets }) => ambient && running && targets.length === 0) ??
      false,
  );
  const isSending = useCluster(({ snapshot }) => snapshot?.network?.loads.some(({ running }) => running) ?? false);
  if (!hasPorts && !isUnlisted && answered + failed === 0)
    return <p className="text-small text-t2">{t`No service has a port`}</p>;
  if (hasPorts && hasNoTarget) return <p className="text-small text-t2">{t`Nothing to call`}</p>;
  // Typed requests are not counted here, so zeros would contradict them.
  if (answered + failed + waiting === 0 && !isSending)
    return <p className="text-small text-t2">{t`No steady traffic`}</p>;
  return (
    <p
      className="grid text-small text-t2 tabular-nums *:truncate"
      data-hint={t`A request fails if it has no answer after ${timeout}.`}
    >
      <span>
        {hasClientErrors ? t`${answered} replies` : t`${answered} OK`},{' '}
        <span className={failed > 0 ? 'font-bold text-danger' : ''}>{t`${failed} failed`}</span>
      </span>{' '}
      <span className="text-caption leading-[14px]">
        {period}
        {waiting > 0 && <b className="text-t1"> · {t`${waiting} waiting`}</b>}
      </span>
    </p>
  );
}
