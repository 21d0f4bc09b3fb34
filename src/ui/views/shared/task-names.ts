/** Shortens the names of services and tasks by dropping their stack's prefix: `shop_web.2` becomes `web.2`. */
import { useMemo } from 'react';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { shortNames } from './short-names.ts';

/** A service name up to this length keeps the prefix of its stack. */
const MAX_FULL_NAME_LENGTH = 16;

/** Takes the name of a service or of one of its tasks. Any other name is returned as it is. */
export type Shorten = (name: string) => string;

/** Drops the stack's prefix from long names, as the Overview does. */
export function shortener(
  services: readonly Pick<ServiceView, 'name' | 'stack'>[],
  maxFullLength = MAX_FULL_NAME_LENGTH,
): Shorten {
  const names = shortNames(services.map(({ name, stack }) => ({ id: name, name, stack })));
  return (name) => {
    const service = names.has(name) ? name : name.replace(/\.\d+$/, '');
    const short = names.get(service);
    if (short === undefined || service.length <= maxFullLength) return name;
    return short + name.slice(service.length);
  };
}

export function useShortNames(): Shorten {
  const services = useCluster((state) => state.snapshot?.services);
  return useMemo(() => shortener(services ?? []), [services]);
}
