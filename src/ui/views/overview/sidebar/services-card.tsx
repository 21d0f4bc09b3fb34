/** The card of services, with the buttons that scale them and the Add menu. */

import { t } from '@lingui/core/macro';
import { Plus } from 'lucide-react';
import { type ComponentProps, type JSX, memo } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { addMenuItems } from '../../../actions/add-menu-items.ts';
import { runEffect } from '../../../actions/effects.ts';
import { useCanChange, useCanFault } from '../../../actions/quick-actions.ts';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { card } from '../../../components/surfaces.ts';
import { useHasLesson } from '../../../state/activity/activity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { useFilter, useFiltered } from '../../../state/filter.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { FilterControl } from '../../shared/controls/filter-control.tsx';
import { BeliefTag } from './belief-tag.tsx';
import { ServiceList } from './service-list.tsx';
import { FEW_SERVICES, type RowDetails } from './sidebar-plan.ts';
import { VipMenu } from './vip-menu.tsx';

const noServices: readonly ServiceView[] = [];

/** The Add button shows both its icon and its label only up to this many characters. The German label is longer. */
const MAX_LENGTH_WITH_ICON = 6;

interface Props {
  details: RowDetails;
  hasAddMenu: boolean;
  hasBelief: boolean;
  /** The title and the filter are shown. */
  hasHeader?: boolean;
}

export function ServicesCard({ details, hasAddMenu, hasBelief, hasHeader = true }: Props): JSX.Element {
  const services = useFiltered((snapshot) => snapshot?.services ?? noServices);
  // An active filter shows its text, and needs the title's room.
  const isFiltered = useFilter(({ text }) => text.trim() !== '');
  return (
    <section
      data-layer="tasks"
      aria-label={t`Services`}
      className={`flex min-h-0 flex-col ${hasHeader ? 'py-1.5' : 'py-1'} ${card}`}
    >
      <div hidden={!hasHeader} className="mb-0.5 flex flex-none flex-wrap items-center justify-end pr-1 pl-2.5">
        <h2 className={isFiltered ? 'sr-only' : 'mr-auto text-small font-semibold text-t2'}>{t`Services`}</h2>
        <FilterControl hasLabel={false} />
        {!isFiltered && <VipMenu />}
        {hasAddMenu && <AddMenu keeps="label" variant="quiet" placement="right top" className="px-1.5! text-accent!" />}
      </div>
      {services.length === 0 ? <NoServices /> : <ServiceList services={services} details={details} />}
      {hasBelief && <BeliefTag />}
    </section>
  );
}

/** The card for a narrow window, where it is below the diagram. It stays compact during a lesson. */
export const ServicesBelow = memo(function ServicesBelow({ hasHeader }: { hasHeader: boolean }): JSX.Element {
  const hasLesson = useHasLesson();
  const isFew = useCluster(({ snapshot }) => (snapshot?.services.length ?? 0) <= FEW_SERVICES) && !hasLesson;
  const isRealSwarm = !useCanFault();
  const asksForSlots = useDrawings(({ slot }) => slot !== undefined);
  const details: RowDetails = {
    slots: isFew || isRealSwarm || asksForSlots ? 'thin' : 'none',
    hasImage: isFew || isRealSwarm,
    isTight: false,
  };
  return <ServicesCard details={details} hasAddMenu={false} hasBelief={!hasLesson} hasHeader={hasHeader} />;
});

interface AddMenuProps extends Pick<ComponentProps<typeof Menu>, 'variant' | 'placement' | 'className'> {
  /** If the label is too long to have an icon beside it, only this one of the two is shown. */
  keeps: 'label' | 'icon';
}

export function AddMenu({ keeps, ...button }: AddMenuProps): JSX.Element | null {
  const sections = (): MenuSection[] => [
    { items: addMenuItems().map(({ effect, ...item }) => ({ ...item, onAction: () => void runEffect(effect) })) },
  ];
  const label = t`Add`;
  const hasBoth = label.length <= MAX_LENGTH_WITH_ICON;
  const hidesAdd = useHiddenParts(({ hidden }) => hidden.includes('add'));
  if (!useCanChange() || hidesAdd) return null;
  return (
    <Menu
      {...button}
      size="small"
      aria-label={label}
      icon={hasBoth || keeps === 'icon' ? Plus : undefined}
      chevron={false}
      data-control="add"
      sections={sections}
    >
      {hasBoth || keeps === 'label' ? label : undefined}
    </Menu>
  );
}

function NoServices(): JSX.Element {
  const reason = useCluster(({ snapshot, withheld }) => {
    if (snapshot?.services.length) return t`No service matches the filter.`;
    if (snapshot?.stale?.lastGoodAt === null) return t`The swarm has not been read yet.`;
    if (withheld) return t`No tasks are running.`;
    if (snapshot?.quorum) return t`No services yet.`;
    const hasSwarm = snapshot?.machines.some(({ role }) => role !== null);
    return hasSwarm
      ? t`No manager is running, so the services cannot be listed.`
      : t`Services need a swarm, and there is none yet.`;
  });
  return <p className="px-2.5 pb-1 text-small text-t3">{reason}</p>;
}
