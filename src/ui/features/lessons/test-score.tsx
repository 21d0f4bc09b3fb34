/** The points of a test: what a step is worth, and the result on the closing screen. */

import { plural, t } from '@lingui/core/macro';
import { CircleCheck, CircleMinus, CircleX } from 'lucide-react';
import type { JSX } from 'react';
import { i18n } from '#i18n';
import type { Lesson, Step } from '../../../course/format/lesson.ts';
import { countHelp, maxPointsOf, POINTS, pointsOf, scoreOf } from '../../../course/grading/score.ts';
import { well } from '../../components/surfaces.ts';
import { useLesson } from '../../player/store/lesson-store.ts';

const numberText = (value: number): string => value.toLocaleString(i18n.locale);

/** States a test's rules in advance: the pass mark in the first step, and the cost of help in a challenge. */
export function TestRules({ step }: { step: Step }): JSX.Element | null {
  const lesson = useLesson((state) => state.lesson);
  const isFirst = useLesson((state) => state.stepIndex === 0);
  if (lesson?.pass === undefined || !(isFirst || step.kind === 'challenge')) return null;
  const { pass } = lesson;
  const { total } = scoreOf(lesson, {});
  const [worth, cost] = [POINTS.challenge, numberText(POINTS.hint)];
  const rules = [
    isFirst && t`Pass mark: ${pass}%. Points in all: ${total}. Your first answer counts.`,
    step.kind === 'challenge' &&
      t`Worth ${worth} points. Pressing Hint costs ${cost}, and Show me costs all. Hints that appear by themselves are free.`,
  ];
  return <p className="-mt-1.5 text-small text-t2">{rules.filter(Boolean).join(' ')}</p>;
}

export function TestScore({ lesson, pass }: { lesson: Lesson; pass: number }): JSX.Element {
  const work = useLesson((state) => state.work);
  const best = useLesson((state) => state.progress.results?.[lesson.id]?.best) ?? 0;
  const isDone = useLesson((state) => state.progress.done.includes(lesson.id));
  const { total, percent, isPassed, ...score } = scoreOf(lesson, work);
  const points = numberText(score.points);
  const notes = [
    t`The pass mark is ${pass}%.`,
    best > percent && t`Your best score is ${best}%.`,
    isDone && !isPassed && t`The test still counts as done.`,
  ];
  return (
    <div className={`space-y-1.5 ${well} px-3 py-2`}>
      <p className="text-prominent">
        <b className="block text-large">{t`Points: ${points} of ${total} (${percent}%)`}</b>{' '}
        {notes.filter(Boolean).join(' ')}
      </p>
      <ul className="space-y-0.5 text-body">
        {[...lesson.steps.entries()].map(([index, step]) => {
          const [earned, worth] = [pointsOf(step, work[index]), maxPointsOf(step)];
          if (worth === 0) return null;
          const Icon = earned === worth ? CircleCheck : earned > 0 ? CircleMinus : CircleX;
          return (
            <li key={index} className="flex gap-2">
              <Icon
                size={14}
                aria-hidden="true"
                className={`mt-0.5 flex-none ${earned > 0 ? 'text-accent' : 'text-danger'}`}
              />
              <span className="min-w-0 flex-1 wrap-anywhere">{step.title}</span>{' '}
              <span className="flex-none text-t2">{`${numberText(earned)}/${worth}`}</span>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** The help that was used in this attempt. */
export function HelpUsed(): JSX.Element {
  const { hints, solutions } = countHelp(useLesson((state) => state.work));
  const used = [
    hints > 0 && plural(hints, { one: '# hint', other: '# hints' }),
    solutions > 0 && plural(solutions, { one: 'Show me in # step', other: 'Show me in # steps' }),
  ].filter(Boolean);
  const help = used.join(', ');
  return (
    <p className="text-prominent text-t2">{help ? t`Help used: ${help}.` : t`You used neither Hint nor Show me.`}</p>
  );
}
