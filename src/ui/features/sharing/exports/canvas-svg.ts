/** Paints the canvas of a large cluster again as vector graphics, so that its SVG export is not a bitmap. */

import { escapeHtml } from '../../../../lib/escape-html.ts';
import { fontUi, type Palette } from '../../../look/palette.ts';
import { MapPainter } from '../../../views/overview/map/map-painter.ts';
import { SvgContext } from './svg-context.ts';

const LINE_HEIGHT = 22;
const MARGIN = 12;

export function canvasSvg({ width, height }: DOMRect, palette: Palette, title: string, caption: string): string {
  const [captionLayer, lowerLayer, upperLayer, measurer] = [
    new SvgContext(),
    new SvgContext(),
    new SvgContext(),
    new SvgContext(),
  ];
  const measure = (text: string, size: number, weight: number): number => {
    measurer.font = `${weight} ${size}px ${fontUi}`;
    return measurer.measureText(text).width;
  };
  const painter = new MapPainter(canvasFor(lowerLayer), canvasFor(upperLayer), measure, () => {});
  // Resizing makes the painter draw the map into the two layers.
  painter.resize(width, height, 1);
  painter.dispose();
  Object.assign(captionLayer, { font: `450 17px ${fontUi}`, fillStyle: palette.t1 });
  const lines = wrap(caption, (line) => captionLayer.measureText(line).width <= width - 2 * MARGIN);
  for (const [index, line] of lines.entries()) captionLayer.fillText(line, MARGIN, (index + 1) * LINE_HEIGHT);
  const top = lines.length * LINE_HEIGHT + MARGIN;
  const size = `width="${width}" height="${top + height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${top + height}">
<title>${escapeHtml(title)}</title>
<rect ${size} fill="${palette.stage}"/>
${captionLayer.markup()}
<svg y="${top}" width="${width}" height="${height}">${lowerLayer.markup()}${upperLayer.markup()}</svg>
</svg>`;
}

function wrap(text: string, fits: (line: string) => boolean): string[] {
  const lines: string[] = [];
  for (const word of text.split(' '))
    lines.push(lines.length > 0 && fits(`${lines.at(-1)} ${word}`) ? `${lines.pop()} ${word}` : word);
  return lines;
}

/** Returns a canvas whose 2D context writes SVG. */
function canvasFor(ctx: SvgContext): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.getContext = (() => ctx) as unknown as HTMLCanvasElement['getContext'];
  return canvas;
}
