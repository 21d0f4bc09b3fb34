/** Paints the canvas of a large cluster again as vector graphics, so that its SVG export is not a bitmap. */

import { useCluster } from '../../../state/cluster-store.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import { MapPainter } from '../../../views/overview/map/map-painter.ts';
import { SvgContext } from './svg-context.ts';

export async function canvasSvg({ width, height }: DOMRect, background: string, title: string): Promise<string> {
  const [lower, upper] = [new SvgContext(width, height), new SvgContext(width, height)];
  const { snapshot, theme, selection, time } = useCluster.getState();
  const painter = new MapPainter(canvasFor(lower), canvasFor(upper), virtualNow, () => {});
  painter.update({
    snapshot,
    theme,
    selection,
    picked: [],
    hover: null,
    focus: null,
    reducedMotion: false,
    playing: time.playing,
    rate: time.rate,
  });
  painter.resize(width, height, 1);
  painter.dispose();
  // Both layers go into one document, so their ids must differ.
  const overlay = upper
    .text('none', title)
    .replace(/^<svg[^>]*>\n<title>.*<\/title>/, '')
    .replace(/<\/svg>$/, '')
    .replaceAll(/(id="|url\(#)(clip|pattern)/g, '$1over-$2');
  return lower.text(background, title).replace(/<\/svg>$/, () => `${overlay}</svg>`);
}

/** Returns a canvas whose 2D context writes SVG. */
function canvasFor(ctx: SvgContext): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.getContext = (() => ctx) as unknown as HTMLCanvasElement['getContext'];
  return canvas;
}
