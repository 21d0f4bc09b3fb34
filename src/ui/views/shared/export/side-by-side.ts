/** Joins the pictures of two clusters, under their names if there are any. */
import { currentPalette, fontUi } from '../../../look/palette.ts';
import { useCluster } from '../../../state/cluster-store.ts';

/** The height of the names, as a share of that of the pictures. */
const NAME_SHARE = 0.07;

export function sideBySide(pictures: readonly HTMLCanvasElement[], names: readonly string[]): HTMLCanvasElement {
  const tallest = Math.max(...pictures.map(({ height }) => height));
  const top = names.length > 0 ? Math.round(tallest * NAME_SHARE) : 0;
  const width = pictures.reduce((sum, picture) => sum + picture.width, 0);
  const canvas = Object.assign(document.createElement('canvas'), { width, height: top + tallest });
  const ctx = canvas.getContext('2d')!;
  const palette = currentPalette(useCluster.getState().theme);
  ctx.fillStyle = palette.stage;
  ctx.fillRect(0, 0, width, canvas.height);
  Object.assign(ctx, { fillStyle: palette.t1, font: `650 ${top * 0.55}px ${fontUi}`, textBaseline: 'middle' });
  let left = 0;
  for (const [index, picture] of pictures.entries()) {
    ctx.fillText(names[index] ?? '', left + top / 2, top * 0.6, picture.width - top);
    ctx.drawImage(picture, left, top);
    left += picture.width;
  }
  return canvas;
}
