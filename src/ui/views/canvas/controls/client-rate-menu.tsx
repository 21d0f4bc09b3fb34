/** Chooses how many requests the clients send to the published ports. A watched swarm has no clients. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { ambientLoad, setClientRate, useCanFault } from '../../../actions/quick-actions.ts';
import { Menu } from '../../../components/menu.tsx';
import { useCluster } from '../../../state/cluster-store.ts';

const RATES = [0, 1, 2, 5, 20, 100];

const rateText = (perSecond: number): string => (perSecond === 0 ? t`Off` : t`${perSecond} req/s`);

export function ClientRateMenu(): JSX.Element | null {
  const isSimulated = useCanFault();
  const rate = useCluster(({ snapshot }) => {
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
    <Menu
      data-control="clients"
      variant="quiet"
      size="small"
      aria-label={t`Request rate: ${current}`}
      placement="top end"
      sections={[{ title: t`Requests to published ports`, selection: 'single', items }]}
    >
      {current}
    </Menu>
  );
}
