/** Remembers each service's colour and short name, because its containers can outlive the last manager. */

import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { shortNames } from '../../canvas/short-names.ts';
import type { ServiceLook } from '../tile.ts';

/** Returns the colour and short name of each service, by its name. */
export function serviceLooks({ services }: Snapshot): Map<string, ServiceLook> {
  const labels = shortNames(services);
  return new Map(services.map(({ id, name, hueIndex }) => [name, { hueIndex, label: labels.get(id) ?? name }]));
}

export const knownLooks = new Map<string, ServiceLook>();

/** Returns the styles of current and earlier services. */
export const allLooks = (snapshot: Snapshot): Map<string, ServiceLook> =>
  new Map([...knownLooks, ...serviceLooks(snapshot)]);

useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
  if (sessionNumber !== before.sessionNumber) knownLooks.clear();
  else if (before.snapshot && (snapshot?.services.length ?? 0) < before.snapshot.services.length)
    for (const [name, look] of serviceLooks(before.snapshot)) knownLooks.set(name, look);
});
