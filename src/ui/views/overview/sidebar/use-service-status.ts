import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type TaskCounts, taskCounts } from '../../../state/running-count.ts';
import { type ServiceStatus, serviceStatus } from '../../../state/service-status.ts';

const none: TaskCounts = { running: 0, unconfirmed: 0, finished: 0 };

/** Returns the service's status, and renders again only when one of its counts changes. */
export function useServiceStatus(service: ServiceView): ServiceStatus {
  const counts = useCluster(useShallow(({ snapshot }) => (snapshot ? taskCounts(snapshot, service) : none)));
  return serviceStatus(service, counts);
}
