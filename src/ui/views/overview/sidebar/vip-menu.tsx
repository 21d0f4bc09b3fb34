/** Lists the services' virtual IPs. Each opens into a node's list of backends. */
import { t } from '@lingui/core/macro';
import { Split } from 'lucide-react';
import type { JSX } from 'react';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { openDrawing } from '../../../state/drawings.ts';
import { balancedRequestsOf } from '../../shared/backends/balanced-requests.ts';
import { subjectOf } from '../../shared/backends/subject.ts';

export function VipMenu(): JSX.Element | null {
  const hasVips = useCluster(({ snapshot }) => snapshot?.network && snapshot.services.some(({ networks }) => networks));
  if (!hasVips) return null;
  return (
    <Menu
      data-vips
      data-layer="network"
      variant="quiet"
      size="small"
      icon={Split}
      aria-label={t`VIPs`}
      tooltip={t`Show the backends behind a virtual IP`}
      sections={sections}
    />
  );
}

function sections(): MenuSection[] {
  const snapshot = useCluster.getState().snapshot!;
  const { balancers = [], overlays = [] } = snapshot.network ?? {};
  const names = new Map(overlays.filter(({ ingress }) => !ingress).map(({ network, name }) => [network, name]));
  const calls = balancedRequestsOf(snapshot);
  // Many nodes balance each VIP. List the first, unless the user's requests have passed another.
  const byVip = new Map<string, (typeof balancers)[number]>();
  const wasCalled = (key: string): boolean => calls.some(({ balancer }) => balancer === key);
  for (const balancer of balancers)
    if (names.has(balancer.network) && (!byVip.has(balancer.virtualIp) || wasCalled(balancer.key)))
      byVip.set(balancer.virtualIp, balancer);
  const items = [...byVip.values()]
    .sort((a, b) => a.name.localeCompare(b.name))
    .map((one) => ({
      id: one.key,
      label: one.name,
      description: `${one.virtualIp} · ${names.get(one.network)}`,
      onAction: () => openDrawing('backends', subjectOf(one)),
    }));
  return [{ items: items.length > 0 ? items : [{ label: t`No virtual IP has a backend`, disabled: true }] }];
}
