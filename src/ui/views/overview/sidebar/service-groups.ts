/** Orders the list of services: the failing ones first, then the others by stack. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { shortNames, withoutStack } from '../short-names.ts';

/** More services than this are shown as rows instead of cards, and may need scrolling. */
export const MAX_CARDS = 2;

export interface ServiceGroup {
  key: string;
  /** Empty if the list needs no headings. */
  title: string;
  isFailing: boolean;
  services: { service: ServiceView; label: string }[];
}

/** `failing` holds service ids. A failing service stands apart from its stack, so it gets the name that its tiles have. */
export function groupServices(services: readonly ServiceView[], failing: readonly string[]): ServiceGroup[] {
  const byAge = services.toSorted((a, b) => a.hueIndex - b.hueIndex);
  const isLifted = ({ id }: ServiceView): boolean => services.length > MAX_CARDS && failing.includes(id);
  const stacks = [...new Set(byAge.flatMap(({ stack }) => stack ?? []))].sort();
  const hasTitles = stacks.length > 0;
  const labels = shortNames(services);
  const groups: ServiceGroup[] = [
    {
      key: 'failing',
      title: hasTitles ? t`Failing` : '',
      isFailing: true,
      services: byAge.filter(isLifted).map((service) => ({ service, label: labels.get(service.id) ?? service.name })),
    },
    ...[...stacks, undefined].map((stack) => ({
      key: `stack ${stack ?? ''}`,
      title: !hasTitles ? '' : stack ? t`Stack ${stack}` : t`No stack`,
      isFailing: false,
      services: byAge
        .filter((service) => service.stack === stack && !isLifted(service))
        .map((service) => ({ service, label: withoutStack(service) })),
    })),
  ];
  return groups.filter((group) => group.services.length > 0);
}
