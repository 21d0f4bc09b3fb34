/** The expanded row of the class results: one student's answers, goals and commands for each item. */

import { t } from '@lingui/core/macro';
import { Check, Play, X } from 'lucide-react';
import type { JSX, ReactNode } from 'react';
import { i18n } from '#i18n';
import { correctAnswers, type Lesson } from '../../../../course/format/lesson.ts';
import type { QuestionGrade } from '../../../../course/grading/grade.ts';
import { type GradedResult, gradedItemsOf, type MarkingScheme } from '../../../../course/grading/roster.ts';
import { POINTS } from '../../../../course/grading/score.ts';
import { type CauseId, causes } from '../../../../course/incidents/causes.ts';
import { isIncident } from '../../../../course/incidents/incident.ts';
import { Button } from '../../../components/button.tsx';
import { CodeLines } from '../../../components/code.tsx';
import { ScrollRegion } from '../../../components/scroll-region.tsx';
import { well } from '../../../components/surfaces.ts';
import { helpText, pointsText, QuestionText, StaticText, stateText } from './grade-text.tsx';
import { runsOf, type StudentRun, watchRun } from './watch-run.ts';

export function StudentDetails({ scheme, row }: { scheme: MarkingScheme; row: GradedResult }): JSX.Element {
  const { file, result, grade } = row;
  const runs = runsOf(scheme, row);
  const date = new Date(result.date).toLocaleString(i18n.locale, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <div className="grid grid-cols-1 gap-4 text-body">
      {gradedItemsOf(scheme, row).map(({ id, lesson }, index) => {
        const item = grade.items[index]!;
        return (
          <section key={id} aria-label={lesson.title} className="grid grid-cols-1 gap-1.5">
            <h3>
              <b className="text-prominent">{lesson.title}</b>{' '}
              <span className="text-t2">· {[pointsText(item), helpText(item)].filter(Boolean).join(' · ')}</span>
            </h3>
            {item.failure ? (
              <p className="text-danger">{item.failure}</p>
            ) : !Object.hasOwn(result.items, id) ? (
              <p className="text-t2">{t`The student has not opened this.`}</p>
            ) : (
              <>
                {item.questions.map((question) => (
                  <Answer key={question.step} lesson={lesson} question={question} />
                ))}
                {runs
                  .filter((run) => run.item === id)
                  .map((run) => (
                    <ChallengeDetails key={run.grade.step} run={run} />
                  ))}
              </>
            )}
          </section>
        );
      })}
      <p className="text-small text-t2">{t`${file}, saved on ${date} by the student’s clock`}</p>
    </div>
  );
}

function MarkedLine(props: { isGood: boolean; label: string; children: ReactNode }): JSX.Element {
  const Icon = props.isGood ? Check : X;
  const colour = props.isGood ? 'text-accent' : 'text-danger';
  return (
    <div className="flex gap-1.5">
      <Icon size={16} role="img" aria-label={props.label} className={`mt-0.5 flex-none ${colour}`} />
      <div className="min-w-0 flex-1">{props.children}</div>
    </div>
  );
}

function Answer({ lesson, question }: { lesson: Lesson; question: QuestionGrade }): JSX.Element {
  const { step, answer, isRight, isScored } = question;
  const { predict } = lesson.steps[step]!;
  // A file can name an answer that does not exist.
  const textOf = (choice: number | string): string =>
    (typeof choice === 'number' ? predict?.answers[choice] : causes[choice as CauseId]?.label) ?? '?';
  const givenAnswer = [answer ?? []].flat().map(textOf).join('; ');
  const right = (isIncident(lesson) ? lesson.causes : correctAnswers(predict!)).map(textOf).join('; ');
  return (
    <MarkedLine isGood={isRight} label={isRight ? t`Right answer` : t`No point`}>
      <QuestionText step={lesson.steps[step]!} />
      <p className="text-t2">
        <StaticText text={givenAnswer ? t`Answered: ${givenAnswer}` : t`Not answered`} />
      </p>
      {!isScored && <p className="text-t2">{t`This prediction earns no points.`}</p>}
      {!isRight && (
        <p className="text-t2">
          <StaticText text={t`Right: ${right}`} />
        </p>
      )}
    </MarkedLine>
  );
}

function ChallengeDetails({ run }: { run: StudentRun }): JSX.Element {
  const { step, state, points, replay } = run.grade;
  const outcome = [stateText(state), helpText(run.grade), pointsText({ points, total: POINTS.challenge })];
  return (
    <MarkedLine isGood={state === 'passed'} label={state === 'passed' ? t`Exercise passed` : t`No point`}>
      <div className="mb-1 flex flex-wrap items-center gap-x-3">
        <p>
          <b>{run.lesson.steps[step]!.title}</b> · {outcome.filter(Boolean).join(' · ')}
        </p>
        {replay && <Button size="small" icon={Play} onClick={() => void watchRun(run)}>{t`Watch`}</Button>}
      </div>
      <RunOutcome run={run} />
    </MarkedLine>
  );
}

/** The goals as the replay found them, and the student's command lines. */
export function RunOutcome({ run: { lesson, grade } }: { run: StudentRun }): JSX.Element {
  const { replay, failure, step } = grade;
  if (!replay) return <p className={failure ? 'text-danger' : 'text-t2'}>{failure ?? t`There is no recording.`}</p>;
  return (
    <div className="grid grid-cols-1 gap-1">
      {[...replay.goals.entries()].map(([index, { isMet, saw }]) => (
        <MarkedLine key={index} isGood={isMet} label={isMet ? t`Goal met` : t`Goal not met`}>
          <StaticText text={lesson.steps[step]!.goals![index]!.say} />
          {!isMet && saw && <p className="text-t2">{saw}</p>}
        </MarkedLine>
      ))}
      {replay.commands.length === 0 ? (
        <p className="text-t2">{t`The student typed no command.`}</p>
      ) : (
        <ScrollRegion name={t`Commands`} className={`max-h-48 overflow-auto ${well} px-2 py-1`}>
          <CodeLines className="text-small whitespace-pre-wrap">
            {replay.commands.map((line) => `$ ${line}`).join('\n')}
          </CodeLines>
        </ScrollRegion>
      )}
    </div>
  );
}
