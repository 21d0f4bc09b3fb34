/** The clients outside the swarm: how many requests they send, and how many of those succeeded. */
import { t } from '@lingui/core/macro';
import { type JSX, memo } from 'react';
import { ambientLoad, setClientRate, useCanFault } from '../../../actions/quick-actions.ts';
import { Menu } from '../../../components/menu.tsx';
import { useWorld } from '../../../state/world.ts';

const RATES = [0, 1, 2, 5, 20, 100];

const rateText = (perSecond: number): string => (perSecond === 0 ? t`Off` : t`${perSecond} req/s`);

export const ClientsBox = memo(function ClientsBox(): JSX.Element | null {
  const isSimulated = useCanFault();
  const rate = useWorld(({ snapshot }) => {
    const load = ambientLoad(snapshot);
    return load?.running ? load.perSecond : 0;
  });
  if (!isSimulated) return null;
  const items = RATES.map((perSecond) => ({
    label: rateText(perSecond),
    checked: perSecond === rate,
    onAction: () => void setClientRate(perSecond),
  }));
  const current = rateText(rate);
  return (
    <section
      aria-label={t`Clients`}
      className="flex-none rounded-card border border-node-edge bg-node py-0.5 pr-1 pb-1 pl-2.5"
    >
      <div className="flex items-center justify-between gap-1">
        <h2 className="text-lens font-bold">{t`Clients`}</h2>
        <Menu
          variant="quiet"
          size="small"
          aria-label={t`Request rate: ${current}`}
          placement="top end"
          sections={[{ title: t`Requests to published ports`, selection: 'single', items }]}
        >
          {current}
        </Menu>
      </div>
      <Counters />
    </section>
  );
});

/** Adds up the requests of every load generator, because the picture draws them all. */
function Counters(): JSX.Element {
  const total = (field: 'answered' | 'failed') => (state: ReturnType<typeof useWorld.getState>) =>
    state.snapshot?.network?.loads.reduce((sum, load) => sum + load[field], 0) ?? 0;
  const answered = useWorld(total('answered'));
  const failed = useWorld(total('failed'));
  const hasPorts = useWorld(({ snapshot }) => snapshot?.services.some(({ ports }) => ports.length > 0) ?? false);
  if (!hasPorts && answered + failed === 0) return <p className="text-small text-t2">{t`No published ports`}</p>;
  return (
    <p className="text-small whitespace-nowrap text-t2 tabular-nums">
      {t`${answered} OK`}, <span className={failed > 0 ? 'font-bold text-danger' : ''}>{t`${failed} failed`}</span>
    </p>
  );
}
