/**
 * Finds the boxes of nodes, tasks and other objects in `#stage`, the element that holds the current view. Elements are
 * found by their `data-ref`; a view that paints on a canvas registers its shapes.
 */
import { useEffect, useState } from 'react';
import { shallow } from 'zustand/shallow';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedSize } from '../../../state/element-scale.ts';
import { useFilter } from '../../../state/filter.ts';
import { FrameTask } from '../../../state/frame-task.ts';
import type { Box } from '../../../state/geometry.ts';
import { throttled } from '../../../state/throttle.ts';
import { useTools } from '../../../state/tools.ts';
import { paintedShapes } from './view-shapes.ts';

export type ObjectBoxes = ReadonlyMap<ObjectRef, Box>;

/** Returns a function that gives an element's box in the pixels of `#stage`, which presentation mode scales. */
export function measureIn(stage: HTMLElement): (element: Element) => Box {
  const origin = stage.getBoundingClientRect();
  const { scale } = unzoomedSize(stage);
  return (element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return { x: (left - origin.left) / scale, y: (top - origin.top) / scale, w: width / scale, h: height / scale };
  };
}

/** Returns the first visible element of each object in the current view, with its box. */
export function objectElements(): Map<ObjectRef, { element: Element; box: Box }> {
  const elements = new Map<ObjectRef, { element: Element; box: Box }>();
  const stage = document.getElementById('stage');
  if (!stage) return elements;
  const measure = measureIn(stage);
  // The outline of a canvas is for screen readers and has no place in the picture.
  for (const element of stage.querySelectorAll('[data-ref]:not([role=treeitem])')) {
    const ref = element.getAttribute('data-ref') as ObjectRef;
    if (elements.has(ref)) continue;
    // An object can extend beyond the element that selects it, as a service does over its version button.
    const box = measure(element.closest('[data-ref-box]') ?? element);
    if (box.w > 1 || box.h > 1) elements.set(ref, { element, box });
  }
  return elements;
}

/** Returns the box of every object in the current view, relative to `#stage`. */
export function objectBoxes(): ObjectBoxes {
  const boxes = new Map([...objectElements()].map(([ref, { box }]) => [ref, box]));
  for (const { ref, box } of paintedShapes(useCluster.getState().view)) boxes.set(ref, box);
  return boxes;
}

const MEASURE_INTERVAL_MS = 150;

/** Calls the listener, throttled, whenever objects may have moved. Returns a function that stops it. */
export function watchObjectBoxes(listener: (boxes: ObjectBoxes) => void): () => void {
  // Measuring waits for the frame, in which React has drawn the change.
  const report = new FrameTask(() => listener(objectBoxes()));
  const reportThrottled = throttled(report.request, MEASURE_INTERVAL_MS);
  const measure = (): void => reportThrottled(undefined);
  const stage = document.getElementById('stage');
  const resizes = new ResizeObserver(measure);
  const mutations = new MutationObserver(measure);
  if (stage) {
    resizes.observe(stage);
    mutations.observe(stage, { childList: true, subtree: true });
  }
  stage?.addEventListener('scroll', measure, true);
  stage?.addEventListener('transitionend', measure);
  const subscriptions = [useCluster.subscribe(measure), useTools.subscribe(measure), useFilter.subscribe(measure)];
  listener(objectBoxes());
  return () => {
    resizes.disconnect();
    mutations.disconnect();
    stage?.removeEventListener('scroll', measure, true);
    stage?.removeEventListener('transitionend', measure);
    for (const unsubscribe of subscriptions) unsubscribe();
    reportThrottled.cancel();
    report.cancel();
  };
}

function isSame(a: ObjectBoxes, b: ObjectBoxes): boolean {
  return a.size === b.size && [...a].every(([ref, box]) => shallow(box, b.get(ref)));
}

/** Returns the current view's object boxes. It measures while mounted, so mount its user only when needed. */
export function useObjectBoxes(): ObjectBoxes {
  const [boxes, setBoxes] = useState<ObjectBoxes>(new Map());
  useEffect(() => watchObjectBoxes((next) => setBoxes((before) => (isSame(before, next) ? before : next))), []);
  return boxes;
}
