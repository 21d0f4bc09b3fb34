/** The form in which an author edits a lesson's title, texts and goals, one step at a time, in the lesson panel. */
import { t } from '@lingui/core/macro';
import { FileText } from 'lucide-react';
import { useState } from 'react';
import type { Goal, Lesson } from '../../../course/format/lesson.ts';
import { Button, CloseButton, RemoveButton } from '../../components/button.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { accentNote } from '../../components/surfaces.ts';
import { CheckField, Labelled, TextField, wideField } from '../../player/controls/editor-fields.tsx';
import { SavedFileReport } from '../../player/playtest/saved-file-report.tsx';
import { downloadLesson } from '../../player/store/download-lesson.ts';
import { draftProblem, useUserLessons } from '../../player/store/user-lessons.ts';
import { HintFields, QuestionFields } from './hints-and-question.tsx';
import {
  changeGoal,
  changeLesson,
  changeStep,
  closeRecorder,
  goToStep,
  isSameCheck,
  previewLesson,
  removeStep,
  setGoalSelected,
  setRecording,
  switchToMarkdown,
  useRecorder,
} from './lesson-recorder.ts';
import { SourceEditor } from './source-editor.tsx';

export function LessonEditor({ onPresent }: { onPresent: (lesson: Lesson) => void }) {
  const { lesson, stepIndex, isRecording, notice } = useRecorder();
  const isLost = useUserLessons((state) => state.isLost);
  const [savedLesson, setSaved] = useState<Lesson | null>(null);
  const step = lesson?.steps[stepIndex];
  if (lesson?.source !== undefined)
    return <SourceEditor lesson={lesson} source={lesson.source} onPresent={onPresent} />;
  if (!lesson || !step) return null;
  const problem = draftProblem(lesson);
  const saveAsFile = (): void => {
    downloadLesson(lesson);
    setSaved(lesson);
  };
  const [number, total] = [stepIndex + 1, lesson.steps.length];
  return (
    <section aria-label={t`Lesson editor`} className="flex min-h-0 flex-1 flex-col">
      <header className="flex items-center gap-3 px-5 pt-3 pb-2 phone:px-[14px] phone:pt-0">
        <p className="min-w-0 flex-1 text-small text-t3">{t`Step ${number} of ${total}`}</p>
        <Checkbox className="gap-2 text-small phone:min-h-11" checked={isRecording} onChange={setRecording}>
          {t`Record my actions`}
        </Checkbox>
        <CloseButton aria-label={t`Save and close the editor`} onClick={closeRecorder} />
      </header>
      <div className="min-h-0 flex-1 space-y-2 overflow-y-auto px-5 pb-3 text-t2 phone:px-[14px]">
        {stepIndex === 0 && (
          <>
            <TextField
              label={t`Lesson title`}
              value={lesson.title}
              onChange={(title) => changeLesson({ title })}
              isTitle
            />
            <TextField label={t`One-line summary`} value={lesson.about} onChange={(about) => changeLesson({ about })} />
          </>
        )}
        <TextField label={t`Step title`} value={step.title} onChange={(title) => changeStep({ title })} isTitle />
        <Labelled name={t`Text, with buttons in square brackets`}>
          {(id) => (
            <textarea
              id={id}
              rows={Math.min(12, Math.max(3, step.text.length + 1))}
              value={step.text.join('\n')}
              onChange={(event) => changeStep({ text: event.target.value.split('\n') })}
              placeholder={t`Write the instructions, then carry them out. Each command or fault is added here as a button.`}
              className={`${wideField} block leading-[21px]`}
            />
          )}
        </Labelled>
        <GoalList />
        <ChallengeCheckbox isChallenge={step.kind === 'challenge'} />
        <HintFields />
        <QuestionFields />
        <Button variant="quiet" icon={FileText} disabled={problem !== null} onClick={switchToMarkdown}>
          {t`Edit as Markdown`}
        </Button>
        <p role="status" className={notice || isLost ? accentNote : 'sr-only'}>
          {notice || (isLost && t`This browser cannot store the lesson. Save it as a file.`)}
        </p>
      </div>
      <footer className="flex flex-none flex-wrap items-center gap-2 border-t border-line px-5 py-[10px] phone:px-[14px]">
        <Button variant="primary" onClick={() => goToStep(stepIndex + 1)}>
          {t`Next step`}
        </Button>
        <Button disabled={problem !== null} onClick={() => void previewLesson()}>
          {t`Preview`}
        </Button>
        <Button disabled={problem !== null} onClick={() => onPresent(lesson)}>{t`Present`}</Button>
        <Button disabled={problem !== null} onClick={saveAsFile}>{t`Save as a file`}</Button>
        <span className="ml-auto flex">
          {stepIndex > 0 && <Button variant="quiet" onClick={() => goToStep(stepIndex - 1)}>{t`Back`}</Button>}
          <RemoveButton aria-label={t`Remove this step`} onClick={removeStep} />
        </span>
        {problem && <p className="basis-full text-small text-t2">{problem}</p>}
        {savedLesson === lesson && <SavedFileReport lesson={lesson} />}
      </footer>
    </section>
  );
}

function ChallengeCheckbox({ isChallenge }: { isChallenge: boolean }) {
  return (
    <div>
      <Checkbox
        className="gap-2 text-t1 phone:min-h-11"
        checked={isChallenge}
        onChange={(isChecked) => changeStep({ kind: isChecked ? 'challenge' : undefined })}
      >
        {t`Exercise, graded in an assignment`}
      </Checkbox>
      {isChallenge && (
        <p className="pl-6 text-small">{t`Students see the text and the goals, but not the buttons. Show me runs those.`}</p>
      )}
    </div>
  );
}

/** Lists the step's goals and the proposed ones in a fixed order, so that ticking one does not move it. */
function GoalList() {
  const { lesson, stepIndex, proposed } = useRecorder();
  const goals = lesson?.steps[stepIndex]?.goals ?? [];
  const otherProposals = proposed.filter(({ check }) => !goals.some((goal) => isSameCheck(goal.check, check)));
  const all = [...goals, ...otherProposals].toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return (
    <fieldset>
      <legend className="mb-1 text-small text-t2">{t`Goals: changes since the step started`}</legend>
      {all.length === 0 && (
        <p className="text-small text-t3">{t`Change the cluster to get suggestions. A step without goals is text only.`}</p>
      )}
      {all.map((goal) => (
        <GoalRow key={keyOf(goal)} goal={goal} isGoal={goals.includes(goal)} />
      ))}
    </fieldset>
  );
}

const keyOf = ({ check }: Goal): string => JSON.stringify(check);

function GoalRow({ goal, isGoal }: { goal: Goal; isGoal: boolean }) {
  const { say } = goal;
  return (
    <div className="flex items-start gap-2 py-[3px] phone:min-h-11">
      <input
        type="checkbox"
        aria-label={t`Goal: ${say}`}
        checked={isGoal}
        onChange={(event) => setGoalSelected(goal, event.target.checked)}
        className={`size-4 flex-none accent-accent ${isGoal ? 'mt-[9px]' : 'mt-[2px]'}`}
      />
      {isGoal ? (
        <div className="min-w-0 flex-1">
          <input
            aria-label={t`Goal text`}
            maxLength={200}
            value={goal.say}
            onChange={(event) => changeGoal(goal, { say: event.target.value })}
            className={wideField}
          />
          <CheckField check={goal.check} onChange={(check) => changeGoal(goal, { check })} />
        </div>
      ) : (
        <span className="min-w-0">{goal.say}</span>
      )}
    </div>
  );
}
