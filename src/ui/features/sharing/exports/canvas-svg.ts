/** Paints the canvas of a large cluster again as vector graphics, so that its SVG export is not a bitmap. */

import { fontUi } from '../../../look/palette.ts';
import { MapPainter } from '../../../views/overview/map/map-painter.ts';
import { SvgContext } from './svg-context.ts';

export async function canvasSvg({ width, height }: DOMRect, background: string, title: string): Promise<string> {
  const [lower, upper] = [new SvgContext(width, height), new SvgContext(width, height)];
  const ruler = new SvgContext(width, height);
  const measure = (text: string, size: number, weight: number): number => {
    ruler.font = `${weight} ${size}px ${fontUi}`;
    return ruler.measureText(text).width;
  };
  const painter = new MapPainter(canvasFor(lower), canvasFor(upper), measure, () => {});
  painter.resize(width, height, 1);
  painter.dispose();
  const overlay = upper
    .text('none', title)
    .replace(/^<svg[^>]*>\n<title>.*<\/title>/, '')
    .replace(/<\/svg>$/, '');
  return lower.text(background, title).replace(/<\/svg>$/, () => `${overlay}</svg>`);
}

/** Returns a canvas whose 2D context writes SVG. */
function canvasFor(ctx: SvgContext): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.getContext = (() => ctx) as unknown as HTMLCanvasElement['getContext'];
  return canvas;
}
