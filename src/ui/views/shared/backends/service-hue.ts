/** Looks up a service's colour, and remembers it while no manager lists the service but its backends still answer. */
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { serviceWithId } from '../../../state/rows.ts';

let lastSnapshotWithServices: Snapshot | null = useCluster.getState().snapshot;

useCluster.subscribe(({ snapshot }) => {
  if (snapshot?.services.length) lastSnapshotWithServices = snapshot;
});

export function useServiceHue(id: string | null = null): number {
  return useCluster(
    ({ snapshot }) =>
      (serviceWithId(snapshot, id) ?? serviceWithId(lastSnapshotWithServices, id))?.hueIndex ?? NO_SERVICE,
  );
}
