/** Proposes positions for a node's labels: the leader's belief, the scheduler's verdict and a lesson's goal. */

import { t } from '@lingui/core/macro';
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import { SMALL_FONT_SIZE } from '../../parts/sizes.ts';
import type { Measure } from '../../shared/geometry.ts';
import type { Card, Layout } from '../layout/layout.ts';
import { gainTexts, type Rank } from '../model/ranking.ts';
import type { LabelRequest, TextBox } from './label.ts';

const HEIGHT = 19;
/** The widths of a label's padding, and of an icon with its space. */
const [PADDING, ICON] = [12, 17];

/**
 * Returns each label's candidate boxes. A `rank` is the scheduler's verdict on a node, a `belief` is the leader's
 * mistaken view of it, and a `flag` marks a lesson's goal. None is shown while the user steps through a request.
 */
export function nodeLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[]): LabelRequest[] {
  if (layout.model.following) return [];
  return [...layout.cards.values()].flatMap((card) => {
    const { name: of, rank, belief } = card.node;
    const request = (
      kind: LabelRequest['kind'],
      texts: readonly string[],
      iconWidthOf: (text: string) => number,
    ): LabelRequest => {
      const sized = texts.map((text) => ({
        text,
        w: measure(text, SMALL_FONT_SIZE, 600) + PADDING + iconWidthOf(text),
        h: HEIGHT,
      }));
      return { kind, of, places: candidateBoxes(layout, card, sized) };
    };
    const flag = flags.find(({ on }) => on === `machine:${of}`)?.text;
    const requests: LabelRequest[] = [];
    // A belief replaces a rejection, because the leader's mistake about a node matters more than the verdict on it.
    const hasRank = rank && !(belief && rank.verdict === 'rejected');
    // A card that is too small for words gets a verdict only if its node was chosen.
    const hasRoom = rank?.verdict === 'chosen' || (layout.form !== 'slim' && card.box.w >= 80);
    if (hasRank && hasRoom)
      requests.push(request('rank', verdictTexts(rank), () => (rank.verdict === 'rejected' ? ICON : 0)));
    if (belief && !hasRank && !layout.model.isSending) requests.push(request('belief', belief.wordings, () => ICON));
    if (flag) requests.push({ ...request('flag', [flag, t`Goal`], () => ICON), about: [of] });
    return requests;
  });
}

/** Yields a label's candidates: above an upright card, lowest first, or in the free space of a sideways one. */
function* candidateBoxes(
  { isSideways, tasksEnd }: Layout,
  { box }: Card,
  sized: Omit<TextBox, 'x' | 'y'>[],
): Generator<TextBox> {
  const right = isSideways ? tasksEnd + 20 : box.x + box.w;
  const tops = isSideways
    ? [box.y + box.h - HEIGHT - 2, box.y + (box.h - HEIGHT) / 2, box.y + 4, box.y + box.h - HEIGHT + 4]
    : [-3, -17, -25, -38, -46].map((lift) => box.y + lift - HEIGHT);
  for (const y of tops)
    for (const label of sized.filter(({ w }) => w <= box.w + 2))
      for (let x = right - label.w; x >= box.x - 2; x -= 12) yield { ...label, x, y };
}

function verdictTexts({ verdict, texts, task, given }: Rank): string[] {
  if (verdict === 'eligible') return texts;
  if (verdict === 'rejected') return [...texts, ''];
  const gains = gainTexts(given, task);
  return [...texts.map((reason) => `${reason}: ${gains[0]}`), ...gains];
}
