/** Names the source of a linked lesson in its first step, and offers to take it as homework. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { useHomework } from '../../player/homework/homework-store.ts';
import { originName } from '../../player/homework/homework-texts.ts';
import { showHomework } from '../../player/homework/open-assignment.ts';
import { homeworkOfLesson } from '../../player/homework/practice.ts';
import { useLesson } from '../../player/store/lesson-store.ts';

export function LinkedLessonNote(): JSX.Element | null {
  const id = useLesson((state) => state.lesson?.id);
  const isFirst = useLesson((state) => state.stepIndex === 0);
  const isOver = useLesson((state) => state.stepIndex === state.lesson?.steps.length);
  const homework = useHomework((state) => homeworkOfLesson(id, state.homework));
  if (!homework || !(isFirst || isOver)) return null;
  const origin = originName(homework.origin ?? '');
  return (
    <div className="mb-1.5 flex-none space-y-1 px-4 text-small text-t2 wrap-anywhere phone:px-3.5">
      {isFirst && <p>{t`This lesson comes from ${origin}. Swarmscope has not checked it.`}</p>}
      <p className="flex flex-wrap items-center gap-x-2">
        {t`Work here is practice, and earns no points. Do you have to hand it in?`}
        <Button size="small" onClick={() => showHomework(homework.assignment.id)}>{t`Start as an assignment`}</Button>
      </p>
    </div>
  );
}
