/**
 * Animates the messages and requests ("marks") that travel across a view. It asks the view for the current frame, and
 * keeps one element per sprite and trail, outside React. Between two ticks, browser animations move them.
 */
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { Micros } from '../../../../protocol/events.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import type { Point } from '../../../state/geometry.ts';
import { useMedia } from '../../../state/hooks.ts';
import { onTick, TICK_MS, tickWithin } from '../../../state/ui-tick.ts';
import { VirtualAnimation } from '../../../state/virtual-animation.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import { lengthOf, pathOf, pointAlong } from '../geometry.ts';
import { departureOf, elapsedShare } from './mark.ts';
import type { FrameInput, MarkFrame, Shape, Sprite, Trail } from './sprite.ts';

type FrameBuilder = (moment: FrameInput) => MarkFrame;

/** Draws the frames of `compose` into two containers. Pass a pure function, memoised while the routes stay the same. */
export function useMarkLayer(
  compose: FrameBuilder,
  sprites: RefObject<HTMLElement | null>,
  trails?: RefObject<SVGElement | null>,
): void {
  const isStill = useMedia('(prefers-reduced-motion: reduce)');
  const layer = useRef<MarkLayer | null>(null);
  useLayoutEffect(() => {
    layer.current = new MarkLayer(sprites.current!, trails?.current ?? null);
    return () => layer.current?.dispose();
  }, [sprites, trails]);
  useLayoutEffect(() => layer.current?.show(compose, isStill), [compose, isStill]);
}

interface DrawnElement {
  element: HTMLElement | SVGElement;
  /** Summarises all that has been written to the element, so that unchanged writes are skipped. */
  signature: string;
  animation: VirtualAnimation | null;
  /** When its dot left the start of its route on screen. */
  departure?: Micros;
}

const OFF_SCREEN: Point = { x: 0, y: -10_000 };
const FADING = [
  { offset: 0, opacity: 1 },
  { offset: 1, opacity: 0 },
];

class MarkLayer {
  readonly #sprites: HTMLElement;
  readonly #trails: SVGElement | null;
  readonly #unsubscribers: (() => void)[];
  #drawings = new Map<string, DrawnElement>();
  #compose: FrameBuilder | null = null;
  #isStill = false;

  constructor(sprites: HTMLElement, trails: SVGElement | null) {
    this.#sprites = sprites;
    this.#trails = trails;
    this.#unsubscribers = [
      onTick(this.#draw),
      useCluster.subscribe(({ snapshot, time }, before) => {
        // Routine traffic waits for the next tick. A frame of its own would cost as much again.
        if (time.playing !== before.time.playing || time.rate !== before.time.rate) this.#draw();
        else if (time.playing && snapshot?.highlights !== before.snapshot?.highlights) this.#draw();
      }),
    ];
  }

  show(compose: FrameBuilder, isStill: boolean): void {
    [this.#compose, this.#isStill] = [compose, isStill];
    for (const drawing of this.#drawings.values()) drawing.signature = '';
    this.#draw();
  }

  dispose(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
    for (const drawing of this.#drawings.values()) remove(drawing);
  }

  readonly #draw = (): void => {
    const { snapshot, time, isRecorded } = useCluster.getState();
    if (!snapshot || !this.#compose) return;
    const isPlaying = time.playing && !isRecorded;
    const now = isPlaying ? Math.max(snapshot.now, virtualNow()) : snapshot.now;
    const isStill = this.#isStill;
    const { sprites, trails, changesAt } = this.#compose({ snapshot, now, speed: time.speed, isStill, isPlaying });
    // Reuses the previous frame's elements by key, and removes those that are left over.
    const unused = this.#drawings;
    this.#drawings = new Map();
    const drawingOf = (key: string, create: () => DrawnElement['element']): DrawnElement => {
      const drawing = unused.get(key) ?? { element: create(), signature: '', animation: null };
      unused.delete(key);
      this.#drawings.set(key, drawing);
      return drawing;
    };
    const addSprite = (): HTMLElement => this.#sprites.appendChild(document.createElement('div'));
    const addTrail = (): SVGElement =>
      this.#trails!.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'path'));
    for (const sprite of sprites) drawSprite(drawingOf(sprite.key, addSprite), sprite, now, isPlaying);
    for (const trail of trails) drawTrail(drawingOf(`trail ${trail.key}`, addTrail), trail, now, isPlaying);
    for (const drawing of unused.values()) remove(drawing);
    if (!isPlaying) return;
    for (const { animation } of this.#drawings.values()) animation?.follow(now, time.rate);
    tickWithin(isStill ? TICK_MS.usual : (changesAt - now) / 1000 / time.rate + TICK_MS.least);
  };
}

function drawSprite(drawing: DrawnElement, sprite: Sprite, now: Micros, isPlaying: boolean): void {
  const { element } = drawing;
  const { text = '', at } = sprite;
  const glide = isPlaying ? sprite.glide : undefined;
  // A dot that has stood still goes on from its true place.
  if (!isPlaying && sprite.glide) drawing.departure = sprite.glide.mark.since;
  if (restyle(drawing, sprite, `${text} ${glide?.mark.since} ${glide?.mark.until}`)) {
    element.textContent = text;
    if (glide) {
      const { mark } = glide;
      drawing.departure ??= departureOf(mark, now);
      drawing.animation = new VirtualAnimation(element, keyframesOf(glide), drawing.departure, mark.until);
    }
  }
  if (!glide) element.style.transform = translation(at);
}

function drawTrail(drawing: DrawnElement, trail: Trail, now: Micros, isPlaying: boolean): void {
  const { element } = drawing;
  const { line, fades } = trail;
  if (restyle(drawing, trail, `${isPlaying} ${fades?.until}`)) {
    element.setAttribute('d', pathOf(line));
    if (fades && isPlaying) drawing.animation = new VirtualAnimation(element, FADING, fades.since, fades.until);
  }
  if (fades && !isPlaying) element.style.opacity = (1 - elapsedShare(fades, now)).toFixed(2);
}

/** Applies a shape's class, style and data to its element. Returns false if nothing had changed. */
function restyle(drawing: DrawnElement, { className, data = {}, style = '' }: Shape, content: string): boolean {
  const signature = `${className} ${Object.values(data)} ${style} ${content}`;
  if (signature === drawing.signature) return false;
  const { element } = drawing;
  drawing.animation?.cancel();
  drawing.animation = null;
  drawing.signature = signature;
  element.setAttribute('class', className);
  element.style.cssText = style;
  for (const name in element.dataset) delete element.dataset[name];
  for (const [name, value] of Object.entries(data)) if (value !== undefined) element.dataset[name] = value;
  return true;
}

function remove({ element, animation }: DrawnElement): void {
  animation?.cancel();
  element.remove();
}

/** Returns a keyframe for each corner that the mark passes. A last one hides it, unless it is to stay at its end. */
function keyframesOf({ mark, line, adjust }: NonNullable<Sprite['glide']>): { offset: number; transform: string }[] {
  const [from, to] = [mark.start * lengthOf(line), mark.end * lengthOf(line)];
  const keyframe = (offset: number, point: Point) => ({ offset, transform: translation(adjust?.(point) ?? point) });
  let travelled = 0;
  const corners = line.slice(1).flatMap((point, index) => {
    travelled += lengthOf([line[index]!, point]);
    return travelled > from && travelled < to ? keyframe((travelled - from) / (to - from), point) : [];
  });
  const keyframes = [keyframe(0, pointAlong(line, from)), ...corners, keyframe(1, pointAlong(line, to))];
  return mark.isPending || mark.willRest
    ? keyframes
    : [...keyframes, { offset: 1, transform: translation(OFF_SCREEN) }];
}

const translation = ({ x, y }: Point): string => `translate(${Math.round(x)}px, ${Math.round(y)}px)`;
