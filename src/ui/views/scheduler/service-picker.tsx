/** Chooses the service that the Scheduler view shows. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { Menu } from '../../components/menu.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { serviceStatusIn } from '../../state/service-status.ts';
import { ServiceIcon } from '../parts/task-icon.tsx';
import { useShortNames } from '../shared/task-names.ts';

interface Props {
  services: readonly ServiceView[];
  shown: ServiceView | undefined;
  onChoose(id: string): void;
}

export function ServicePicker({ services, shown, onChoose }: Props): JSX.Element {
  const items = services.map((service) => ({
    label: service.name,
    checked: service === shown,
    onAction: () => onChoose(service.id),
  }));
  return (
    <span data-ref={shown && `service:${shown.id}`} className="flex max-w-full">
      <Menu
        data-fact={shown ? true : undefined}
        variant="quiet"
        size="small"
        className="max-w-full"
        sections={[{ title: t`Services`, selection: 'single', items }]}
      >
        {shown ? <ServiceLabel service={shown} /> : t`Service`}
      </Menu>
    </span>
  );
}

function ServiceLabel({ service }: { service: ServiceView }): JSX.Element {
  const shorten = useShortNames();
  const figure = useCluster(({ snapshot }) => snapshot && serviceStatusIn(snapshot, service).figure);
  return (
    <>
      <ServiceIcon hueIndex={service.hueIndex} image={service.image} />
      <b className="text-t1 phone:whitespace-normal phone:wrap-anywhere">{shorten(service.name)}</b>{' '}
      <span className="phone:sr-only">{figure}</span>
    </>
  );
}
