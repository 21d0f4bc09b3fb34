/** Makes an element stand for an object of the cluster: a click selects it, hovering highlights it, a right-click opens its menu. */
import type { MouseEvent } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function objectProps(ref: ObjectRef) {
  const { select, setHover, openMenu } = useCluster.getState();
  return {
    'data-ref': ref,
    onClick: () => select(ref),
    onPointerEnter: () => setHover(ref),
    onPointerLeave: () => setHover(null),
    onContextMenu: (event: MouseEvent) => {
      event.preventDefault();
      openMenu(ref, event.clientX, event.clientY);
    },
  };
}

/** Returns the classes that outline an object while it is selected, or hovered anywhere on the page. */
export function useHighlight(): (ref: ObjectRef) => string {
  const selection = useCluster((state) => state.selection);
  const hover = useCluster((state) => state.hover);
  return (ref) => (ref === selection ? 'outline-2 outline-t1' : ref === hover ? 'outline-2 outline-line2' : '');
}
