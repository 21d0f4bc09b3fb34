/**
 * The terms that labels and captions avoid until the course has introduced them. Like the language, this is a setting
 * of the page (`ui/state/pending-terms.ts`). Outside a built-in lesson or scene, every term counts as introduced.
 */

/** Each is an id of the glossary. */
export const LABEL_TERMS = [
  'raft',
  'quorum',
  'term',
  'log',
  'heartbeat',
  'orchestrator',
  'vxlan',
  'exit-code',
] as const;
export type LabelTerm = (typeof LABEL_TERMS)[number];

let pending: readonly LabelTerm[] = [];

export const isIntroduced = (term: LabelTerm): boolean => !pending.includes(term);

export function setPendingTerms(terms: readonly LabelTerm[]): void {
  pending = terms;
}
