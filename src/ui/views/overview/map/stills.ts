/**
 * Still images of the map, which are moved and scaled while the user zooms a large cluster. Laying out and painting
 * tens of thousands of squares for every wheel event would take longer than a frame.
 */
import type { ViewTransform } from '../../../state/geometry.ts';
import type { PaintContext } from './paint-context.ts';

interface Still {
  canvas: HTMLCanvasElement;
  view: ViewTransform;
}

export class Stills {
  /** The whole map as a backdrop, and the view at the start of the zoom. */
  #whole: Still | null = null;
  #near: Still | null = null;

  forget(): void {
    this.#whole = null;
    this.#near = null;
  }

  /** Keeps what is on the canvas, painted for this view. */
  take(from: HTMLCanvasElement, view: ViewTransform): void {
    const canvas = (view.k === 1 ? this.#whole : this.#near)?.canvas ?? document.createElement('canvas');
    canvas.width = from.width;
    canvas.height = from.height;
    canvas.getContext('2d')?.drawImage(from, 0, 0);
    if (view.k === 1) this.#whole = { canvas, view };
    else this.#near = { canvas, view };
  }

  /** Paints the stills as this view would show them. Returns false if there are none. */
  paint({ ctx, view, palette, scene: { width, height } }: PaintContext): boolean {
    const stills = [this.#whole, this.#near].filter((still) => still !== null);
    if (stills.length === 0) return false;
    ctx.save();
    ctx.clearRect(0, 0, width, height);
    ctx.imageSmoothingQuality = 'low';
    for (const { canvas, view: from } of stills) {
      const scale = view.k / from.k;
      const [x, y] = [view.x - from.x * scale, view.y - from.y * scale];
      // The still below must not show through transparent areas.
      ctx.fillStyle = palette.stage;
      ctx.fillRect(x, y, width * scale, height * scale);
      ctx.drawImage(canvas, x, y, width * scale, height * scale);
    }
    ctx.restore();
    return true;
  }

  /** Drops the still of the previous view. */
  forgetNear(): void {
    this.#near = null;
  }
}
