/** Handles selection, hover and the context menu for all objects of a diagram, by event delegation at its root. */

import type { DOMAttributes, MouseEvent } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { showTerminal } from '../../../state/dock.ts';
import { splitRef } from '../../../state/rows.ts';
import { objectUnder } from '../../shared/objects/object-at.ts';

/** Returns the event's target, or null in a portal such as a tooltip, whose events also bubble through React. */
function targetOf({ target, currentTarget }: MouseEvent): Element | null {
  return target instanceof Element && currentTarget.contains(target) ? target : null;
}

const refAt = (event: MouseEvent): ObjectRef | null => targetOf(event) && objectUnder(event.nativeEvent);

/** Returns true inside an element with its own action (`data-action`), and in a portal, where `targetOf` is null. */
const isOnControl = (event: MouseEvent): boolean => targetOf(event)?.closest('[data-action]') !== null;

function nodeAt(event: MouseEvent): string | undefined {
  const ref = refAt(event);
  if (ref?.startsWith('machine:')) return splitRef(ref).id;
  return targetOf(event)?.closest<HTMLElement>('[data-node]')?.dataset.node;
}

/** The node that the last single click fell on. */
let clickedNode: string | undefined;

export const diagramHandlers: DOMAttributes<HTMLElement> = {
  // A double click on a card opens its terminal, whatever the second click falls on.
  onClickCapture(event) {
    if (event.detail < 2) {
      clickedNode = isOnControl(event) ? undefined : nodeAt(event);
    } else if (clickedNode !== undefined) {
      event.stopPropagation();
      showTerminal(clickedNode);
    }
  },
  onClick(event) {
    if (isOnControl(event)) return;
    const ref = refAt(event);
    const { select, togglePick } = useCluster.getState();
    if (!event.shiftKey) select(ref);
    else if (ref) togglePick(ref);
  },
  onContextMenu(event) {
    const ref = refAt(event);
    if (!ref) return;
    event.preventDefault();
    useCluster.getState().openMenu(ref, event.clientX, event.clientY);
  },
  onPointerOver(event) {
    if (event.pointerType !== 'touch') useCluster.getState().setHover(refAt(event));
  },
  onPointerLeave() {
    useCluster.getState().setHover(null);
  },
};
