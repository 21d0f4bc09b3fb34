/** Remembers the services' looks across changes of view, for containers that outlive the last manager. */
import { useCluster } from '../../../state/cluster-store.ts';
import type { ServiceLook } from '../../parts/tile.ts';
import { serviceLooks } from './model.ts';

export const knownLooks = new Map<string, ServiceLook>();

useCluster.subscribe(({ snapshot, sessionNumber }, before) => {
  if (sessionNumber !== before.sessionNumber) knownLooks.clear();
  else if (before.snapshot && (snapshot?.services.length ?? 0) < before.snapshot.services.length)
    for (const [name, look] of serviceLooks(before.snapshot)) knownLooks.set(name, look);
});
