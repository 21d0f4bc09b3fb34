/** Exports the current view as SVG. */

import { palettes } from '../../../look/palette.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { svgOfSides } from '../../../views/shared/export/both-sides.ts';
import { captionText } from '../../../views/shared/export/frame.ts';
import { type MaskTexts, stillSvg } from '../../../views/shared/export/still.ts';
import { untilPainted } from '../../../views/shared/painted.ts';

export async function viewAsSvg(mask: MaskTexts): Promise<string> {
  await untilPainted();
  const { theme, snapshot, start: scenario } = useCluster.getState();
  const title = `${scenario?.title ?? 'Swarmscope'}, ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`;
  const both = await svgOfSides(title, mask);
  if (both) return both;
  const canvas = document.querySelector('#stage section[data-stage] canvas');
  if (!canvas) return stillSvg(title, mask);
  const { canvasSvg } = await import('./canvas-svg.ts');
  const [caption] = await mask([captionText()]);
  return canvasSvg(canvas.getBoundingClientRect(), palettes[theme], title, caption!);
}
