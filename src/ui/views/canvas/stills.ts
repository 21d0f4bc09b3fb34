/**
 * Pictures of the map to be moved and stretched while a hand zooms a large cluster: laying out and painting tens of thousands of squares for every
 * turn of the wheel would take longer than a frame. When the hand rests, the map is painted as it should be.
 */
import type { View } from '../../state/geometry.ts';
import type { Brush } from './stage-look.ts';

interface Still {
  canvas: HTMLCanvasElement;
  view: View;
}

export class Stills {
  /** The map as a whole, under all else; and as it was when the hand began. */
  #whole: Still | null = null;
  #near: Still | null = null;

  forget(): void {
    this.#whole = null;
    this.#near = null;
  }

  /** Keeps what is on the canvas, painted for this view. */
  take(from: HTMLCanvasElement, view: View): void {
    const still = { canvas: copyOf(from, (view.k === 1 ? this.#whole : this.#near)?.canvas ?? null), view };
    if (view.k === 1) this.#whole = still;
    else this.#near = still;
  }

  /** Paints the stills as this view would show them. Returns false if there are none. */
  paint(brush: Brush, view: View, width: number, height: number, ground: string): boolean {
    const stills = [this.#whole, this.#near].filter((still) => still !== null);
    if (stills.length === 0) return false;
    brush.save();
    brush.clearRect(0, 0, width, height);
    brush.imageSmoothingQuality = 'low';
    for (const { canvas, view: from } of stills) {
      const scale = view.k / from.k;
      const [x, y] = [view.x - from.x * scale, view.y - from.y * scale];
      // Where a still has nothing to say, the one under it must not shine through.
      brush.fillStyle = ground;
      brush.fillRect(x, y, width * scale, height * scale);
      brush.drawImage(canvas, x, y, width * scale, height * scale);
    }
    brush.restore();
    return true;
  }

  /** The near one is of a part that is no longer looked at. */
  forgetNear(): void {
    this.#near = null;
  }
}

function copyOf(from: HTMLCanvasElement, into: HTMLCanvasElement | null): HTMLCanvasElement {
  const canvas = into ?? document.createElement('canvas');
  canvas.width = from.width;
  canvas.height = from.height;
  canvas.getContext('2d')?.drawImage(from, 0, 0);
  return canvas;
}
