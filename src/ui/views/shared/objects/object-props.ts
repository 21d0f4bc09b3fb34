/** Makes an element stand for an object: a click selects it, hover highlights it, a right-click opens its menu. */
import type { MouseEvent } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';

export interface ObjectProps {
  'data-ref': ObjectRef;
  onClick(event: MouseEvent): void;
  onContextMenu(event: MouseEvent): void;
  onPointerEnter(): void;
  onPointerLeave(): void;
}

export function objectProps(ref: ObjectRef): ObjectProps {
  const { select, togglePick, openMenu, setHover } = useCluster.getState();
  return {
    'data-ref': ref,
    onClick: ({ shiftKey }) => (shiftKey ? togglePick(ref) : select(ref)),
    onContextMenu(event) {
      event.preventDefault();
      openMenu(ref, event.clientX, event.clientY);
    },
    onPointerEnter: () => setHover(ref),
    onPointerLeave: () => setHover(null),
  };
}

export function useEmphasis(ref: ObjectRef): 'selected' | 'hovered' | null {
  return useCluster(({ selection, picked, hover }) =>
    selection === ref || picked.includes(ref) ? 'selected' : hover === ref ? 'hovered' : null,
  );
}
