/**
 * The styles for painting the map: theme colours, service hues, fonts and the hatch of dead nodes. They are created once per theme
 * and device pixel ratio.
 */
import { type Identity, serviceIdentity, termIdentity } from '../../../look/identity.ts';
import { currentPalette, fontMono, fontUi, type Palette, type Theme } from '../../../look/palette.ts';
import type { Measure } from './layout.ts';

export type Context2D = CanvasRenderingContext2D;
/** A context of the page's canvas, or of an offscreen one for prerendered bitmaps. */
export type AnyContext2D = Context2D | OffscreenCanvasRenderingContext2D;

/** The colours of a message's shape. */
export interface ShapeInk {
  fill: string;
  /** The colour of text and details on the fill. */
  on: string;
  /** An outline that separates a pale hue from a light background. */
  edge?: string;
}

export interface MapStyle {
  theme: Theme;
  palette: Palette;
  service(hueIndex: number): Identity;
  term(term: number): Identity;
  /** Returns the same object for the same term; null gives the neutral colours. */
  ink(term: number | null): ShapeInk;
  /** The diagonal hatch of a dead node. */
  hatch: CanvasPattern | string;
}

export function createMapStyle(theme: Theme, ctx: Context2D): MapStyle {
  const palette = currentPalette(theme);
  const services = new Map<number, Identity>();
  const plain: ShapeInk = { fill: palette.t1, on: palette.onInverse };
  const terms = Array.from({ length: 6 }, (_, term): ShapeInk => {
    const { fill, ink, edge } = termIdentity(term, theme);
    return { fill, on: ink, edge };
  });
  return {
    theme,
    palette,
    service(hueIndex) {
      let identity = services.get(hueIndex);
      if (!identity) {
        identity = serviceIdentity(hueIndex, theme);
        services.set(hueIndex, identity);
      }
      return identity;
    },
    term: (term) => termIdentity(term, theme),
    ink: (term) => (term === null ? plain : terms[term % 6]!),
    hatch: hatchPattern(ctx, palette) ?? palette.ghost,
  };
}

/** Lines at 45 degrees, 7 px apart, in a tile that repeats without a seam. */
function hatchPattern(ctx: Context2D, palette: Palette): CanvasPattern | null {
  const side = 10;
  const density = 2;
  const tile = document.createElement('canvas');
  tile.width = side * density;
  tile.height = side * density;
  const pen = tile.getContext('2d');
  if (!pen) return null;
  pen.scale(density, density);
  pen.strokeStyle = palette.ghost;
  pen.globalAlpha = 0.5;
  pen.lineWidth = 1.2;
  pen.beginPath();
  for (const shift of [-side, 0, side]) {
    pen.moveTo(shift - 2, side + 2);
    pen.lineTo(shift + side + 2, -2);
  }
  pen.stroke();
  const pattern = ctx.createPattern(tile, 'repeat');
  pattern?.setTransform(new DOMMatrix().scale(1 / density));
  return pattern;
}

export type Family = 'ui' | 'mono';

/** Font string as a canvas wants it. */
export function fontOf(size: number, weight: number, family: Family = 'ui'): string {
  return `${weight} ${Math.round(size * 10) / 10}px ${family === 'ui' ? fontUi : fontMono}`;
}

export interface TextStyle {
  size: number;
  weight?: number;
  color: string;
  align?: CanvasTextAlign;
  family?: Family;
  /** The colour of a halo that separates the text from its background. */
  halo?: string;
}

/** Draws one line of text on its base line. */
export function drawText(ctx: Context2D, text: string, x: number, y: number, style: TextStyle): void {
  if (text === '') return;
  const font = fontOf(style.size, style.weight ?? 400, style.family);
  if (lastFont.get(ctx) !== font) {
    ctx.font = font;
    lastFont.set(ctx, font);
  }
  ctx.textAlign = style.align ?? 'left';
  if (style.halo) {
    ctx.strokeStyle = style.halo;
    ctx.lineWidth = 5;
    ctx.lineJoin = 'round';
    ctx.strokeText(text, x, y);
  }
  ctx.fillStyle = style.color;
  ctx.fillText(text, x, y);
}

/**
 * Caches each context's font, because setting it is slow. The entry is cleared when a canvas is resized or restored.
 */
const lastFont = new WeakMap<Context2D, string>();

/** After `restore()` or a resize the canvas has another font than we last set. */
export function forgetFont(ctx: Context2D): void {
  lastFont.delete(ctx);
}

/** Measures text on a canvas of its own. Width is proportional to size, so one width is cached per text and weight. */
export function createMeasure(): { measure: Measure; forget(): void } {
  const ctx = document.createElement('canvas').getContext('2d');
  const known = new Map<string, number>();
  const sample = 40;
  return {
    measure(text, size, weight) {
      const key = `${weight}|${text}`;
      let width = known.get(key);
      if (width === undefined) {
        if (!ctx) return text.length * size * 0.56;
        ctx.font = fontOf(sample, weight);
        width = ctx.measureText(text).width / sample;
        if (known.size > 5000) known.clear();
        known.set(key, width);
      }
      return width * size;
    },
    forget: () => known.clear(),
  };
}
