/** Follows the status of services, and renders again only when it changes. */
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type TaskCounts, taskCounts } from '../../../state/running-count.ts';
import { type ServiceStatus, serviceStatus, TASK_TROUBLES } from '../../../state/service-status.ts';

const none: TaskCounts = { running: 0, unconfirmed: 0, finished: 0 };

export function useServiceStatus(service: ServiceView): ServiceStatus {
  const counts = useCluster(useShallow(({ snapshot }) => (snapshot ? taskCounts(snapshot, service) : none)));
  const trouble = useCluster(({ snapshot }) =>
    TASK_TROUBLES.find((one) =>
      snapshot?.findings?.some(({ code, subject }) => code === one && subject.id === service.id),
    ),
  );
  return serviceStatus(service, counts, trouble);
}
