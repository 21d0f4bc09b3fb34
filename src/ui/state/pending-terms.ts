/** Stores the glossary terms that the lesson or scene has yet to introduce. Labels use plain wording for them. */
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { LABEL_TERMS, type LabelTerm, setPendingTerms } from '../../diagnosis/words/introduced-terms.ts';

export const usePendingTerms = create<{ terms: readonly LabelTerm[] }>()(() => ({ terms: [] }));

/** Lets labels use only these terms of the glossary. With null, they use all. */
export function limitTerms(introduced: readonly string[] | null): void {
  const terms = introduced ? LABEL_TERMS.filter((term) => !introduced.includes(term)) : [];
  if (shallow(terms, usePendingTerms.getState().terms)) return;
  setPendingTerms(terms);
  usePendingTerms.setState({ terms });
}
