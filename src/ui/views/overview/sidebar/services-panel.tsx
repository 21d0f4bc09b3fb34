/** The list of services, with the buttons that scale them and the Add menu. */

import { t } from '@lingui/core/macro';
import { Plus } from 'lucide-react';
import { type ComponentProps, type JSX, memo } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { additions } from '../../../actions/additions.ts';
import { perform } from '../../../actions/effects.ts';
import { useCanChange, useCanFault } from '../../../actions/quick-actions.ts';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { useIsPhone } from '../../../state/breakpoints.ts';
import { useCapability } from '../../../state/capabilities.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { useFiltered } from '../../../state/filter.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { FilterControl } from '../../canvas/controls/filter-control.tsx';
import { MAX_CARDS } from './service-groups.ts';
import { ServiceList } from './service-list.tsx';
import {
  ADD_MENU_HEIGHT,
  AROUND_LIST,
  GROUP_HEADING,
  MOST_NUMBERED,
  NUMBERED_HEIGHT,
  ROW_HEIGHT,
} from './sidebar-heights.ts';
import { VipMenu } from './vip-menu.tsx';

const noServices: readonly ServiceView[] = [];

interface Props {
  /** The height of the sidebar, if the panel is in one. */
  height?: number;
  hasAddMenu: boolean;
  /** The picture shares the window with the terminal. */
  isLow?: boolean;
  /** The title and the filter are shown. */
  hasHeader?: boolean;
}

export const ServicesPanel = memo(function ServicesPanel({
  hasAddMenu,
  isLow = false,
  hasHeader = true,
  height = 0,
}: Props): JSX.Element {
  const services = useFiltered((snapshot) => snapshot?.services ?? noServices);
  const hasFaults = useCapability('faults');
  // An operator of a real swarm looks for image tags and ports first.
  const form = !hasFaults ? 'detailed' : isLow || services.length > MAX_CARDS ? 'row' : 'card';
  const count = services.length;
  const isCompact = form !== 'card' || count > 1;
  const around = useCanFault() ? AROUND_LIST[isLow ? 'low' : 'usual'] : AROUND_LIST.withoutButtons;
  const isInStep = useHiddenParts(({ hidden }) => hidden.length > 0);
  const hidesAdd = useHiddenParts(({ hidden }) => hidden.includes('add'));
  const room =
    height -
    around +
    (hidesAdd ? ADD_MENU_HEIGHT : 0) -
    GROUP_HEADING * new Set(services.map(({ stack }) => stack)).size;
  // The images give way before the list scrolls.
  const isTight = form === 'row' && height > 0 && count * ROW_HEIGHT > room;
  const isTaught = useDrawings(({ slot }) => slot !== undefined) || isInStep;
  const isNumbered =
    !useIsPhone() &&
    form !== 'detailed' &&
    (count === 1 || (isTaught && count <= Math.min(MOST_NUMBERED, room / NUMBERED_HEIGHT[form])));
  return (
    <section
      data-layer="tasks"
      aria-label={t`Services`}
      className={`flex min-h-0 flex-1 flex-col ${isLow ? 'gap-0.5' : isCompact ? 'gap-1' : 'gap-1.5'}`}
    >
      <div hidden={!hasHeader} className="flex flex-none items-center justify-between gap-0.5">
        <h2 className="text-small font-semibold text-t2">{t`Services`}</h2>
        <VipMenu />
        <FilterControl />
      </div>
      {services.length === 0 ? (
        <NoServices />
      ) : (
        <ServiceList services={services} form={isTight ? 'line' : form} slots={isNumbered ? 'below' : 'edge'} />
      )}
      {hasAddMenu && !hidesAdd && (
        <AddMenu
          size={isCompact ? 'small' : 'medium'}
          placement="right top"
          className={isLow || form === 'row' ? 'mt-auto' : ''}
        />
      )}
    </section>
  );
});

/** The services side by side, for the bar under a talk's picture. */
export const ServicesBar = memo(function ServicesBar(): JSX.Element | null {
  const services = useFiltered((snapshot) => snapshot?.services ?? noServices);
  if (services.length === 0) return null;
  return (
    <section
      data-layer="tasks"
      // More services have to be scrolled, which a class cannot do.
      data-speaker-only={services.length > 2 || undefined}
      aria-label={t`Services`}
      className="grid max-h-12 w-1/2 flex-none *:content-center [&_ul]:grid [&_ul]:grid-cols-[repeat(auto-fit,minmax(160px,1fr))] [&_ul]:divide-y-0"
    >
      <ServiceList services={services} form="row" slots={services.length === 1 ? 'beside' : 'edge'} />
    </section>
  );
});

type AddMenuProps = Pick<ComponentProps<typeof Menu>, 'size' | 'placement' | 'className'>;

export function AddMenu(button: AddMenuProps): JSX.Element | null {
  const sections = (): MenuSection[] => [
    { items: additions().map(({ effect, ...item }) => ({ ...item, onAction: () => void perform(effect) })) },
  ];
  return useCanChange() ? <Menu {...button} icon={Plus} data-control="add" sections={sections}>{t`Add`}</Menu> : null;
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
  return <p className="rounded-card border border-dashed border-line2 px-3 py-2 text-small text-t2">{reason}</p>;
}
