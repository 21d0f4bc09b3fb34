/**
 * The stage: the pair of canvases, pan and zoom, pointer and touch, and the outline that mirrors it for the keyboard and for readers. It reads
 * the world's store itself; pictures go to the painter without a render of React.
 */
import { t } from '@lingui/core/macro';
import { type JSX, Suspense, useEffect, useMemo, useRef, useState } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import { retrying } from '../../../worker/retrying.ts';
import { part } from '../../components/part.tsx';
import { ownSize } from '../../state/element-scale.ts';
import { firstPicture, useAfterFirstPicture } from '../../state/first-picture.ts';
import { fontsThere } from '../../state/fonts.ts';
import { useMedia } from '../../state/hooks.ts';
import { usePanels } from '../../state/panels.ts';
import { usePreview } from '../../state/preview-state.ts';
import { achieved } from '../../state/service-count.ts';
import { throttled } from '../../state/throttle.ts';
import { useTools, wholeView } from '../../state/tools.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { useWorld } from '../../state/world.ts';
import type { Scene } from './layout.ts';
import { tellThings } from './lens-things.ts';
import { Outline } from './outline.tsx';
import type { PointerBinding } from './pointer.ts';
import { stageOnPage } from './stage-on-page.ts';
import { StagePainter } from './stage-painter.ts';
import { withPreview } from './with-preview.ts';

/** What one does on the stage comes after the first picture. */
const MiniMap = part(() => import('./mini-map.tsx'));

export default function Stage(): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const lower = useRef<HTMLCanvasElement>(null);
  const upper = useRef<HTMLCanvasElement>(null);
  const painter = useRef<StagePainter | null>(null);
  const [scene, setScene] = useState<Scene | null>(null);
  const [focus, setFocus] = useState<ObjectRef | null>(null);
  const reset = useRef<() => void>(() => {});
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)');
  const afterPicture = useAfterFirstPicture();
  const lens = useWorld((state) => state.lens);
  const summary = useMemo(() => (scene ? summaryOf(scene) : t`The stage is empty.`), [scene]);

  useEffect(() => {
    const own = new StagePainter(lower.current!, upper.current!, virtualNow, throttled(setScene, 250));
    painter.current = own;
    stageOnPage.painter = own;
    const untell = [tellThings('cluster', () => own.things('cluster')), tellThings('raft', () => own.things('raft'))];
    const resize = () => {
      // It may be told of its last change after it has left the page.
      if (!place.current) return;
      const { width, height, scale } = ownSize(place.current);
      own.resize(Math.floor(width), Math.floor(height), (window.devicePixelRatio || 1) * scale);
    };
    const observer = new ResizeObserver(resize);
    observer.observe(place.current!);
    resize();
    const forgetDensity = onDensityChange(resize);
    // A canvas does not wait for a typeface: what was painted without it is painted again.
    void fontsThere.then(() => own.fontsChanged());
    let pointer: PointerBinding | null = null;
    let gone = false;
    void firstPicture.then(async () => {
      const { bindPointer } = await retrying(() => import('./pointer.ts'));
      if (gone || !place.current) return;
      pointer = bindPointer(place.current, own, (view) => useTools.getState().set({ view }));
      const { reset: showAll, zoomBy, moveTo } = pointer;
      useTools.getState().set({ move: { showAll, zoomBy, moveTo } });
      reset.current = pointer.reset;
    });
    return () => {
      observer.disconnect();
      forgetDensity();
      gone = true;
      useTools.getState().set({ move: null, view: wholeView });
      pointer?.unbind();
      for (const leave of untell) leave();
      if (stageOnPage.painter === own) stageOnPage.painter = null;
      own.dispose();
    };
  }, []);

  useEffect(() => {
    const tell = () => {
      const { snapshot, lens, theme, selection, picked, hover, time } = useWorld.getState();
      painter.current?.update({
        snapshot: snapshot && withPreview(snapshot, usePreview.getState().preview),
        lens: lens === 'raft' ? lens : 'cluster',
        theme,
        selection,
        picked,
        hover,
        focus,
        reducedMotion,
        playing: time.playing,
        rate: time.rate,
      });
    };
    tell();
    const forget = usePreview.subscribe(tell);
    const forgetWorld = useWorld.subscribe(tell);
    return () => {
      forget();
      forgetWorld();
    };
  }, [focus, reducedMotion]);

  const projector = usePanels((state) => state.projector);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another palette is read from the page itself.
  useEffect(() => painter.current?.setPalette(), [projector]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another lens begins unzoomed.
  useEffect(() => reset.current(), [lens]);

  return (
    <section
      data-stage
      aria-label={t`Stage`}
      className="relative h-full w-full touch-none overflow-hidden bg-stage"
      ref={place}
    >
      <canvas aria-label={summary} className="absolute inset-0 h-full w-full" ref={lower} role="img" />
      <canvas className="pointer-events-none absolute inset-0 h-full w-full" ref={upper} />
      {afterPicture && <Suspense fallback={null}>{scene && <MiniMap scene={scene} />}</Suspense>}
      <Outline onFocusRef={setFocus} scene={scene} />
    </section>
  );
}

/** What the canvas shows, in a sentence; the outline has the rest. */
function summaryOf(scene: Scene): string {
  const { machines, services } = scene.from;
  const leader = scene.from.quorum?.leader;
  const down = scene.machines.filter((mark) => mark.facts.down || !mark.facts.power).map((mark) => mark.name);
  const parts = [
    t`Map of ${machines.length} machines`,
    leader ? t`leader ${leader}` : t`no leader`,
    ...(down.length > 0 ? [t`down: ${down.join(', ')}`] : []),
    ...services.slice(0, 6).map((service) => t`${service.name} ${achieved(service)} of ${service.desired}`),
  ];
  return t`${parts.join('; ')}. The outline after it lists everything.`;
}

/** Calls when the page moves to a screen of another pixel density, or its zoom changes. */
function onDensityChange(listener: () => void): () => void {
  const gone = new AbortController();
  const listen = () => {
    const query = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`);
    query.addEventListener(
      'change',
      () => {
        listener();
        listen();
      },
      { once: true, signal: gone.signal },
    );
  };
  listen();
  return () => gone.abort();
}
