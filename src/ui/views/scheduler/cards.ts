/**
 * Lays out the nodes' cards in the Scheduler view. Each is divided between its tasks and the scheduler's verdict on the
 * node, which stands below them, or beside them if the nodes are rows.
 */
import type { Box } from '../../state/geometry.ts';
import { type CardHead, cardHeads } from '../parts/card-head.ts';
import { type FilledArea, fillArea, fillEvenly } from '../parts/columns/fill.ts';
import type { ColumnFrame } from '../parts/columns/frame.ts';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { type Ruler, rulerOf } from '../shared/fit-text.ts';
import type { Measure } from '../shared/geometry.ts';
import type { SceneNode, SchedulerScene } from './scene.ts';

/** A node's card. `box` is its position in the diagram, and its other boxes are relative to that. */
export interface Card extends Pick<FilledArea, 'tiles' | 'headings'> {
  node: SceneNode;
  box: Box;
  head: CardHead;
  verdictBox: Box;
  /** The verdict's texts, each empty if no wording fits. `belief` is the leader's mistaken view of the node. */
  words: Record<'title' | 'belief' | 'reason', string>;
}

export const VERDICT_LINE_HEIGHT = 15;
const PADDING = 4;
const BELIEF_ICON = 17;
/** The share of a card's body that is kept for the verdict. */
const SHARE = { upright: 0.48, sideways: 0.52 } as const;

export function cardsOf(
  { nodes, subject }: SchedulerScene,
  { boxes, form, isSideways }: ColumnFrame,
  measure: Measure,
): Card[] {
  if (nodes.length === 0) return [];
  const { w, h } = boxes[0]!;
  const heads = cardHeads(nodes, form, { w: w - (isSideways ? PADDING : 0), h }, measure);
  const { body } = heads[0]!;
  const lines = Math.max(
    1,
    Math.min(form === 'wide' ? 2 : 4, Math.floor((body.h * SHARE.upright) / VERDICT_LINE_HEIGHT)),
  );
  const verdictSize = isSideways ? Math.round(body.w * SHARE.sideways) : lines * VERDICT_LINE_HEIGHT + 2 * PADDING;
  const box = isSideways ? { ...body, w: body.w - verdictSize - PADDING } : { ...body, h: body.h - verdictSize - 2 };
  const room = { box, rails: 0, isSideways, measure };
  const fillings = fillEvenly(nodes, (index, least) => fillArea(nodes[index]!.tiles, [room], least, subject));
  return nodes.map((node, index): Card => {
    const { tiles, headings } = fillings[index]!;
    const card = { node, box: boxes[index]!, head: heads[index]!, tiles, headings };
    if (isSideways) {
      const y = form === 'slim' ? 0 : body.y;
      const verdictBox = {
        x: body.x + body.w - verdictSize,
        y,
        w: verdictSize,
        h: h - y - (form === 'slim' ? 0 : PADDING),
      };
      return {
        ...card,
        verdictBox,
        words: fitVerdictTexts(node, verdictSize - 2 * PADDING, verdictBox.h, measure).words,
      };
    }
    // A long reason may take the room that the tasks have left.
    const free = h - Math.max(body.y, ...tiles.map((tile) => tile.box.y + tile.box.h)) - 2 - 2 * PADDING;
    const { words, height } = fitVerdictTexts(node, w - 2 * PADDING, free, measure);
    const footHeight = Math.max(verdictSize, height + 2 * PADDING);
    return { ...card, verdictBox: { x: 0, y: h - footHeight, w, h: footHeight }, words };
  });
}

/** Picks the longest wordings that fit: first the title, then the leader's belief about the node, then the reason. */
function fitVerdictTexts(
  { verdict, belief }: SceneNode,
  width: number,
  height: number,
  measure: Measure,
): { words: Card['words']; height: number } {
  const maxLines = Math.floor(height / VERDICT_LINE_HEIGHT);
  let usedLines = 0;
  const takeFitting = (wordings: readonly string[], weight: number, lines: number, indent = 0): string => {
    const linesOf = (text: string): number =>
      lineCount(text, width - indent, rulerOf(measure, SMALL_FONT_SIZE, weight));
    const text = wordings.find((one) => linesOf(one) <= Math.min(lines, maxLines - usedLines));
    usedLines += text ? linesOf(text) : 0;
    return text ?? '';
  };
  const title =
    takeFitting(verdict?.titles ?? [], 700, maxLines > 2 ? 2 : 1) || takeFitting(verdict?.titles ?? [], 700, 2);
  const words = {
    title,
    belief: verdict?.standing === 'rejected' ? '' : takeFitting(belief?.wordings ?? [], 700, 1, BELIEF_ICON),
    reason: takeFitting(verdict?.reasons.filter((one) => !title.endsWith(one)) ?? [], 400, maxLines),
  };
  return { words, height: usedLines * VERDICT_LINE_HEIGHT };
}

/** Returns the number of lines that a text wraps to, or infinity if a single word is too wide. */
function lineCount(text: string, width: number, ruler: Ruler): number {
  let [count, line] = [1, ''];
  for (const word of text.split(' ')) {
    if (ruler(word) > width) return Number.POSITIVE_INFINITY;
    const longer = line ? `${line} ${word}` : word;
    if (ruler(longer) <= width) line = longer;
    else [count, line] = [count + 1, word];
  }
  return count;
}
