/** Formats grades, help and lesson texts for the class results. */

import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { i18n } from '#i18n';
import type { Text } from '../../../../course/format/blocks.ts';
import { blocksOf, type Step } from '../../../../course/format/lesson.ts';
import { readInline } from '../../../../course/format/markdown/read-inline.ts';
import type { ChallengeGrade } from '../../../../course/grading/grade.ts';
import { Code } from '../../../components/code.tsx';
import { inlineCode } from '../../../components/surfaces.ts';

export function stateText(state: ChallengeGrade['state']): string {
  return {
    passed: t`passed`,
    shown: t`Show me`,
    unmet: t`goal not met`,
    open: t`not finished`,
    unreadable: t`cannot be replayed`,
  }[state];
}

/** Returns an empty text if no help was used. */
export function helpText({ hints, solutions = 0 }: { hints: number; solutions?: number }): string {
  const hintText = plural(hints, { one: '# hint', other: '# hints' });
  return [hints > 0 && hintText, solutions > 0 && t`${solutions} × Show me`].filter(Boolean).join(', ');
}

export function pointsText({ points, total }: { points: number; total: number }): string {
  const earned = points.toLocaleString(i18n.locale);
  return t`${earned} of ${plural(total, { one: '# point', other: '# points' })}`;
}

/** Renders a line of a lesson with its code. Links and names stay text, because the lesson's cluster is not shown. */
export function StaticText({ text }: { text: string | Text }): JSX.Element[] {
  return [...(typeof text === 'string' ? readInline(text) : text).entries()].map(([index, inline]) =>
    inline.kind === 'code' ? (
      <Code key={index} className={inlineCode}>
        {inline.text}
      </Code>
    ) : (
      <span key={index}>{inline.text}</span>
    ),
  );
}

/** Renders a step's question with the paragraph before it, without which "What happens next?" would be unclear. */
export function QuestionText({ step }: { step: Step }): JSX.Element {
  const blocks = blocksOf(step);
  const precedingBlock = blocks[blocks.findIndex(({ kind }) => kind === 'question') - 1];
  return (
    <>
      {precedingBlock?.kind === 'paragraph' && (
        <span className="font-normal">
          <StaticText text={precedingBlock.text} />{' '}
        </span>
      )}
      <StaticText text={step.predict?.question ?? step.title} />
    </>
  );
}
