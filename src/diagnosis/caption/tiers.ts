/**
 * The one table that ranks the candidates for the caption, highest tier first. The README gives the reason for each tier.
 *
 * - `order`: which of the tier's candidates wins. Findings arrive with the most harmful first, and `listed` keeps that order.
 * - `takesSurprise`: a surprise may replace its second line.
 */
export const TIERS = [
  { name: 'exploring', order: 'listed', takesSurprise: false },
  { name: 'answer', order: 'newest', takesSurprise: false },
  { name: 'hold-up', order: 'listed', takesSurprise: false },
  { name: 'step', order: 'newest', takesSurprise: true },
  { name: 'problem', order: 'listed', takesSurprise: true },
  { name: 'news', order: 'newest', takesSurprise: true },
  { name: 'worked-around', order: 'listed', takesSurprise: true },
  { name: 'note', order: 'listed', takesSurprise: true },
  { name: 'summary', order: 'listed', takesSurprise: true },
] as const;

export type Tier = (typeof TIERS)[number]['name'];
