/** Finds the tasks or nodes that the caption's headline names (its "subject"), for the Overview to highlight. */
import { useShallow } from 'zustand/react/shallow';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useHeadline } from '../../state/caption-subject.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { subjectOf } from './model/subject.ts';
import type { ModelState } from './model/use-model.ts';

export interface Subject {
  /** The objects that are highlighted as the caption's subject. */
  refs: readonly ObjectRef[];
  /** The caption is about something in particular, or about a problem, so the labels of steady traffic wait. */
  isUrgent: boolean;
}

export function useSubject(model: ModelState): Subject {
  const hasCaption = useHiddenParts(({ hidden }) => !hidden.includes('caption'));
  const isShown = hasCaption && model !== null && model !== 'too large';
  const refs = useHeadline(useShallow(({ words }) => (isShown ? subjectOf(model, words) : [])));
  const isAlarming = useHeadline((headline) => isShown && headline.isAlarming);
  return { refs, isUrgent: isAlarming || refs.length > 0 };
}
