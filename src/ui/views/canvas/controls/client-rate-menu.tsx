/** Chooses how many requests the clients send to the published ports. A watched swarm has no clients. */
import { t } from '@lingui/core/macro';
import { type JSX, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { duration } from '../../../../diagnosis/words/wording.ts';
import { CLIENT_TIMEOUT_MS } from '../../../../protocol/network-call.ts';
import type { LoadView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { setClientRate, switchVisitors, useCanFault } from '../../../actions/quick-actions.ts';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { stopLoad } from '../../../state/client-requests.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useVisitorSwitch } from '../visitors/use-visitors.ts';

const RATES = [0, 1, 2, 5, 20, 100];

const rateText = (perSecond: number): string => (perSecond === 0 ? t`Off` : t`${perSecond} req/s`);

/** The picture draws every load generator, including those of the browser and of a repeated experiment. */
const runningLoads = (snapshot: Snapshot | null): LoadView[] =>
  snapshot?.network?.loads.filter(({ running }) => running) ?? [];

async function chooseRate(perSecond: number): Promise<void> {
  for (const { id, ambient } of runningLoads(useCluster.getState().snapshot)) if (!ambient) await stopLoad(id);
  await setClientRate(perSecond);
}

/** Returns the timeouts in use, as text. Saved sessions and experiments bring their own. */
export function useClientTimeout(): string {
  const seconds = useCluster(useShallow(({ snapshot }) => runningLoads(snapshot).map(({ timeout }) => timeout / 1e6)));
  return useMemo(() => [...new Set(seconds)].map(duration).join(', ') || duration(CLIENT_TIMEOUT_MS / 1000), [seconds]);
}

export const visitorsHint = (): string => t`They use the application, and notice what breaks.`;

export function ClientRateMenu(): JSX.Element | null {
  const isSimulated = useCanFault();
  const rate = useCluster(({ snapshot }) => runningLoads(snapshot).reduce((sum, load) => sum + load.perSecond, 0));
  const timeout = useClientTimeout();
  const visitors = useVisitorSwitch();
  if (!isSimulated) return null;
  const items = RATES.map((perSecond) => ({
    label: rateText(perSecond),
    checked: perSecond === rate,
    onAction: () => void chooseRate(perSecond),
  }));
  const sections: MenuSection[] = [
    { title: t`Requests to published ports (timeout: ${timeout})`, selection: 'single', items },
  ];
  if (visitors) {
    const checked = visitors === 'on' && rate > 0;
    const onAction = (): void => void switchVisitors(!checked);
    sections.push({
      selection: 'multiple',
      items: [{ label: t`Visitors`, description: visitorsHint(), checked, onAction }],
    });
  }
  const current = rateText(rate);
  return (
    <Menu
      data-control="clients"
      variant="quiet"
      size="small"
      aria-label={t`Request rate: ${current}`}
      placement="top end"
      sections={sections}
    >
      {current}
    </Menu>
  );
}
