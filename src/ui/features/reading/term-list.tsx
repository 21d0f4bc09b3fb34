/** The glossary of a static lesson page, with the terms that the page links to. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { textsOf } from '../../../course/format/blocks.ts';
import type { Lesson } from '../../../course/format/lesson.ts';
import { glossary, TERM_IDS, type TermId } from '../../../course/glossary/glossary.ts';
import { readableSteps } from '../../../course/reading/readable.ts';

/** Returns the terms that the lessons use, in glossary order, where each builds on those before it. */
export function termsOf(lessons: readonly Lesson[]): TermId[] {
  const inlines = lessons.flatMap(readableSteps).flatMap(({ blocks }) => blocks.flatMap(textsOf).flat());
  return TERM_IDS.filter((id) => inlines.some((inline) => inline.kind === 'term' && inline.term === id));
}

const sentences = new Intl.Segmenter('en', { granularity: 'sentence' });
const firstSentence = (text: string): string => sentences.segment(text).containing(0)?.segment ?? text;

export function TermList({ terms, isBrief = false }: { terms: readonly TermId[]; isBrief?: boolean }): JSX.Element {
  return (
    <section className="terms">
      <h2>{t`Glossary`}</h2>
      <dl>
        {terms.map((id) => (
          <div key={id} id={`term-${id}`}>
            <dt>{glossary[id].name}</dt>{' '}
            <dd>{isBrief ? firstSentence(glossary[id].definition) : glossary[id].definition}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
