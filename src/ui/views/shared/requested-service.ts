/** Lets a lesson's step choose the service of a view that shows one at a time. */
import { useCluster } from '../../state/cluster-store.ts';
import { useDrawings } from '../../state/drawings.ts';
import { namedObject } from '../../state/named-object.ts';
import { splitRef } from '../../state/rows.ts';
import { useSpotlight } from '../../state/spotlight.ts';

/** Returns the id of the service that the step's requested drawing names, or else of the first that it highlights. */
export function useRequestedService(): string | null {
  const drawn = useDrawings(({ slot, ranking, backends }) => (slot || ranking || backends)?.split(' ')[0]);
  const spotlighted = useSpotlight((state) => state.names);
  return useCluster(({ snapshot, theme }) => {
    const objects = (drawn ? [drawn] : spotlighted).map((name) => namedObject(snapshot, name, theme));
    const ref = objects.map((object) => object?.owner ?? object?.ref).find((one) => one?.startsWith('service:'));
    return ref ? splitRef(ref).id : null;
  });
}
