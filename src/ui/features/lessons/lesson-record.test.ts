import { beforeEach, describe, expect, it } from 'vitest';
import type { Lesson } from '../../../course/format/lesson.ts';
import { redactForFile } from '../../../course/grading/work.ts';
import { noteSolutionShown, recordCompletion, showNextHint, submitAnswer } from '../../player/play/lesson-record.ts';
import { lessonToResume, lessonWithId, shownAnswerOrder } from '../../player/store/lesson-lookup.ts';
import { awaitsAnswer, notStarted, updateVisit, useLesson, visitOf } from '../../player/store/lesson-store.ts';
import { readProgress } from '../../player/store/progress.ts';
import { markdownDraft, useUserLessons } from '../../player/store/user-lessons.ts';
import { mergeProgress, readProgressFile, writeProgressFile } from './course-map/progress-file.ts';
import { questionsToReview } from './review/missed-questions.ts';
import '../../player/store/whole-course.ts';

const question = (title: string, answers = '{ say: A, right: true, feedback: F }, { say: B, feedback: F }'): string =>
  `## ${title}\n\`\`\`predict\nquestion: Q\nanswers: [${answers}]\n\`\`\`\n`;
const challenge = '## C\n```step\nkind: challenge\n```\n```goals\n- { say: G, check: { managers: 1 } }\n```\n';
const quiz = `---\ntitle: T\npass: 80\nask: 1\n---\n${question('One')}${question('Two')}${challenge}`;
const plain = `---\ntitle: T\n---\n${question('One')}${challenge}`;

const state = useLesson.getState;
const result = (id = 'own-quiz') => state().progress.results?.[id];

/** Does to the store what beginning a lesson does. */
function begin(id = 'own-quiz'): Lesson {
  const lesson = lessonWithId(id)!;
  useLesson.setState({ ...notStarted, lesson, startsOver: true, busy: 'beginning' });
  useLesson.setState({ busy: null });
  return lesson;
}

function enterChallenge(): void {
  useLesson.setState({ stepIndex: 1, reached: 1 });
  updateVisit(1, { isDone: false });
}

function take(answer: number, help = (): void => {}, id = 'own-quiz'): void {
  const lesson = begin(id);
  submitAnswer([answer]);
  enterChallenge();
  help();
  updateVisit(1, { isDone: true });
  recordCompletion(lesson);
}

function reload(): void {
  useLesson.setState({ ...notStarted, progress: readProgress(JSON.stringify(state().progress)) });
}

beforeEach(() => {
  useUserLessons.setState({ lessons: [markdownDraft(quiz, 'own-quiz'), markdownDraft(plain, 'own-plain')] });
  useLesson.setState({ ...notStarted, progress: readProgress(null) });
});

describe('a test', () => {
  it('is done only when passed, and stays done with its best score', () => {
    take(1, noteSolutionShown);
    expect([state().progress.done, result()?.best]).toEqual([[], 0]);
    take(0, showNextHint);
    take(1);
    expect(state().progress.done).toEqual(['own-quiz']);
    expect(result()).toMatchObject({ attempt: 2, best: 87, hints: 1, solutions: 1 });
  });

  it('keeps a wrong answer and the help after a reload, and moves on only when finished', () => {
    begin();
    submitAnswer([1]);
    enterChallenge();
    showNextHint();
    noteSolutionShown();
    reload();
    expect(lessonToResume('own-quiz', 0, 1)?.steps[0]?.title).toBe('One');
    begin();
    expect(awaitsAnswer(state())).toBe(false);
    enterChallenge();
    expect(visitOf(state()).hintsShown).toBe(1);
    take(0);
    expect(result()).toMatchObject({ best: 0, hints: 1, solutions: 1 });
    expect(lessonToResume('own-quiz', 0, 2)?.attempt).toBe(0);
    expect(begin().steps[0]?.title).toBe('Two');
    expect([awaitsAnswer(state()), lessonToResume('own-quiz', 0, 2)]).toEqual([true, undefined]);
  });

  it('takes over the answers of another tab', () => {
    begin();
    submitAnswer([1]);
    const { progress } = state();
    useLesson.setState({ progress: readProgress(null) });
    begin();
    useLesson.setState({ progress });
    expect(state().work).toEqual({ 0: { answer: [1] } });
  });

  it('drops the answers to questions that were edited', () => {
    begin();
    submitAnswer([1]);
    useUserLessons.setState({ lessons: [markdownDraft(quiz.replace('say: B', 'say: B, right: true'), 'own-quiz')] });
    begin();
    expect(awaitsAnswer(state())).toBe(true);
  });
});

it('a lesson that is no test records its help, keeps its order and starts afresh', () => {
  take(1, noteSolutionShown, 'own-plain');
  expect(state().progress.done).toEqual(['own-plain']);
  const lesson = begin('own-plain');
  expect(awaitsAnswer(state())).toBe(true);
  expect(result('own-plain')).toMatchObject({ attempt: 1, work: {}, solutions: 1 });
  expect(result('own-plain')?.best).toBeUndefined();
  const orderIn = (attempt: number) =>
    shownAnswerOrder(lesson, lesson.steps[0]!.predict!, { lesson: '', attempt, step: 0 });
  expect([0, 1, 2, 3, 4, 5].map(orderIn)).toEqual(Array(6).fill([0, 1]));
});

it('a missed question is reviewed until it is answered correctly, or its lesson is gone', () => {
  const titles = (): string[] => questionsToReview(state().progress.missed).map(({ step }) => step.title);
  take(1);
  take(1);
  expect(titles()).toEqual(['One', 'Two']);
  take(0);
  expect(titles()).toEqual(['Two']);
  useUserLessons.setState({ lessons: [] });
  expect(titles()).toEqual([]);
});

describe('results', () => {
  it('travel in a progress file, and merging keeps the best score and the later attempt', () => {
    take(0, showNextHint);
    const school = readProgressFile(writeProgressFile(state().progress));
    expect(school).toEqual({ ...state().progress, results: redactForFile(state().progress.results!) });
    useLesson.setState({ ...notStarted, progress: readProgress(null) });
    take(1);
    take(1);
    const merged = mergeProgress(state().progress, school);
    expect(merged.results?.['own-quiz']).toMatchObject({ attempt: 1, best: 87, hints: 1 });
    expect(mergeProgress(merged, merged)).toEqual(merged);
    expect(mergeProgress(school, merged).results).toEqual(merged.results);
  });

  it('that are damaged are dropped one by one', () => {
    take(1);
    const { results, missed = [] } = state().progress;
    const text = JSON.stringify({ done: ['a'], results: { ...results, b: { best: 'x' } }, missed: [7, ...missed] });
    expect(readProgress(text)).toEqual({ done: ['a'], steps: {}, points: 0, results, missed });
  });
});
