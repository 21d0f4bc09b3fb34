/** Follows the status of services, and renders again only when it changes. */
import { useShallow } from 'zustand/react/shallow';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type ServiceStatus, statusIn } from '../../../state/service-status.ts';

const none: ServiceStatus = { count: 0, note: '', summary: '', isFailing: false };

export const useServiceStatus = (service: ServiceView): ServiceStatus =>
  useCluster(useShallow(({ snapshot }) => (snapshot ? statusIn(snapshot, service) : none)));
