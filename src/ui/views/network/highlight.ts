import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** Returns the classes that outline an object while it is selected, or hovered anywhere on the page. */
export function useHighlight(): (ref: ObjectRef) => string {
  const selection = useCluster((state) => state.selection);
  const hover = useCluster((state) => state.hover);
  return (ref) => (ref === selection ? 'outline-2 outline-t1' : ref === hover ? 'outline-2 outline-line2' : '');
}
