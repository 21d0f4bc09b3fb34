/** Exports the current view as PNG or SVG. */
import { t } from '@lingui/core/macro';
import { palettes } from '../../../look/palette.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { painted } from '../../../views/canvas/painted.ts';
import { viewCanvas, viewSvg } from './view-image.ts';

/** `scale` is the number of image pixels per CSS pixel. */
export async function viewAsDataUrl(scale = Math.max(2, devicePixelRatio)): Promise<HTMLCanvasElement> {
  await painted();
  return viewCanvas(scale);
}

export async function viewAsPng(): Promise<Blob> {
  const picture = await viewAsDataUrl();
  const blob = await new Promise<Blob | null>((resolve) => picture.toBlob(resolve));
  if (!blob) throw new Error(t`The browser cannot create an image of this size.`);
  return blob;
}

export async function viewAsSvg(): Promise<string> {
  await painted();
  const { theme, snapshot, start } = useCluster.getState();
  const title = `${start?.title ?? 'Swarmscope'}, ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`;
  const canvas = document.querySelector('#stage section[data-stage] canvas');
  if (!canvas) return viewSvg(title);
  const { canvasSvg } = await import('./canvas-svg.ts');
  return canvasSvg(canvas.getBoundingClientRect(), palettes[theme].stage, title);
}
