/**
 * Pointer input that works the same in every view: drawing with a tool (or with Alt or Shift held), Shift-click to select several
 * objects, and a long press for the context menu.
 */

import { useEffect, useState } from 'react';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { LongPress } from '../../../components/long-press.ts';
import { hasCapability } from '../../../state/capabilities.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedPoint } from '../../../state/element-scale.ts';
import type { Point } from '../../../state/geometry.ts';
import { type Tool, useTools } from '../../../state/tools.ts';
import { objectBoxes } from '../objects/object-boxes.ts';
import { finishGesture, type Gesture, gestureOf } from './gesture.ts';

/** A shorter movement is a click. */
const DRAG_DISTANCE = 5;

/** Returns the stroke that is being drawn, if any. */
export function useGesture(): Gesture | null {
  const [gesture, setGesture] = useState<Gesture | null>(null);
  useEffect(() => {
    const stage = document.getElementById('stage');
    return stage ? listen(stage, setGesture) : undefined;
  }, []);
  return gesture;
}

const closest = ({ target }: Event, selector: string): Element | null =>
  target instanceof Element ? target.closest(selector) : null;

const refOf = (event: Event) => closest(event, '[data-ref]')?.getAttribute('data-ref') as ObjectRef | undefined;

function toolFor(event: PointerEvent): Tool | null {
  if (closest(event, '[data-tool-panel]')) return null;
  const tool = useTools.getState().tool ?? (event.altKey ? 'scissors' : event.shiftKey ? 'lasso' : null);
  return tool === 'scissors' && !hasCapability('faults') ? null : tool;
}

function listen(stage: HTMLElement, onGesture: (gesture: Gesture | null) => void): () => void {
  const abort = new AbortController();
  const options = { signal: abort.signal, capture: true };
  let press: { pointer: number; from: Point; tool: Tool | null } | null = null;
  let gesture: Gesture | null = null;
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
    const ref = refOf(event);
    if (event.pointerType !== 'touch' || !ref) return;
    longPress.begin(() => {
      ignoresClick = true;
      useCluster.getState().openMenu(ref, event.clientX, event.clientY);
    });
  };
  const onPointerMove = (event: PointerEvent): void => {
    const { snapshot } = useCluster.getState();
    if (press?.pointer !== event.pointerId || !snapshot) return;
    const { from, tool } = press;
    const at = unzoomedPoint(stage, event);
    if (!gesture && Math.hypot(at.x - from.x, at.y - from.y) < DRAG_DISTANCE) return;
    if (!tool) return end();
    ignoresClick = true;
    gesture = gestureOf(tool, [...(gesture?.path ?? [from]), at], gesture?.boxes ?? objectBoxes(), snapshot);
    onGesture(gesture);
  };
  const onPointerUp = (event: PointerEvent): void => {
    if (press?.pointer !== event.pointerId) return;
    if (gesture) {
      finishGesture(gesture);
      useTools.setState({ tool: null });
    }
    end();
  };
  const onClick = (event: MouseEvent): void => {
    const ref = event.shiftKey ? refOf(event) : undefined;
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
    useTools.setState({ tool: null });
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
