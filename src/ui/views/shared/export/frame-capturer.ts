/**
 * Draws the frames of an exported video clip. Mostly just sprites (messages, requests) and timers move, so the backdrop
 * is rendered only when its markup has changed, and each distinct sprite only once.
 */
import type { Size } from '../element-size.ts';
import { CLOCK_SHARE, drawClockLine } from './clock-line.ts';
import { frameMarkup, openFrameRenderer, viewArea } from './frame.ts';
import { markupOf, pageSheets, type Renderer } from './markup-image.ts';
import { type MaskTexts, maskedMarkup } from './still.ts';
import { drawTimerArc, TIMER_ARCS } from './timer-arc.ts';

const SPRITES = '[data-marks] > div';
/** The map has its sprites and timers on a canvas, and its mini-map above that. */
const MOVING_CANVAS = 'canvas[data-moving]';
const ABOVE_CANVAS = `${MOVING_CANVAS} ~ [data-view-controls]`;
/** The pixels around a sprite's box for its outline and shadow. */
const SPRITE_MARGIN = 16;
const CENTRED = { left: '50%', top: '50%', translate: '-50% -50%', transform: 'none' };

/** Scales the view and the clock to `pixels` on their longer side. H.264 needs even sides. */
export function frameSize(pixels: number): Size {
  const { offsetWidth, offsetHeight } = viewArea();
  const clock = CLOCK_SHARE * pixels;
  const scale = Math.min(pixels / offsetWidth, (pixels - clock) / offsetHeight);
  const even = (side: number): number => 2 * Math.round(side / 2);
  return { width: even(offsetWidth * scale), height: even(offsetHeight * scale + clock) };
}

const outlineOf = ({ left, top, right, bottom }: DOMRect): string => `M${left} ${top}H${right}V${bottom}H${left}Z`;

const createContext = (size: Size): CanvasRenderingContext2D =>
  Object.assign(document.createElement('canvas'), size).getContext('2d', { willReadFrequently: true })!;

/** Most texts stay from one frame to the next, so each is masked only once. */
function remembering(mask: MaskTexts): MaskTexts {
  const known = new Map<string, string>();
  return async (texts) => {
    const fresh = texts.filter((text) => !known.has(text));
    if (fresh.length > 0) for (const [index, text] of (await mask(fresh)).entries()) known.set(fresh[index]!, text);
    return texts.map((text) => known.get(text)!);
  };
}

export class FrameCapturer {
  readonly #mask: MaskTexts;
  readonly #frame: CanvasRenderingContext2D;
  readonly #backdrop: CanvasRenderingContext2D;
  readonly #sprites = new Map<string, HTMLCanvasElement>();
  #backdropMarkup = '';
  #renderer: (Renderer & { key: string }) | null = null;

  constructor(size: Size, mask: MaskTexts) {
    this.#mask = remembering(mask);
    this.#frame = createContext(size);
    this.#backdrop = createContext(size);
  }

  /** Each capture draws on the same canvas. A view that has changed its size is fitted into it. */
  async capture(isPlaying: boolean): Promise<HTMLCanvasElement> {
    const ctx = this.#frame;
    const area = viewArea();
    const { x, y, width, height } = area.getBoundingClientRect();
    const clockTop = Math.round(ctx.canvas.height - CLOCK_SHARE * Math.max(ctx.canvas.width, ctx.canvas.height));
    const scale = Math.min(ctx.canvas.width / width, clockTop / height);
    const inFrame = (element: Element): DOMRect => {
      const box = element.getBoundingClientRect();
      return new DOMRect((box.x - x) * scale, (box.y - y) * scale, box.width * scale, box.height * scale);
    };
    const stage = inFrame(area.querySelector('#stage')!.parentElement!);
    const sprites = [...area.querySelectorAll<HTMLElement>(SPRITES)]
      .map((one) => ({
        markup: markupOf(one, CENTRED),
        box: inFrame(one),
        z: Number(getComputedStyle(one).zIndex) || 0,
      }))
      .sort((a, b) => a.z - b.z);
    await this.#drawBackdrop(area, scale);
    ctx.drawImage(this.#backdrop.canvas, 0, 0);
    ctx.save();
    const covered = [...area.querySelectorAll(ABOVE_CANVAS)].map(inFrame);
    ctx.clip(new Path2D([stage, ...covered].map(outlineOf).join('')), 'evenodd');
    for (const canvas of area.querySelectorAll<HTMLCanvasElement>(MOVING_CANVAS)) {
      const box = inFrame(canvas);
      if (canvas.width > 0) ctx.drawImage(canvas, box.x, box.y, box.width, box.height);
    }
    for (const arc of area.querySelectorAll<SVGCircleElement>(TIMER_ARCS))
      drawTimerArc(ctx, arc, inFrame(arc.ownerSVGElement!));
    for (const { markup, box } of sprites) {
      const bitmap = await this.#sprite(markup, box, scale);
      const [left, top] = [box.x + (box.width - bitmap.width) / 2, box.y + (box.height - bitmap.height) / 2];
      ctx.drawImage(bitmap, Math.round(left), Math.round(top));
    }
    ctx.restore();
    drawClockLine(ctx, clockTop, isPlaying);
    return ctx.canvas;
  }

  async #drawBackdrop(area: HTMLElement, scale: number): Promise<void> {
    const markup = frameMarkup(area, { omitted: `${SPRITES}, ${TIMER_ARCS}, ${MOVING_CANVAS}` });
    if (markup === this.#backdropMarkup) return;
    const image = await this.#render(markup);
    const ctx = this.#backdrop;
    ctx.fillStyle = getComputedStyle(area).backgroundColor;
    ctx.fillRect(0, 0, ctx.canvas.width, ctx.canvas.height);
    ctx.drawImage(image, 0, 0, image.width * scale, image.height * scale);
    this.#backdropMarkup = markup;
  }

  async #sprite(markup: string, box: Size, scale: number): Promise<HTMLCanvasElement> {
    const key = `${scale} ${markup}`;
    const known = this.#sprites.get(key);
    if (known) return known;
    const image = await this.#render(markup);
    const padded = (side: number): number => Math.ceil(side + 2 * SPRITE_MARGIN * scale);
    const ctx = createContext({ width: padded(box.width), height: padded(box.height) });
    ctx.setTransform(scale, 0, 0, scale, ctx.canvas.width / 2, ctx.canvas.height / 2);
    ctx.drawImage(image, -image.width / 2, -image.height / 2);
    this.#sprites.set(key, ctx.canvas);
    return ctx.canvas;
  }

  async #render(markup: string): Promise<HTMLImageElement> {
    // A view that loads during the export brings its own style sheet, and the styles hold for one size of the window.
    const key = `${pageSheets().length} ${innerWidth} ${innerHeight}`;
    if (this.#renderer?.key !== key) this.#renderer = { key, ...(await openFrameRenderer()) };
    return this.#renderer.image(await maskedMarkup(markup, this.#mask), { width: innerWidth, height: innerHeight });
  }
}
