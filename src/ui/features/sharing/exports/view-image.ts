/** Makes images of the current view, whether it is drawn as elements, on canvases or both. Import it lazily. */
import { markupOf, openRenderer, type Size } from '../../../views/canvas/export/markup-image.ts';

const FILLING = { left: '0', top: '0', width: '100%', height: '100%', background: 'var(--stage)' };

/** WebKit can draw an SVG before the bitmaps in it are ready, and has no event for that. */
const BITMAP_WAIT_MS = 250;

function markupAndSize(): [string, Size] {
  const stage = document.getElementById('stage');
  if (!stage) throw new Error('The page has no view to make an image of.');
  return [markupOf(stage, FILLING), { width: stage.offsetWidth, height: stage.offsetHeight }];
}

/** Draws the view on a new canvas with `scale` pixels per CSS pixel. */
export async function viewCanvas(scale: number): Promise<HTMLCanvasElement> {
  const renderer = await openRenderer();
  const [markup, size] = markupAndSize();
  const image = await renderer.image(markup, size);
  const canvas = Object.assign(document.createElement('canvas'), {
    width: image.width * scale,
    height: image.height * scale,
  });
  const draw = (): void => canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  draw();
  if (markup.includes('data:image/')) {
    await new Promise((resolve) => setTimeout(resolve, BITMAP_WAIT_MS));
    draw();
  }
  return canvas;
}

export async function viewSvg(title: string): Promise<string> {
  return (await openRenderer()).svg(...markupAndSize(), title);
}
