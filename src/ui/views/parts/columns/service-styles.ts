/** Remembers each service's colour and short name, because its containers can outlive the last manager. */

import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { shortNames } from '../../shared/short-names.ts';
import type { ServiceStyle } from '../tile.ts';

/** Returns the colour and short name of each service, by its name. */
export function serviceStylesOf({ services }: Snapshot): Map<string, ServiceStyle> {
  const labels = shortNames(services);
  return new Map(services.map(({ id, name, hueIndex }) => [name, { hueIndex, label: labels.get(id) ?? name }]));
}

export const rememberedServiceStyles = new Map<string, ServiceStyle>();

/** Returns the styles of current and earlier services. */
export const allServiceStyles = (snapshot: Snapshot): Map<string, ServiceStyle> =>
  new Map([...rememberedServiceStyles, ...serviceStylesOf(snapshot)]);

useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
  if (sessionNumber !== before.sessionNumber) rememberedServiceStyles.clear();
  else if (before.snapshot && (snapshot?.services.length ?? 0) < before.snapshot.services.length)
    for (const [name, style] of serviceStylesOf(before.snapshot)) rememberedServiceStyles.set(name, style);
});
