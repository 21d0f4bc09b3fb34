/** Follows the status of services, and renders again only when it changes. */
import { t } from '@lingui/core/macro';
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useDrawings } from '../../../state/drawings.ts';
import { type ServiceStatus, serviceStatusIn } from '../../../state/service-status.ts';

const none: ServiceStatus = { count: 0, figure: '', note: '', summary: '', isFailing: false };

export const useServiceStatus = (service: ServiceView): ServiceStatus =>
  useCluster(useShallow(({ snapshot }) => (snapshot ? serviceStatusIn(snapshot, service) : none)));

/** Returns "2 failed earlier" while a lesson shows slots, since a replacement looks like the task that failed. */
export function useFailuresNote({ id }: ServiceView): string {
  const isAsked = useDrawings(({ slot }) => slot !== undefined);
  const count = useCluster(({ snapshot }) =>
    isAsked ? snapshot?.tasks.filter(({ serviceId, state }) => serviceId === id && state === 'failed').length : 0,
  );
  return count ? t`${count} failed earlier` : '';
}
