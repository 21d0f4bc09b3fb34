/** Exports the current view as a PNG or SVG image, whether it is drawn as elements, on canvases or both. */
import { t } from '@lingui/core/macro';
import { maskPrivateValues } from '../../../actions/mask-private-values.ts';
import type { Size } from '../element-size.ts';
import { frameMarkup, openFrameRenderer, stage, viewArea } from './frame.ts';

/** WebKit can draw an SVG before the bitmaps in it are ready, and has no event for that. */
const BITMAP_WAIT_MS = 250;
const UNSCROLLED = '#stage { transform: none !important }';

/** Replaces the private values in the texts of a picture. */
export type MaskTexts = (texts: string[]) => Promise<string[]>;

/** Every picture and clip is masked with this, unless its caller passes another. */
export const maskTexts: MaskTexts = (texts) => maskPrivateValues(texts, 'export');

/** A caption or a tooltip can quote a log line or an error. */
export async function maskedMarkup(markup: string, mask: MaskTexts): Promise<string> {
  const document = new DOMParser().parseFromString(markup, 'application/xml');
  const nodes: Node[] = [];
  for (const element of document.querySelectorAll('*:not(style)')) {
    const labels = ['title', 'aria-label'].flatMap((name) => element.getAttributeNode(name) ?? []);
    nodes.push(...labels, ...[...element.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE));
  }
  const texts = await mask(nodes.map(({ nodeValue }) => nodeValue!));
  if (nodes.every(({ nodeValue }, index) => nodeValue === texts[index])) return markup;
  for (const [index, node] of nodes.entries()) node.nodeValue = texts[index]!;
  return new XMLSerializer().serializeToString(document);
}

/** Returns the markup and size of the image, including what a low window has scrolled out of sight. */
async function markupAndSize(part: HTMLElement, mask = maskTexts): Promise<[string, Size]> {
  const extraHeight = part === stage() ? 0 : stage().offsetHeight - stage().parentElement!.offsetHeight;
  const { width, height } = part.getBoundingClientRect();
  const size = { width: Math.floor(width), height: Math.floor(height * (1 + extraHeight / part.offsetHeight)) };
  const markup = frameMarkup(part, { extraHeight });
  return [await maskedMarkup(markup, mask), size];
}

/** The canvas has `pixels` on its longer side, or else at least two for each pixel of the page. */
export async function stillCanvas(part: HTMLElement, pixels?: number, mask?: MaskTexts): Promise<HTMLCanvasElement> {
  const renderer = await openFrameRenderer(UNSCROLLED);
  const [markup, size] = await markupAndSize(part, mask);
  const image = await renderer.image(markup, size);
  const scale = pixels ? pixels / Math.max(size.width, size.height) : Math.max(2, devicePixelRatio);
  const [width, height] = [Math.round(size.width * scale), Math.round(size.height * scale)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const draw = (): void => canvas.getContext('2d')!.drawImage(image, 0, 0, width, height);
  draw();
  if (markup.includes('data:image/')) {
    // biome-ignore lint/style/noRestrictedGlobals: this waits for the browser, not for anything in the cluster.
    await new Promise((resolve) => setTimeout(resolve, BITMAP_WAIT_MS));
    draw();
  }
  return canvas;
}

export const viewCanvas = (pixels?: number, mask?: MaskTexts): Promise<HTMLCanvasElement> =>
  stillCanvas(viewArea(), pixels, mask);

export const stageCanvas = (pixels?: number, mask?: MaskTexts): Promise<HTMLCanvasElement> =>
  stillCanvas(stage(), pixels, mask);

export const stillPng = async (pixels?: number): Promise<Blob> => pngOf(await viewCanvas(pixels));

export async function pngOf(canvas: HTMLCanvasElement): Promise<Blob> {
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (!png) throw new Error(t`The browser cannot create an image of this size.`);
  return png;
}

export async function stillSvg(title: string, mask: MaskTexts): Promise<string> {
  return (await openFrameRenderer(UNSCROLLED)).svg(...(await markupAndSize(viewArea(), mask)), title);
}
