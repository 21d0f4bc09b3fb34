/** The card of the class results that lists the questions and goals that most students missed. */
import { plural, t } from '@lingui/core/macro';
import { Check } from 'lucide-react';
import { type JSX, type ReactNode, useId, useMemo, useState } from 'react';
import type { Lesson } from '../../../../course/format/lesson.ts';
import {
  type MissedGoal,
  type MissedQuestion,
  missedGoals,
  missedQuestions,
} from '../../../../course/grading/missed.ts';
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import { Button } from '../../../components/button.tsx';
import { card } from '../../../components/surfaces.ts';
import { QuestionText, StaticText } from './grade-text.tsx';
import type { RosterRow } from './roster-order.ts';

/** The number of questions, and of goals, that are shown at first. */
const COLLAPSED_COUNT = 2;

export function ExplainAgain({ scheme, rows }: { scheme: MarkingScheme; rows: readonly RosterRow[] }): JSX.Element {
  const [showsAll, setShowsAll] = useState(false);
  const headingId = useId();
  const [questions, goals] = useMemo(
    () => [missedQuestions(scheme, rows), missedGoals(scheme, rows)] as const,
    [scheme, rows],
  );
  const limit = showsAll ? undefined : COLLAPSED_COUNT;
  const count = questions.length + goals.length;
  return (
    <section aria-labelledby={headingId} className={`${card} grid grid-cols-1 gap-4 px-[18px] py-3.5`}>
      <h3 id={headingId} className="-mb-2 text-heading font-[650]">{t`What to explain again`}</h3>
      {count === 0 && <p className="text-t2">{t`No answer was wrong, and no recording missed a goal.`}</p>}
      {[...questions.slice(0, limit).entries()].map(([index, one]) => (
        <MissedQuestionChart key={index} question={one} />
      ))}
      {[...goals.slice(0, limit).entries()].map(([index, one]) => (
        <MissedGoalSummary key={index} goal={one} />
      ))}
      {Math.max(questions.length, goals.length) > COLLAPSED_COUNT && (
        <Button className="justify-self-start" onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t`Show fewer` : t`Show all ${count}`}
        </Button>
      )}
    </section>
  );
}

function MissedQuestionChart({ question }: { question: MissedQuestion }): JSX.Element {
  const { lesson, step, missed, answers } = question;
  const maxVotes = Math.max(1, ...answers.map(({ chosen }) => chosen));
  const maxWrongVotes = Math.max(...answers.map(({ chosen, isRight }) => (isRight ? 0 : chosen)));
  return (
    <Missed heading={<QuestionText step={lesson.steps[step]!} />} lesson={lesson} missed={missed}>
      <ul>
        {[...answers.entries()].map(([index, { text: answer, isRight, chosen }]) => (
          <li key={index} className="mt-1.5">
            <StaticText text={answer} />
            {isRight && <Check size={16} role="img" aria-label={t`Right answer`} className="ml-1 inline text-accent" />}
            <span className="flex items-center gap-2">
              <span
                style={{ width: `${(85 * chosen) / maxVotes}%` }}
                className={`h-3.5 min-w-0.5 rounded-[3px] ${isRight ? 'bg-accent' : chosen === maxWrongVotes && chosen > 0 ? 'bg-danger' : 'bg-line2'}`}
              />
              <b>{chosen}</b>
            </span>
          </li>
        ))}
      </ul>
    </Missed>
  );
}

function MissedGoalSummary({ goal: { lesson, text, missed, saw } }: { goal: MissedGoal }): JSX.Element {
  return (
    <Missed heading={<StaticText text={t`Goal: ${text}`} />} lesson={lesson} missed={missed}>
      {saw && (
        <p className="mt-1">
          {plural(saw.students, { one: 'At the end of # run:', other: 'At the end of # runs:' })} {saw.text}
        </p>
      )}
    </Missed>
  );
}

function Missed(props: { heading: ReactNode; lesson: Lesson; missed: number; children: ReactNode }): JSX.Element {
  const { heading, lesson, missed, children } = props;
  return (
    <div>
      <h4 className="text-prominent font-[650]">{heading}</h4>
      <p className="text-small text-t2">
        {lesson.title} · {plural(missed, { one: '# student missed this', other: '# students missed this' })}
      </p>
      {children}
    </div>
  );
}
