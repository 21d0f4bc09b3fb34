/** Makes an element stand for an object of the cluster: a click selects it, and a right-click opens its menu. */
import type { ComponentProps } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function objectProps(ref: ObjectRef): ComponentProps<'button'> & { 'data-ref': ObjectRef } {
  const { select, setHover, openMenu } = useCluster.getState();
  return {
    'data-ref': ref,
    onClick: () => select(ref),
    onPointerEnter: () => setHover(ref),
    onPointerLeave: () => setHover(null),
    onContextMenu(event) {
      event.preventDefault();
      openMenu(ref, event.clientX, event.clientY);
    },
  };
}
