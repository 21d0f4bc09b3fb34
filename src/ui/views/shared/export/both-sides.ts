/** Exports both clusters while two are compared, and otherwise the one that is shown. */
import { t } from '@lingui/core/macro';
import { escapeHtml } from '../../../../lib/escape-html.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { type FrameControls, useComparison } from '../../../state/comparison.ts';
import { nextFrame } from '../../../state/first-paint.ts';
import { sideBySide } from './side-by-side.ts';
import * as own from './side-exports.ts';
import type { MaskTexts } from './still.ts';

export type SideExports = typeof own;

export const exportsOf = (frame: FrameControls): Promise<SideExports> => frame.exports() as Promise<SideExports>;

/** Returns the exports of each side, and their names if there are two. */
export async function shownSides(): Promise<{ sides: SideExports[]; names: string[] }> {
  const { active, rightControls } = useComparison.getState();
  if (!active) return { sides: [own], names: [] };
  if (!rightControls) throw new Error(t`The other side has not loaded yet.`);
  return { sides: [own, await exportsOf(rightControls)], names: [active.left, active.right] };
}

/** The right side gets its snapshots through a port of its own, a moment later. */
export async function untilSidesAgree(): Promise<void> {
  const timeOf = (store = useCluster): number | undefined => store.getState().time.now;
  const isBehind = (): boolean => timeOf(useComparison.getState().rightStore ?? useCluster) !== timeOf();
  while (!useCluster.getState().time.playing && isBehind()) await nextFrame();
}

export async function pictureOfSides(
  draw: (side: SideExports) => Promise<HTMLCanvasElement>,
): Promise<HTMLCanvasElement> {
  const { sides, names } = await shownSides();
  await untilSidesAgree();
  const pictures = await Promise.all(sides.map((side) => side.untilPainted().then(() => draw(side))));
  return names.length > 0 ? sideBySide(pictures, names) : pictures[0]!;
}

const NAME_HEIGHT = 32;

/** Puts the two sides' documents into one. Null unless two clusters are compared. */
export async function svgOfSides(title: string, mask: MaskTexts): Promise<string | null> {
  const { sides, names } = await shownSides();
  if (names.length === 0) return null;
  let [width, height, parts] = [0, 0, ''];
  for (const [index, side] of sides.entries()) {
    const svg = await side.stillSvg(title, mask);
    const [, ownWidth, ownHeight] = /width="(\d+)" height="(\d+)"/.exec(svg)!.map(Number);
    parts += `<text x="${width + 20}" y="22" style="font: 650 15px var(--ui); fill: var(--t1)">${escapeHtml(names[index]!)}</text>`;
    parts += `<g transform="translate(${width} ${NAME_HEIGHT})">${svg}</g>`;
    [width, height] = [width + ownWidth!, Math.max(height, ownHeight! + NAME_HEIGHT)];
  }
  const { theme } = useCluster.getState();
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" data-theme="${theme}" style="background: var(--stage)">${parts}</svg>`;
}
