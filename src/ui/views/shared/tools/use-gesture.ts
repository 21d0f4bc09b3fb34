/**
 * Pointer input that works the same in every view: drawing with a tool (or with Alt or Shift held), Shift-click to
 * select several objects, dragging a task, and a long press for the context menu.
 */

import { useEffect, useState } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { LongPress } from '../../../components/long-press.ts';
import { hasCapability } from '../../../state/capabilities.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedPoint } from '../../../state/element-scale.ts';
import type { Point } from '../../../state/geometry.ts';
import { deactivateTool, type Tool, useTools } from '../../../state/tools.ts';
import { objectUnder } from '../objects/object-at.ts';
import { objectBoxes } from '../objects/object-boxes.ts';
import { finishGesture, type Gesture, gestureOf, type TaskDrag, taskDragOf } from './gesture.ts';

/** A shorter movement is a click. */
const DRAG_DISTANCE = 5;
/** A hasty click on a tile can slip further. */
const TILE_DRAG_DISTANCE = 14;

/** Returns the stroke that is being drawn, if any. */
export function useGesture(): Gesture | TaskDrag | null {
  const [gesture, setGesture] = useState<Gesture | TaskDrag | null>(null);
  useEffect(() => {
    const stage = document.getElementById('stage');
    return stage ? listen(stage, setGesture) : undefined;
  }, []);
  return gesture;
}

const closest = ({ target }: Event, selector: string): Element | null =>
  target instanceof Element ? target.closest(selector) : null;

function toolFor(event: PointerEvent): Tool | null {
  if (closest(event, '[data-tool-panel]')) return null;
  const shiftTool = event.shiftKey ? 'lasso' : null;
  const tool = useTools.getState().tool ?? (event.altKey ? 'scissors' : shiftTool);
  return tool === 'scissors' && !hasCapability('faults') ? null : tool;
}

function listen(stage: HTMLElement, onGesture: (gesture: Gesture | TaskDrag | null) => void): () => void {
  const abort = new AbortController();
  const options = { signal: abort.signal, capture: true };
  let press: { pointer: number; from: Point; tool: Tool | null; tile?: ObjectRef | null } | null = null;
  let gesture: Gesture | TaskDrag | null = null;
  const longPress = new LongPress();
  /** The click that follows a stroke or a long press must not select anything. */
  let ignoresClick = false;

  const end = (): void => {
    longPress.end();
    press = null;
    gesture = null;
    onGesture(null);
  };
  const onPointerDown = (event: PointerEvent): void => {
    ignoresClick = false;
    if (press) return end();
    if (event.button !== 0) return;
    press = { pointer: event.pointerId, from: unzoomedPoint(stage, event), tool: toolFor(event) };
    // Without a mousedown, no text is selected and the map does not pan.
    if (press.tool) return event.preventDefault();
    const ref = objectUnder(event);
    if (closest(event, '[data-tile]')) press.tile = ref;
    if (event.pointerType !== 'touch' || !ref) return;
    longPress.begin(() => {
      ignoresClick = true;
      end();
      useCluster.getState().openMenu(ref, event.clientX, event.clientY);
    });
  };
  const onPointerMove = (event: PointerEvent): void => {
    const { snapshot } = useCluster.getState();
    if (press?.pointer !== event.pointerId || !snapshot) return;
    const { from, tool, tile } = press;
    const at = unzoomedPoint(stage, event);
    if (!gesture && Math.hypot(at.x - from.x, at.y - from.y) < (tile ? TILE_DRAG_DISTANCE : DRAG_DISTANCE)) return;
    if (!tool && !tile) return end();
    longPress.end();
    ignoresClick = true;
    const boxes = gesture?.boxes ?? objectBoxes();
    if (tile) gesture = taskDragOf(tile, from, at, boxes, snapshot);
    else if (tool) gesture = gestureOf(tool, [...(gesture?.tool ? gesture.path : [from]), at], boxes, snapshot);
    onGesture(gesture);
  };
  const onPointerUp = (event: PointerEvent): void => {
    if (press?.pointer !== event.pointerId) return;
    if (gesture) {
      finishGesture(gesture);
      deactivateTool();
    }
    end();
  };
  const onClick = (event: MouseEvent): void => {
    const ref = event.shiftKey ? objectUnder(event) : undefined;
    // A click without a click count came from the keyboard.
    const isIgnored = ignoresClick && event.detail > 0;
    if (!isIgnored && !ref) return;
    event.stopPropagation();
    event.preventDefault();
    if (ref && !isIgnored) useCluster.getState().togglePick(ref);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !(gesture || useTools.getState().tool)) return;
    event.preventDefault();
    event.stopPropagation();
    end();
    deactivateTool();
  };

  stage.addEventListener('pointerdown', onPointerDown, options);
  stage.addEventListener('click', onClick, options);
  document.addEventListener('pointermove', onPointerMove, options);
  document.addEventListener('pointerup', onPointerUp, options);
  document.addEventListener('pointercancel', end, options);
  document.addEventListener('keydown', onKeyDown, options);
  return () => {
    abort.abort();
    longPress.end();
  };
}
