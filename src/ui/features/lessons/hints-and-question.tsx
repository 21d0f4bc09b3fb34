/** In the lesson editor: what is said to those who make a certain mistake, and a question that is asked before the step. */
import { t } from '@lingui/core/macro';
import { Trash2 } from 'lucide-react';
import type { Hint, Prediction } from '../../../scenarios/lessons/lesson.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { CheckField, field, Labelled } from './editor-fields.tsx';
import { addHint, changeStep, useRecorder } from './lesson-recorder.ts';

const quiet = 'h-9 rounded-control border border-line2 px-3 text-t1 hover:bg-raise max-[720px]:h-11';
const remover = 'size-8 flex-none max-[720px]:size-11';

const useStep = () => useRecorder(({ lesson, stepIndex }) => lesson?.steps[stepIndex]);

/** Whoever makes the mistake while recording can choose it here. */
export function Hints() {
  const hints = useStep()?.hints ?? [];
  const proposed = useRecorder((state) => state.proposed);
  const change = (at: number, one: Partial<Hint>) =>
    changeStep({ hints: hints.map((hint, index) => (index === at ? { ...hint, ...one } : hint)) });
  return (
    <details open={hints.length > 0 || undefined}>
      <summary className="cursor-pointer text-caption text-t2 max-[720px]:min-h-11">{t`Hints for mistakes`}</summary>
      {hints.map((hint, index) => {
        // Two hints may be for the same; none changes its place.
        const key = index;
        return (
          <div key={key} className="mt-1 flex items-start gap-1">
            <div className="min-w-0 flex-1">
              <textarea
                aria-label={t`What the hint says`}
                rows={2}
                maxLength={4000}
                placeholder={t`What to say while it is so`}
                value={hint.say}
                onChange={(event) => change(index, { say: event.target.value })}
                className={`${field} block`}
              />
              <CheckField check={hint.when} onChange={(when) => change(index, { when })} />
            </div>
            <IconButton
              icon={Trash2}
              name={t`Remove this hint`}
              onClick={() => changeStep({ hints: hints.filter((_, at) => at !== index) })}
              className={remover}
            />
          </div>
        );
      })}
      {proposed.length === 0 ? (
        <p className="mt-1 text-small text-t3">{t`Make the mistake yourself, then choose it here.`}</p>
      ) : (
        <select
          aria-label={t`Add a hint for those of whom this is true`}
          value=""
          onChange={({ target }) => addHint(proposed[Number(target.value)]!)}
          className="mt-1 h-9 w-full rounded-control border border-line2 bg-stage px-2 max-[720px]:h-11"
        >
          <option value="" disabled>
            {t`Add a hint for when ...`}
          </option>
          {proposed.map(({ say }, index) => (
            <option key={say} value={index}>
              {say}
            </option>
          ))}
        </select>
      )}
    </details>
  );
}

const blank: Prediction = { question: '', answers: ['', ''], right: 0, because: '' };
const MOST_ANSWERS = 6;

export function Question() {
  const predict = useStep()?.predict;
  if (!predict)
    return (
      <button type="button" onClick={() => changeStep({ predict: blank })} className={quiet}>
        {t`Ask what will happen`}
      </button>
    );
  const change = (one: Partial<Prediction>) => changeStep({ predict: { ...predict, ...one } });
  return (
    <fieldset className="border border-line p-3">
      <legend className="px-1 text-caption text-t2">{t`What will happen? The right answer is marked`}</legend>
      <div className="mb-2 flex items-start gap-1">
        <input
          aria-label={t`Question`}
          maxLength={4000}
          placeholder={t`Question`}
          value={predict.question}
          onChange={(event) => change({ question: event.target.value })}
          className={field}
        />
        <IconButton
          icon={Trash2}
          name={t`Remove the question`}
          onClick={() => changeStep({ predict: undefined })}
          className={remover}
        />
      </div>
      {predict.answers.map((answer, index) => {
        // Answers may be the same while they are being written.
        const key = index;
        return (
          <div key={key} className="mb-1 flex items-center gap-2">
            <input
              type="radio"
              name="right-answer"
              aria-label={t`Answer ${index + 1} is right`}
              checked={predict.right === index}
              onChange={() => change({ right: index })}
              className="size-4 flex-none accent-(--t1)"
            />
            <input
              aria-label={t`Answer ${index + 1}`}
              maxLength={200}
              value={answer}
              onChange={({ target }) => change({ answers: predict.answers.with(index, target.value) })}
              className={field}
            />
          </div>
        );
      })}
      {predict.answers.length < MOST_ANSWERS && (
        <button type="button" onClick={() => change({ answers: [...predict.answers, ''] })} className={quiet}>
          {t`Another answer`}
        </button>
      )}
      <div className="mt-2">
        <Labelled name={t`Why it is so; said when the step is done`}>
          {(id) => (
            <textarea
              id={id}
              rows={2}
              maxLength={4000}
              value={predict.because}
              onChange={(event) => change({ because: event.target.value })}
              className={`${field} block`}
            />
          )}
        </Labelled>
      </div>
    </fieldset>
  );
}
