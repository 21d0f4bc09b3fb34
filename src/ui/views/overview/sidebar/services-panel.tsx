/** The list of services, with the buttons that scale them and add services and nodes. */

import { t } from '@lingui/core/macro';
import { Plus } from 'lucide-react';
import { type ComponentProps, type JSX, memo, Suspense } from 'react';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { addNode, useCanChange, useCanFault } from '../../../actions/quick-actions.ts';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { Menu, type MenuSection } from '../../../components/menu.tsx';
import { Popover } from '../../../components/popover.tsx';
import { useCapability } from '../../../state/capabilities.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useFiltered } from '../../../state/filter.ts';
import { FilterControl } from '../../canvas/controls/filter-control.tsx';
import { ServiceRow } from './service-row.tsx';

const WatchedServices = lazyWithRetry(() => import('./watched-services.tsx'));
const AddServiceForm = lazyWithRetry(() => import('./add-service-form.tsx'));

/** More services than this are shown as one-line rows instead of cards. */
const MAX_CARDS = 2;

const noServices: readonly ServiceView[] = [];

export const ServicesPanel = memo(function ServicesPanel({ hasAddButtons }: { hasAddButtons: boolean }): JSX.Element {
  const services = useFiltered((snapshot) => snapshot?.services ?? noServices);
  const hasFaults = useCapability('faults');
  const isCompact = !hasFaults || services.length > MAX_CARDS;
  return (
    <section
      data-layer="tasks"
      aria-label={t`Services`}
      className={`flex min-h-0 flex-1 flex-col ${isCompact ? 'gap-1' : 'gap-1.5'}`}
    >
      <div className="flex flex-none items-center justify-between gap-2">
        <h2 className="text-small font-semibold text-t2">{t`Services`}</h2>
        <FilterControl />
      </div>
      {services.length === 0 ? (
        <NoServices />
      ) : (
        <ul
          className={`flex min-h-0 flex-col overflow-y-auto [scrollbar-width:thin] ${
            isCompact ? 'divide-y divide-line rounded-card border border-node-edge bg-node' : 'gap-1.5'
          }`}
        >
          {hasFaults ? (
            services
              .toSorted((a, b) => a.hueIndex - b.hueIndex)
              .map((service) => <ServiceRow key={service.id} service={service} isCompact={isCompact} />)
          ) : (
            <Suspense fallback={null}>
              <WatchedServices services={services} />
            </Suspense>
          )}
        </ul>
      )}
      {hasAddButtons && (
        <div className="flex flex-none flex-col gap-[inherit]">
          <AddButtons
            icon={Plus}
            size={isCompact ? 'small' : 'medium'}
            placement="right top"
            className="min-w-0 grow"
          />
        </div>
      )}
    </section>
  );
});

type AddButtonProps = Pick<ComponentProps<typeof Menu>, 'icon' | 'size' | 'placement' | 'className'>;

export function AddButtons(button: AddButtonProps): JSX.Element {
  const canChange = useCanChange();
  const canAddNode = useCanFault();
  return (
    <>
      {canChange && (
        <Popover
          {...button}
          data-control="add"
          title={t`Add service`}
          content={(close) => <AddServiceForm onDone={close} />}
        >
          {t`Add service`}
        </Popover>
      )}
      {canAddNode && (
        <Menu {...button} data-control="add" chevron={false} sections={nodeRoles}>
          {t`Add node`}
        </Menu>
      )}
    </>
  );
}

function nodeRoles(): MenuSection[] {
  return [
    {
      items: [
        { label: t`Worker`, description: t`Runs tasks`, onAction: () => addNode('worker') },
        { label: t`Manager`, description: t`Runs tasks and votes in Raft`, onAction: () => addNode('manager') },
      ],
    },
  ];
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
