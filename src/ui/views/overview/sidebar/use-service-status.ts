/** Follows the status of services, and renders again only when it changes. */
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { type ClusterState, useCluster } from '../../../state/cluster-store.ts';
import { type TaskCounts, taskCounts } from '../../../state/running-count.ts';
import { type ServiceStatus, serviceStatus } from '../../../state/service-status.ts';

const none: TaskCounts = { running: 0, unconfirmed: 0, finished: 0 };

export function useServiceStatus(service: ServiceView): ServiceStatus {
  const counts = useCluster(useShallow(({ snapshot }) => (snapshot ? taskCounts(snapshot, service) : none)));
  return serviceStatus(service, counts);
}

/** Returns the ids of the services that have lost tasks or have a problem, such as a crash loop. */
export const useFailingServices = (): string[] => useCluster(useShallow(failingServices));

function failingServices({ snapshot, withheld }: ClusterState): string[] {
  if (!snapshot) return [];
  // An incident hides its findings.
  const findings = withheld ? [] : (snapshot.findings ?? []);
  const withProblem = new Set(
    findings.filter(({ severity }) => severity === 'problem').map(({ subject }) => subject.id),
  );
  return snapshot.services
    .filter((service) => withProblem.has(service.id) || serviceStatus(service, taskCounts(snapshot, service)).isFailing)
    .map(({ id }) => id);
}
