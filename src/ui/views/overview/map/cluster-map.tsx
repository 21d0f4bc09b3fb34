/**
 * The zoomable map of a large cluster: two canvases, their pointer input, and an outline for keyboards and screen
 * readers. Snapshots go from the store to the painter without a React render.
 */

import { plural, t } from '@lingui/core/macro';
import {
  type JSX,
  type PointerEvent as ReactPointerEvent,
  Suspense,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { retrying } from '../../../../lib/retry.ts';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { lazyWithRetry } from '../../../components/lazy.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedPoint, unzoomedSize } from '../../../state/element-scale.ts';
import { firstPaint, useAfterFirstPaint } from '../../../state/first-paint.ts';
import { useMedia } from '../../../state/hooks.ts';
import { throttled } from '../../../state/throttle.ts';
import { detachMap } from '../../../state/tools.ts';
import { diagramHandlers } from '../../parts/columns/pointer.ts';
import { useMeasure } from '../../shared/measure.ts';
import { canvasHitTests } from '../../shared/objects/object-at.ts';
import { measureIn } from '../../shared/objects/object-boxes.ts';
import { type ObjectShape, registerShapes } from '../../shared/objects/view-shapes.ts';
import { ICON_SHEET } from './icons.tsx';
import { KillButtons } from './kill-buttons.tsx';
import { MapPainter } from './map-painter.ts';
import { Outline } from './outline.tsx';
import type { Scene } from './scene.ts';
import { ZoneButtons } from './zone-buttons.tsx';

/** The mini-map loads after the first paint. */
const MiniMap = lazyWithRetry(() => import('./mini-map.tsx'));
const MapRequest = lazyWithRetry(() => import('./map-request.tsx'));

/** A click hits an object from this many pixels away. */
const HIT_TOLERANCE = { pointer: 2, finger: 8 } as const;

export default function ClusterMap(): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const lower = useRef<HTMLCanvasElement>(null);
  const upper = useRef<HTMLCanvasElement>(null);
  const painter = useRef<MapPainter | null>(null);
  const [scene, setScene] = useState<Scene | null>(null);
  const [focus, setFocus] = useState<ObjectRef | null>(null);
  const measure = useMeasure();
  const pixelRatio = window.devicePixelRatio || 1;
  // The density changes on another screen, and with the browser's zoom.
  useMedia(`(resolution: ${pixelRatio}dppx)`);
  const isAfterFirstPaint = useAfterFirstPaint();
  const summary = useMemo(() => (scene ? summaryOf(scene) : t`Cluster map`), [scene]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a later measure goes to the running painter, below.
  useEffect(() => {
    const mapPainter = new MapPainter(lower.current!, upper.current!, measure, throttled(setScene, 250));
    painter.current = mapPainter;
    const unregister = registerShapes('cluster', () => toViewCoordinates(mapPainter.shapes(), container.current));
    canvasHitTests.set(lower.current!, (event) => {
      const isTouch = event instanceof PointerEvent && event.pointerType === 'touch';
      const tolerance = isTouch ? HIT_TOLERANCE.finger : HIT_TOLERANCE.pointer;
      return mapPainter.at(unzoomedPoint(lower.current!, event), tolerance);
    });
    let unbindZoom: (() => void) | undefined;
    let isUnmounted = false;
    void firstPaint.then(async () => {
      const { bindZoom } = await retrying(() => import('./zoom.ts'));
      if (!isUnmounted && container.current) unbindZoom = bindZoom(container.current, mapPainter);
    });
    return () => {
      isUnmounted = true;
      detachMap();
      unbindZoom?.();
      unregister();
      mapPainter.dispose();
    };
  }, []);

  useEffect(() => {
    const resize = () => {
      // The observer may fire once more after unmounting.
      if (!container.current) return;
      const { width, height, scale } = unzoomedSize(container.current);
      painter.current?.resize(Math.floor(width), Math.floor(height), pixelRatio * scale);
    };
    const observer = new ResizeObserver(resize);
    observer.observe(container.current!);
    resize();
    return () => observer.disconnect();
  }, [pixelRatio]);

  useEffect(() => painter.current?.setMeasure(measure), [measure]);
  useEffect(() => painter.current?.setFocus(focus), [focus]);

  return (
    <section
      data-stage
      aria-label={t`Cluster map`}
      className="relative h-full min-h-40 w-full touch-none overflow-clip bg-stage"
      ref={container}
    >
      <canvas
        aria-label={summary}
        className="absolute inset-0 h-full w-full"
        ref={lower}
        role="img"
        {...diagramHandlers}
        onPointerMove={hover}
      />
      {/* A video draws `data-moving` over all else, where it would hide the labels of a followed request. */}
      <canvas
        className="pointer-events-none absolute inset-0 h-full w-full"
        data-moving={scene?.shown.followed ? undefined : true}
        ref={upper}
      />
      {ICON_SHEET}
      {scene && scene.zones.length > 0 && <ZoneButtons scene={scene} />}
      {scene?.shown.followed && (
        <Suspense fallback={<div aria-busy="true" />}>
          <MapRequest scene={scene} />
        </Suspense>
      )}
      {isAfterFirstPaint && <Suspense fallback={null}>{scene && <MiniMap scene={scene} />}</Suspense>}
      <Outline onFocusRef={setFocus} scene={scene} />
      {/* Tab leads from a line of the outline to its button. */}
      {scene && !scene.shown.followed && <KillButtons scene={scene} />}
    </section>
  );
}

/** Updates the hover on every move, because objects on a canvas fire no `pointerover` events. */
function hover(event: ReactPointerEvent<HTMLElement>): void {
  if (event.buttons !== 0) return;
  diagramHandlers.onPointerOver?.(event);
  event.currentTarget.style.cursor = useCluster.getState().hover ? 'pointer' : '';
}

/** Moves boxes from the map's coordinates to those of the whole view, in which the sidebar comes first. */
function toViewCoordinates(shapes: ObjectShape[] | null, map: HTMLElement | null): ObjectShape[] | null {
  const stage = map?.closest<HTMLElement>('#stage');
  if (!shapes || !map || !stage) return null;
  const { x, y } = measureIn(stage)(map);
  return shapes.map((shape) => ({ ...shape, box: { ...shape.box, x: shape.box.x + x, y: shape.box.y + y } }));
}

/** Describes the canvas briefly; the outline has the details. */
function summaryOf({ leader, nodes, raft }: Scene): string {
  const count = nodes.length;
  const down = nodes.filter(({ tone }) => tone === 'failed' || tone === 'down').length;
  return [
    plural(count, { one: 'Map of # node.', other: 'Map of # nodes.' }),
    leader ? t`${leader} is the leader.` : t`There is no leader.`,
    ...(down > 0 ? [plural(down, { one: '# node is down.', other: '# nodes are down.' })] : []),
    ...(raft ? [`${raft.titles[0]}.`] : []),
    t`The outline that follows lists everything.`,
  ].join(' ');
}
