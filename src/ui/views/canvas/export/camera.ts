/**
 * Draws the view with its caption, or a scene's band, on a canvas. From one frame to the next, mostly just marks and timers
 * move. So the rest is rendered only when its markup has changed, and each look of a mark only once.
 */
import { t } from '@lingui/core/macro';
import { markupOf, openRenderer, pageSheets, type Renderer, type Size } from './markup-image.ts';
import { drawTimerArc, TIMER_ARCS } from './timer-arc.ts';

export type Controls = 'shown' | 'hidden';

const SPRITES = '[data-marks] > div';
/** Room around a sprite's box for its outline and shadow. */
const SPRITE_MARGIN = 16;
const CENTRED = { left: '50%', top: '50%', translate: '-50% -50%', transform: 'none' };

/** Controls keep their room, so that the picture is laid out as on the page. The classes are those of `Button`. */
const NO_CONTROLS = `[data-view-area] :is([data-control]:not([data-caption]), [role="tablist"], button.inline-flex.rounded-control) { visibility: hidden }`;

function viewArea(): HTMLElement {
  const area = document.querySelector<HTMLElement>('[data-view-area]');
  if (!area?.offsetHeight) throw new Error(t`The page shows no cluster.`);
  return area;
}

/** Scales the view to `pixels` on its longer side. H.264 needs even sides. */
export function frameSize(pixels: number): Size {
  const { offsetWidth, offsetHeight } = viewArea();
  const scaled = (side: number): number => 2 * Math.round((side * pixels) / Math.max(offsetWidth, offsetHeight) / 2);
  return { width: scaled(offsetWidth), height: scaled(offsetHeight) };
}

const contextOf = (size: Size): CanvasRenderingContext2D =>
  Object.assign(document.createElement('canvas'), size).getContext('2d', { willReadFrequently: true })!;

export class Camera {
  readonly #frame: CanvasRenderingContext2D;
  readonly #backdrop: CanvasRenderingContext2D;
  readonly #css: string;
  readonly #sprites = new Map<string, HTMLCanvasElement>();
  #backdropMarkup = '';
  #renderer: (Renderer & { key: string }) | null = null;

  constructor(size: Size, controls: Controls) {
    this.#frame = contextOf(size);
    this.#backdrop = contextOf(size);
    this.#css = controls === 'hidden' ? NO_CONTROLS : '';
  }

  /** Each capture draws on the same canvas. A view that has changed its size is fitted into it. */
  async capture(): Promise<HTMLCanvasElement> {
    const ctx = this.#frame;
    const area = viewArea();
    const { x, y, width, height } = area.getBoundingClientRect();
    const scale = Math.min(ctx.canvas.width / width, ctx.canvas.height / height);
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
    ctx.clip(new Path2D(`M${stage.left} ${stage.top}H${stage.right}V${stage.bottom}H${stage.left}Z`));
    for (const arc of area.querySelectorAll<SVGCircleElement>(TIMER_ARCS))
      drawTimerArc(ctx, arc, inFrame(arc.ownerSVGElement!));
    for (const { markup, box } of sprites) {
      const bitmap = await this.#sprite(markup, box, scale);
      const [left, top] = [box.x + (box.width - bitmap.width) / 2, box.y + (box.height - bitmap.height) / 2];
      ctx.drawImage(bitmap, Math.round(left), Math.round(top));
    }
    ctx.restore();
    return ctx.canvas;
  }

  async #drawBackdrop(area: HTMLElement, scale: number): Promise<void> {
    const { width, height, backgroundColor } = getComputedStyle(area);
    const markup = markupOf(area, { left: '0', top: '0', width, height }, `${SPRITES}, ${TIMER_ARCS}`);
    if (markup === this.#backdropMarkup) return;
    const image = await this.#render(markup);
    const ctx = this.#backdrop;
    ctx.fillStyle = backgroundColor;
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
    const ctx = contextOf({ width: padded(box.width), height: padded(box.height) });
    ctx.setTransform(scale, 0, 0, scale, ctx.canvas.width / 2, ctx.canvas.height / 2);
    ctx.drawImage(image, -image.width / 2, -image.height / 2);
    this.#sprites.set(key, ctx.canvas);
    return ctx.canvas;
  }

  async #render(markup: string): Promise<HTMLImageElement> {
    // A view that loads during the export brings its own style sheet, and the styles hold for one size of the window.
    const key = `${pageSheets().length} ${innerWidth} ${innerHeight}`;
    if (this.#renderer?.key !== key) this.#renderer = { key, ...(await openRenderer(this.#css)) };
    return this.#renderer.image(markup, { width: innerWidth, height: innerHeight });
  }
}
