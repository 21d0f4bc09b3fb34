/** Renders the sidebar beside the Overview's diagram: the Services card above the Clients card. */
import { type JSX, memo } from 'react';
import { useCanFault } from '../../../actions/quick-actions.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { useLayer } from '../../../state/layers.ts';
import type { SidebarWidth } from '../../parts/columns/sidebar-width.ts';
import { useIsVisited, useVisitorSwitch } from '../../shared/visitors/use-visitors.ts';
import { ClientsCard } from './clients-card.tsx';
import { ServicesCard } from './services-card.tsx';
import { planSidebar, type SidebarPlan } from './sidebar-plan.ts';

export const Sidebar = memo(function Sidebar(props: SidebarWidth & { height: number }): JSX.Element {
  const plan = usePlan(props.height);
  const canFault = useCanFault();
  const isSpare = useHiddenParts(({ hidden, isSidebarSpare }) => isSidebarSpare && hidden.includes('add'));
  const hasServices = useCluster(({ snapshot }) => Boolean(snapshot?.services.length));
  const [showsServices, showsClients] = [useLayer('services'), useLayer('clients')];
  // An empty sidebar becomes a spacer of half its width, which centres the diagram.
  if (isSpare && !hasServices) return <div className="flex-none" style={{ width: props.width / 2 }} />;
  return (
    <div
      className="flex flex-none flex-col justify-between gap-2 pt-0.5 pb-1"
      style={{ width: props.width, paddingLeft: props.margin }}
    >
      {showsServices ? <ServicesCard details={plan} hasBelief={plan.hasSpare} hasAddMenu /> : <div />}
      {canFault && showsClients && <ClientsCard details={plan} hasCurve={plan.hasSpare || plan.hasControls} />}
    </div>
  );
});

function usePlan(height: number): SidebarPlan {
  const canFault = useCanFault();
  const hidesClients = useHiddenParts(({ hidden }) => hidden.includes('clients'));
  const isOffered = useVisitorSwitch() === 'off' && !hidesClients;
  const isVisited = useIsVisited();
  const hasPorts = useCluster(({ snapshot }) => snapshot?.services.some(({ ports }) => ports.length > 0) ?? false);
  return planSidebar(height, {
    services: useCluster(({ snapshot }) => snapshot?.services.length ?? 0),
    headings: useCluster(({ snapshot }) =>
      snapshot?.services.some(({ stack }) => stack) ? new Set(snapshot.services.map(({ stack }) => stack)).size : 0,
    ),
    clients: !canFault ? null : isVisited ? 'visiting' : isOffered ? 'offered' : 'plain',
    canControl: canFault && hasPorts && !hidesClients,
    asksForSlots: useDrawings(({ slot }) => slot !== undefined),
  });
}
