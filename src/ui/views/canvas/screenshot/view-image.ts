/** Makes images of the current view, whether it is drawn as elements, on canvases or both. Import it lazily. */
import { domToCanvas, domToForeignObjectSvg, type Options } from 'modern-screenshot';
import { embeddedFontCss } from './embedded-fonts.ts';

async function viewAndOptions(scale: number): Promise<[HTMLElement, Options]> {
  const font = { cssText: await embeddedFontCss() };
  const stage = document.getElementById('stage');
  if (!stage) throw new Error('The page has no view to make an image of.');
  const backgroundColor = getComputedStyle(stage).getPropertyValue('--stage');
  // A canvas without pixels cannot be copied.
  const filter = (node: Node): boolean => !(node instanceof HTMLCanvasElement && node.width === 0);
  return [stage, { scale, font, backgroundColor, filter, width: stage.offsetWidth, height: stage.offsetHeight }];
}

/** Draws the view on a new canvas with `scale` pixels per CSS pixel. */
export async function viewCanvas(scale: number): Promise<HTMLCanvasElement> {
  return domToCanvas(...(await viewAndOptions(scale)));
}

/** Returns the view as an SVG document with its fonts embedded. It uses `foreignObject`, which needs a browser to display. */
export async function viewSvg(title: string): Promise<string> {
  const svg = await domToForeignObjectSvg(...(await viewAndOptions(1)));
  const heading = document.createElementNS('http://www.w3.org/2000/svg', 'title');
  heading.textContent = title;
  svg.prepend(heading);
  return new XMLSerializer().serializeToString(svg);
}
