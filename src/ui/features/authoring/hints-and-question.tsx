/** The lesson editor's fields for a step's hints, and for the question that asks the learner to predict a result. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Hint, Prediction } from '../../../course/format/lesson.ts';
import { Button, RemoveButton } from '../../components/button.tsx';
import { type FieldProps, Select } from '../../components/fields.tsx';
import { well } from '../../components/surfaces.ts';
import { CheckField, Labelled, wideField } from '../../player/controls/editor-fields.tsx';
import { stepOf } from '../../player/store/lesson-store.ts';
import { addHint, changeStep, useRecorder } from './lesson-recorder.ts';

function LongText({ onChange, ...area }: FieldProps<'textarea'>): JSX.Element {
  return (
    <textarea
      rows={2}
      maxLength={4000}
      {...area}
      onChange={({ target }) => onChange(target.value)}
      className={`${wideField} block`}
    />
  );
}

/** Edits the hints. The author makes a mistake while recording, and then selects it as a hint's condition. */
export function HintFields() {
  const hints = useRecorder(stepOf)?.hints ?? [];
  const proposed = useRecorder((state) => state.proposed);
  const change = (at: number, fields: Partial<Hint>) =>
    changeStep({ hints: hints.map((hint, index) => (index === at ? { ...hint, ...fields } : hint)) });
  return (
    <details open={hints.length > 0 || undefined}>
      <summary className="cursor-pointer text-small text-t2 phone:min-h-11">{t`Hints for mistakes`}</summary>
      {hints.map((hint, index) => {
        // Two hints may have the same condition, and hints are never reordered.
        const key = index;
        return (
          <div key={key} className="mt-1 flex items-start gap-1">
            <div className="min-w-0 flex-1">
              <LongText
                aria-label={t`Hint text`}
                placeholder={t`Shown while the condition is true`}
                value={hint.say}
                onChange={(say) => change(index, { say })}
              />
              <CheckField check={hint.when} onChange={(when) => change(index, { when })} />
            </div>
            <RemoveButton
              aria-label={t`Remove this hint`}
              onClick={() => changeStep({ hints: hints.filter((_, at) => at !== index) })}
            />
          </div>
        );
      })}
      {proposed.length === 0 ? (
        <p className="mt-1 text-small text-t3">{t`Make the mistake yourself, then select it here.`}</p>
      ) : (
        <Select
          aria-label={t`Condition for a new hint`}
          value=""
          options={proposed.map(({ say }, index) => [String(index), say])}
          onChange={(index) => addHint(proposed[Number(index)]!)}
          className="mt-1 w-full"
        >
          <option value="" disabled>{t`Add a hint for when…`}</option>
        </Select>
      )}
    </details>
  );
}

const EMPTY_QUESTION: Prediction = { question: '', answers: ['', ''], right: 0, because: '' };
const MAX_ANSWERS = 6;

export function QuestionFields() {
  const predict = useRecorder(stepOf)?.predict;
  if (!predict)
    return <Button onClick={() => changeStep({ predict: EMPTY_QUESTION })}>{t`Add a prediction question`}</Button>;
  const change = (fields: Partial<Prediction>) => changeStep({ predict: { ...predict, ...fields } });
  return (
    <fieldset className={`${well} p-3`}>
      <legend className="px-1 text-small text-t2">{t`Prediction question: select the correct answer`}</legend>
      <div className="mb-2 flex items-start gap-1">
        <input
          aria-label={t`Question`}
          maxLength={4000}
          placeholder={t`Question`}
          value={predict.question}
          onChange={(event) => change({ question: event.target.value })}
          className={wideField}
        />
        <RemoveButton aria-label={t`Remove the question`} onClick={() => changeStep({ predict: undefined })} />
      </div>
      {predict.answers.map((answer, index) => {
        // Two answers may be equal while they are being written.
        const number = index + 1;
        return (
          <div key={number} className="mb-1 flex items-center gap-2">
            <input
              type="radio"
              name="right-answer"
              aria-label={t`Answer ${number} is correct`}
              checked={predict.right === index}
              onChange={() => change({ right: index })}
              className="size-4 flex-none accent-accent"
            />
            <input
              aria-label={t`Answer ${number}`}
              maxLength={200}
              value={answer}
              onChange={({ target }) => change({ answers: predict.answers.with(index, target.value) })}
              className={wideField}
            />
          </div>
        );
      })}
      {predict.answers.length < MAX_ANSWERS && (
        <Button onClick={() => change({ answers: [...predict.answers, ''] })}>{t`Add an answer`}</Button>
      )}
      <div className="mt-2">
        <Labelled name={t`Explanation, shown when the step is completed`}>
          {(id) => <LongText id={id} value={predict.because} onChange={(because) => change({ because })} />}
        </Labelled>
      </div>
    </fieldset>
  );
}
