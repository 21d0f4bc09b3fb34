/** How many of the clients' requests have succeeded and failed. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { hasNoRunningManager } from '../../../../diagnosis/facts/working-quorum.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useClientTimeout } from '../../canvas/controls/client-controls.tsx';

/** Adds up the requests of every load generator, because the picture draws them all. */
export function RequestCounters(): JSX.Element {
  const total =
    (field: 'answered' | 'clientErrors' | 'slow' | 'waiting' | 'failed') =>
    (state: ReturnType<typeof useCluster.getState>) =>
      state.snapshot?.network?.loads.reduce((sum, load) => sum + (load[field] ?? 0), 0) ?? 0;
  const answered = useCluster(total('answered'));
  const failed = useCluster(total('failed'));
  // With CPU costs, the present waiting time is shown instead.
  const slow = useCluster((state) => (state.snapshot?.taskLoads?.length ? 0 : total('slow')(state)));
  // This counts only the unusually late requests, so it would contradict the queues in the picture.
  const waiting = useCluster((state) =>
    state.snapshot?.taskLoads?.some((load) => load.waiting > 0) ? 0 : total('waiting')(state),
  );
  const timeout = useClientTimeout();
  const hasClientErrors = useCluster(total('clientErrors')) > 0;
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
      className="text-small text-t2 tabular-nums *:whitespace-nowrap"
      data-hint={t`A request fails if it has no answer after ${timeout}.`}
    >
      <span>
        {hasClientErrors ? t`${answered} replies` : t`${answered} OK`}
        {slow > 0 && <SlowCount count={slow} />},
      </span>{' '}
      {/* The line has no room for both, and the time bar counts the waiting requests too. */}
      {waiting > 0 && failed === 0 ? (
        <span className="font-bold text-t1">{t`${waiting} waiting`}</span>
      ) : (
        <span className={failed > 0 ? 'font-bold text-danger' : ''}>{t`${failed} failed`}</span>
      )}
    </p>
  );
}

const SlowCount = ({ count }: { count: number }): JSX.Element => <span className="text-t1"> ({t`${count} slow`})</span>;
