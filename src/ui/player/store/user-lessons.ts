/** Persists the user's own lessons in local storage (see `storedForm`), and tidies and checks their drafts. */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { create } from 'zustand';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import { correctAnswers, type Lesson, type Step } from '../../../course/format/lesson.ts';
import { firstInvalidButton, readLesson, writeLesson } from '../../../course/format/lesson-file.ts';
import { readWithSource } from '../../../course/format/lesson-formats.ts';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import { askForPersistentStorage } from '../../state/persistent-storage.ts';
import { readSetting, writeSetting } from '../../state/settings.ts';
import { withHiddenSolution } from './form-challenge.ts';

interface UserLessonState {
  lessons: readonly Lesson[];
  /** The browser's storage is full or blocked, so only a file outlives the page. */
  isLost: boolean;
}

const STORAGE_KEY = 'swarmscope.own-lessons';

const storedMarkdown = v.object({ markdown: v.string() });

/** Parses a draft. If it is invalid, the result has no steps and the error as its summary, but keeps the source. */
export function markdownDraft(source: string, id: string): Lesson {
  try {
    return readWithSource(source, id);
  } catch (error) {
    if (!(error instanceof BadLesson)) throw error;
    const title = /^title: *(.{0,200})/m.exec(source)?.[1] ?? '';
    return { id, title, about: error.message, start: scenarios[0]!, steps: [], source };
  }
}

export function readStoredLessons(text: string | null): Lesson[] {
  return storedEntries(text).flatMap(readEntry);
}

function readEntry([id, file]: [string, unknown]): Lesson[] {
  try {
    if (!isUserLesson({ id })) return [];
    return [v.is(storedMarkdown, file) ? markdownDraft(file.markdown, id) : readLesson(String(file), id, true)];
  } catch (error) {
    if (error instanceof BadLesson) return [];
    throw error;
  }
}

/** Returns the entries that `readStoredLessons` skips. They are written back, because another version may read them. */
export function unreadableEntries(text: string | null): Record<string, unknown> {
  return Object.fromEntries(
    storedEntries(text).filter(
      ([id, file]) => isUserLesson({ id }) && !v.is(storedMarkdown, file) && readEntry([id, file]).length === 0,
    ),
  );
}

/** Lesson files by id. A corrupt value counts as empty. */
const storedFiles = v.fallback(v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.unknown())), {});

function storedEntries(text: string | null): [string, unknown][] {
  return Object.entries(v.parse(storedFiles, text));
}

export const useUserLessons = create<UserLessonState>()(() => ({
  lessons: readStoredLessons(readSetting(STORAGE_KEY)),
  isLost: false,
}));

export function isUserLesson({ id }: Pick<Lesson, 'id'>): boolean {
  return /^own-[\w-]{1,40}$/.test(id);
}

export function newLessonId(): string {
  return `own-${Math.random().toString(36).slice(2, 12)}`;
}

/** Stores a lesson, replacing the one with the same id. */
export function saveUserLesson(lesson: Lesson): void {
  const { lessons } = useUserLessons.getState();
  const isThere = lessons.some(({ id }) => id === lesson.id);
  void askForPersistentStorage();
  persist(isThere ? lessons.map((one) => (one.id === lesson.id ? lesson : one)) : [...lessons, lesson]);
}

/** Returns the lesson with the same file, whatever its id. */
export function findIdenticalLesson(lessons: readonly Lesson[], lesson: Lesson): Lesson | undefined {
  const fileOf = (one: Lesson): string => one.source ?? writeLesson(one);
  const file = fileOf(lesson);
  return lessons.find((other) => fileOf(other) === file);
}

const RECEIVED_KEY = 'swarmscope.received-lessons';

const receivedIds = (): string[] => readSetting(RECEIVED_KEY)?.split(' ') ?? [];

/** False for a lesson of the course, of an assignment, or from a file or link. */
export const isWrittenHere = (lesson: Lesson): boolean => isUserLesson(lesson) && !receivedIds().includes(lesson.id);

/** Stores a lesson from a file or link under a new id, unless it is there already. Returns its id. */
export function addUserLesson(lesson: Lesson): string {
  const copy = findIdenticalLesson(useUserLessons.getState().lessons, lesson);
  if (copy) return copy.id;
  const id = newLessonId();
  saveUserLesson({ ...lesson, id });
  writeSetting(RECEIVED_KEY, [...receivedIds(), id].join(' '));
  return id;
}

export function deleteUserLesson(id: string): void {
  persist(useUserLessons.getState().lessons.filter((lesson) => lesson.id !== id));
}

export function storedForm(lesson: Lesson): string | { markdown: string } {
  return lesson.source === undefined ? writeLesson(lesson) : { markdown: lesson.source };
}

function persist(lessons: readonly Lesson[]): void {
  const stored = Object.fromEntries(lessons.map((lesson) => [lesson.id, storedForm(lesson)]));
  const isLost = !writeSetting(
    STORAGE_KEY,
    JSON.stringify({ ...unreadableEntries(readSetting(STORAGE_KEY)), ...stored }),
  );
  useUserLessons.setState({ lessons, isLost });
}

/** Returns the lesson without empty lines and steps, with default titles, and without buttons in its challenges. */
export function normalizeLesson(lesson: Lesson): Lesson {
  if (lesson.source !== undefined) return lesson.title.trim() ? lesson : { ...lesson, title: t`Untitled lesson` };
  const steps = lesson.steps
    .map((step) => ({ ...step, text: step.text.filter((paragraph) => paragraph.trim() !== '') }))
    .map(withoutEmptyExtras)
    .map(withHiddenSolution)
    .filter(({ title, text, goals }) => title.trim() !== '' || text.length > 0 || (goals?.length ?? 0) > 0)
    .map((step, index): Step => ({ ...step, title: step.title.trim() || t`Step ${index + 1}` }));
  return { ...lesson, title: lesson.title.trim() || t`Untitled lesson`, steps };
}

/** Drops empty hints, and questions with fewer than two answers. */
function withoutEmptyExtras({ hints = [], predict, ...step }: Step): Step {
  const filledHints = hints.filter(({ say }) => say.trim() !== '');
  const answers = predict?.answers.filter((answer) => answer.trim() !== '') ?? [];
  // The index of the right answer once the empty ones are gone, or -1 if it was empty itself.
  const right = predict ? answers.indexOf(predict.answers[correctAnswers(predict)[0]!] ?? '') : -1;
  const isAsked = predict !== undefined && predict.question.trim() !== '' && answers.length > 1 && right >= 0;
  return {
    ...step,
    ...(filledHints.length > 0 && { hints: filledHints }),
    ...(isAsked && { predict: { ...predict, answers, right } }),
  };
}

/** Returns why the lesson cannot be taken yet, or null if it can. */
export function draftProblem(lesson: Lesson): string | null {
  if (lesson.source !== undefined) return lesson.steps.length === 0 ? lesson.about : null;
  if (normalizeLesson(lesson).steps.length === 0) return t`The lesson is still empty.`;
  const number = lesson.steps.findIndex(({ kind, goals }) => kind === 'challenge' && !goals?.length) + 1;
  if (number > 0) return t`Step ${number} is an exercise, so it needs a goal.`;
  const button = firstInvalidButton(lesson.steps.flatMap(({ text }) => text));
  return button && t`${button} is not a valid button. Write [node1: docker node ls], [!power-off node1] or [wait 30].`;
}
