/** The clients outside the swarm: how many requests they send, and how many of those succeeded. */

import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import { hasNoRunningManager } from '../../../../diagnosis/facts/working-quorum.ts';
import { useCanFault } from '../../../actions/quick-actions.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { ClientRateMenu, useClientTimeout } from '../../canvas/controls/client-rate-menu.tsx';
import { Term } from '../parts/term.tsx';

const forms = {
  box: 'flex-none pt-0.5 pb-1',
  low: 'flex-none [&_h2]:text-small [&_p]:-mt-1',
  bar: 'relative grid grow items-center *:leading-tight',
} as const;

/** `bar`: the box shares a bar under the picture, so the counts run on under the menu's label. The menu keeps the full height for a finger. */
export const ClientsBox = memo(function ClientsBox({ form }: { form: keyof typeof forms }): JSX.Element | null {
  if (!useCanFault()) return null;
  return (
    <section
      data-layer="network"
      data-clients
      aria-label={t`Clients`}
      className={`rounded-card border border-node-edge bg-node pr-1 pl-2.5 ${forms[form]}`}
    >
      <div
        className={
          form === 'bar'
            ? 'contents *:leading-tight [&>button]:absolute [&>button]:top-0 [&>button]:right-0 [&>button]:h-full [&>button]:bg-transparent! [&>button]:pb-5'
            : 'flex items-center justify-between gap-1'
        }
      >
        <h2 className="text-lens font-bold">
          <Term
            className="after:hidden"
            explanation={t`Simulated users outside the swarm. They send requests to the published ports, and count the answers.`}
          >{t`Clients`}</Term>
        </h2>
        <ClientRateMenu />
      </div>
      <Counters />
    </section>
  );
});

/** Adds up the requests of every load generator, because the picture draws them all. */
function Counters(): JSX.Element {
  const total =
    (field: 'answered' | 'clientErrors' | 'slow' | 'waiting' | 'failed') =>
    (state: ReturnType<typeof useCluster.getState>) =>
      state.snapshot?.network?.loads.reduce((sum, load) => sum + (load[field] ?? 0), 0) ?? 0;
  const answered = useCluster(total('answered'));
  const failed = useCluster(total('failed'));
  const slow = useCluster(total('slow'));
  const waiting = useCluster(total('waiting'));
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
  const hasBoth = waiting > 0 && failed > 0;
  return (
    <p
      className="text-small text-t2 tabular-nums *:whitespace-nowrap"
      data-hint={t`A request fails if it has no answer after ${timeout}.`}
    >
      <span>
        {hasClientErrors ? t`${answered} replies` : t`${answered} OK`}
        {/* There is room for three counts. */}
        {slow > 0 && !hasBoth && <SlowCount count={slow} />},
      </span>{' '}
      {waiting > 0 && <span className="font-bold text-t1">{t`${waiting} waiting`}</span>}
      {hasBoth && ', '}
      {(failed > 0 || waiting === 0) && (
        <span className={failed > 0 ? 'font-bold text-danger' : ''}>{t`${failed} failed`}</span>
      )}
    </p>
  );
}

const SlowCount = ({ count }: { count: number }): JSX.Element => <span className="text-t1"> ({t`${count} slow`})</span>;
