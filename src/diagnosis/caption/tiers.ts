/**
 * Lists the priorities ("tiers") of the topics for the caption, the text that explains the cluster, highest first.
 * `candidates.ts` gives each topic a tier, and `caption-choice.ts` shows one from the highest tier that has any.
 * diagnosis/caption/README.md explains each tier.
 *
 * - `order`: which of the tier's candidates wins. Findings arrive with the most harmful first, and `listed` keeps that.
 * - `takesSurprise`: a sentence about an unexpected side effect may replace the second line.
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
