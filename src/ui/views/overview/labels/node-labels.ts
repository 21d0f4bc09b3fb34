/** The labels that are about one node: its badge, the scheduler's choice of it, and a lesson's flag. They stay above its card. */

import { t } from '@lingui/core/macro';
import type { GoalFlag } from '../../../../course/goals/goal-flags.ts';
import type { Measure } from '../../canvas/geometry.ts';
import { around } from '../../canvas/labels/place-labels.ts';
import type { Card, Layout } from '../layout/layout.ts';
import type { NodeModel } from '../model/model.ts';
import { gainTexts, type Rank } from '../model/ranking.ts';
import type { Session } from '../model/sessions.ts';
import type { Wish, Wording } from './label.ts';

const FLAG = { size: 12, frame: 28, height: 16 } as const;

/** Missed heartbeats take the badge of a node that was not chosen. */
export const shownRank = ({ rank, session }: NodeModel): Rank | null =>
  rank?.verdict === 'chosen' || !session?.missed ? rank : null;

type Missed = NonNullable<Session['missed']>;

const tallyText = ({ count, limit }: Missed): string => `${count}/${limit}`;

/** A narrow card has room for one heart and a tally. */
export const heartsBeside = (text: string, missed: Missed): number => (text === tallyText(missed) ? 1 : missed.limit);

export function nodeLabels(layout: Layout, measure: Measure, flags: readonly GoalFlag[]): Wish[] {
  const size = layout.density.label;
  return [...layout.cards.values()].flatMap((card) => {
    const { name: node, rank } = card.node;
    const wishes: Wish[] = [{ kind: 'badge', of: node, about: [node], places: badgePlaces(card, layout, measure) }];
    const flag = flags.find(({ on }) => on === `machine:${node}`)?.text;
    if (flag) {
      const w = measure(flag, FLAG.size, 400) + FLAG.frame;
      wishes.push({ kind: 'flag', of: node, places: above(card, flag, w, FLAG.height) });
    }
    if (rank?.isTurn && rank.task && !layout.openLeader) {
      const { task } = rank;
      const text = t`The scheduler picks ${node} for ${task}`;
      const [w, h] = [measure(text, size, 700) + 18, size + 9];
      // Where the lane is high enough, it keeps clear of the badge.
      wishes.push({
        kind: 'decision',
        of: node,
        places: [size + 5, 0].flatMap((lift) => [...above(card, text, w, h, lift)]),
      });
    }
    return wishes;
  });
}

/** Yields the places in the lane that reach over the card's middle, lowest first. */
function* above({ box, row }: Card, text: string, w: number, h: number, lift = 0): Generator<Wording> {
  for (let y = box.y - h - lift; y >= row.laneTop; y -= 4)
    yield* around({ text, x: box.x + (box.w - w) / 2, y, w, h }, w / 2 - 8);
}

/** A badge stands on its card's upper edge, and is no wider than the card. */
function badgePlaces({ node, box }: Card, { density }: Layout, measure: Measure): Wording[] {
  const { label: size, padding, isPinned } = density;
  const rank = shownRank(node);
  const missed = node.session?.missed;
  const count = missed?.count ?? 0;
  const texts = rank ? rankWordings(rank) : missed ? [t`${count} missed`, '', tallyText(missed)] : [];
  const h = size + (isPinned ? 3 : 5);
  const y = box.y + Math.min(padding - 1, Math.floor(h / 2)) - h;
  return texts.flatMap((text) => {
    const icons = rank ? Number(rank.verdict === 'rejected') : heartsBeside(text, missed!);
    const w = measure(text, size, 600) + size + icons * (size + 3);
    return w <= box.w ? { text, x: box.x + (box.w - w) / 2, y, w, h } : [];
  });
}

function rankWordings({ verdict, texts, task, given }: Rank): string[] {
  if (verdict === 'eligible') return texts;
  if (verdict === 'rejected') return [...(task ? [`${task}: ${texts[0]}`] : []), ...texts, ''];
  const gains = gainTexts(given, task);
  return [...texts.map((reason) => `${reason}: ${gains[0]}`), ...gains];
}
