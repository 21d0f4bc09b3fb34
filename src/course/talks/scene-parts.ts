/** Decides which layers, controls and drawings the class sees at a step of a scene. */
import { parseMove } from '../format/move.ts';
import { LAYERS, PAGE_PARTS, type PagePart, type RequestedDrawings } from '../format/page-parts.ts';
import { hiddenParts } from '../steps/step-parts.ts';
import { type Scene, sceneMoves } from './scene.ts';
import type { TalkPosition } from './talk.ts';

/** The caption is never hidden here, because the bar above the cluster decides itself when to show it. */
export const ALWAYS_SHOWN: readonly PagePart[] = ['cluster', 'caption'];

/**
 * Layers appear as in a lesson. But a scene plays itself, so it needs no control that it does not `show`, and `hide`
 * cannot take away anything that a student needs to go on.
 */
export function hiddenInScene(scene: Scene, index: number, networks?: readonly string[]): PagePart[] {
  const { show = [], hide = [] } = scene.steps[index]!;
  const unneeded = hiddenParts(scene, index, networks);
  const hasClients = scene.setup?.some((text) => parseMove(text).kind === 'clients');
  const layers = LAYERS.filter((layer) => !unneeded.includes(layer) || (layer === 'network' && hasClients));
  const unwanted = [...(scene.hide ?? []), ...hide];
  const shown = [...ALWAYS_SHOWN, ...show, ...layers.filter((layer) => !unwanted.includes(layer))];
  return PAGE_PARTS.filter((part) => !shown.includes(part));
}

/**
 * Returns the drawings at a position. Before a step has played, the `backends` drawing would give the answer away, and
 * `ranking` would show an older decision. So either is drawn only if the previous step drew the same.
 */
export function sceneDrawings({ steps }: Scene, { step, phase }: Omit<TalkPosition, 'stop'>): RequestedDrawings {
  const { draw = {} } = steps[step]!;
  if (phase === 'after' || sceneMoves(steps[step]!).length === 0) return draw;
  const drawnBefore: Partial<Record<string, string>> = steps[step - 1]?.draw ?? {};
  const isOutcome = (name: string): boolean => name === 'backends' || name === 'ranking';
  return Object.fromEntries(
    Object.entries(draw).filter(([name, subject]) => !isOutcome(name) || drawnBefore[name] === subject),
  );
}
