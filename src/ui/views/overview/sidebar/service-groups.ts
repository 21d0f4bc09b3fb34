/** Groups the services by stack, and keeps their order of creation, so that a new one comes last in its group. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { withoutStack } from '../../shared/short-names.ts';

export interface ServiceGroup {
  key: string;
  /** Empty if the list needs no headings. */
  title: string;
  services: { service: ServiceView; label: string }[];
}

export function groupServices(services: readonly ServiceView[]): ServiceGroup[] {
  const stacks = [...new Set(services.flatMap(({ stack }) => stack ?? []))].sort();
  return [...stacks, undefined]
    .map((stack) => ({
      key: `stack ${stack ?? ''}`,
      title: stacks.length === 0 ? '' : stack ? t`Stack ${stack}` : t`No stack`,
      services: services
        .filter((service) => service.stack === stack)
        .map((service) => ({ service, label: withoutStack(service) })),
    }))
    .filter((group) => group.services.length > 0);
}
