// @module-tag slow
/** A step changes the view only if its text says so. */
import { expect, test } from 'vitest';
import { plainText, textsOf } from '../../course/format/blocks.ts';
import { blocksOf, type Lesson, type LessonView } from '../../course/format/lesson.ts';
import { courseLessons } from './course-files.ts';

const NAMES: Record<string, Record<LessonView, RegExp>> = {
  en: {
    cluster: /Overview/,
    application: /Application view/,
    raft: /Raft view/,
    network: /Network view/,
    orchestration: /Scheduler view/,
  },
  de: {
    cluster: /Übersicht/,
    application: /Ansicht „?Anwendung|Anwendungs-?[Aa]nsicht/,
    raft: /Ansicht „?Raft|Raft-Ansicht/,
    network: /Ansicht „?Netzwerk|Netzwerk-?[Aa]nsicht/,
    orchestration: /Ansicht „?Scheduler|Scheduler-Ansicht/,
  },
};

function silentChanges({ id, view, steps }: Lesson, names: Record<LessonView, RegExp>): string[] {
  return steps.flatMap((step, index) => {
    const before = steps.slice(0, index).findLast((one) => one.view)?.view ?? view ?? 'cluster';
    if (index === 0 || !step.view || step.view === before) return [];
    // The text after a question appears only when it is answered.
    const blocks = blocksOf(step);
    const shown = step.predict
      ? blocks.slice(
          0,
          blocks.findIndex(({ kind }) => kind === 'question'),
        )
      : blocks;
    return names[step.view].test(shown.flatMap(textsOf).map(plainText).join(' ')) ? [] : `${id}: ${step.title}`;
  });
}

test.each(Object.entries(NAMES))('in "%s", a step that changes the view names the new one', (language, names) => {
  const lessons = courseLessons(language);
  expect(lessons.flatMap((lesson) => silentChanges(lesson, names))).toEqual([]);
});
