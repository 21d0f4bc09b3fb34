/** What a chapter shows in place of its commands once it is a question or an exercise. */
import { t } from '@lingui/core/macro';
import { Check, Circle, Lightbulb, Plus, TriangleAlert, X } from 'lucide-react';
import type { JSX } from 'react';
import type { DraftChapter } from '../../../course/keep/draft.ts';
import type { Prediction } from '../../../course/keep/write-lesson.ts';
import type { TriedGoals } from '../../../protocol/kept-lecture.ts';
import { Button, RemoveButton } from '../../components/button.tsx';
import { lineField } from '../../components/control-classes.ts';
import { InlineText } from '../../player/text/lesson-text.tsx';
import { triedText } from './verdict.ts';

const MAX_WRONG = 5;
const ROW = 'flex items-center gap-2';

interface PredictionProps {
  chapter: DraftChapter;
  /** The right answer, as the replay has shown it. */
  right: string;
  wrong: readonly string[];
  /** `field` names the text that was typed into. */
  onChange(prediction: Prediction, field?: string): void;
}

export function PredictionFields({ chapter: { prediction }, right, wrong, onChange }: PredictionProps): JSX.Element {
  const { question } = prediction;
  return (
    <fieldset aria-label={t`Prediction`} className="min-w-0 flex-none space-y-1">
      <input
        aria-label={t`Question`}
        maxLength={400}
        value={question}
        onChange={({ target }) => onChange({ ...prediction, question: target.value }, 'question')}
        className={`${lineField} w-full font-[650]`}
      />
      <div className={`${ROW} min-h-6`}>
        <Check size={16} role="img" aria-label={t`Right answer`} className="flex-none text-good" />
        <p className="min-w-0 flex-1">
          <InlineText text={right} />
        </p>
        {wrong.length < MAX_WRONG && (
          <Button
            variant="quiet"
            size="small"
            icon={Plus}
            onClick={() => onChange({ question, wrong: [...wrong, ''] })}
          >
            {t`Add a wrong answer`}
          </Button>
        )}
      </div>
      {[...wrong.entries()].map(([index, answer]) => {
        const number = index + 1;
        return (
          <div key={number} className={ROW}>
            <X size={16} aria-hidden="true" className="flex-none text-t3" />
            <input
              aria-label={t`Wrong answer ${number}`}
              maxLength={200}
              value={answer}
              onChange={({ target }) =>
                onChange({ question, wrong: wrong.with(index, target.value) }, `wrong ${index}`)
              }
              className={`${lineField} min-w-0 flex-1`}
            />
            <RemoveButton
              aria-label={t`Remove wrong answer ${number}`}
              onClick={() => onChange({ question, wrong: wrong.toSpliced(index, 1) })}
            />
          </div>
        );
      })}
    </fieldset>
  );
}

export function GoalList({ tried }: { tried: TriedGoals | undefined }): JSX.Element {
  const settings = tried?.unchecked.join('; ');
  const hints = tried?.hints.filter(({ when }) => !when) ?? [];
  return (
    <fieldset aria-label={t`Goals`} className="min-w-0 flex-none space-y-1">
      <p className={`font-[650] ${tried?.fault ? 'text-danger' : ''}`}>
        {tried ? triedText(tried) : t`Trying the goals…`}
      </p>
      {settings && (
        <p className="flex items-baseline gap-2 wrap-anywhere">
          <TriangleAlert size={12} aria-hidden="true" className="flex-none" />
          {t`Not checked: ${settings}`}
        </p>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls. */}
      <ul tabIndex={0} className="max-h-[max(96px,17dvh)] overflow-y-auto">
        {tried?.goals.map(({ say }) => (
          <li key={say} className="flex items-baseline gap-2 wrap-anywhere">
            <Circle size={12} aria-hidden="true" className="flex-none text-t3" />
            <span>
              <InlineText text={say} />
            </span>
          </li>
        ))}
        {hints.map(({ say }) => (
          <li key={say} className="flex items-baseline gap-2 text-t2 wrap-anywhere">
            <Lightbulb size={12} role="img" aria-label={t`Hint`} className="flex-none" />
            <span>
              <InlineText text={say} />
            </span>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}
