/** Opens lessons, assignments, talks and progress files. Students and teachers share files, so it asks what to do. */
import { t } from '@lingui/core/macro';
import type { Lesson } from '../../../course/format/lesson.ts';
import { readLessonFile } from '../../../course/format/lesson-formats.ts';
import { LessonMistake } from '../../../course/format/markdown/mistake.ts';
import type { Assignment } from '../../../course/grading/assignment.ts';
import { writeAssignment } from '../../../course/grading/assignment-file.ts';
import { readTalk } from '../../../course/talks/read-talk.ts';
import { editMarkdown } from '../../features/authoring/edited-lesson.ts';
import { withSources } from '../../features/homework/editor/assignment-edits.ts';
import { openFromAddress } from '../../features/homework/linked-lesson.ts';
import { MAX_PROGRESS_FILE, mergeProgress, readProgressFile } from '../../features/lessons/course-map/progress-file.ts';
import { sceneWithId } from '../../features/presenting/catalogue.ts';
import { beginTalk } from '../../features/presenting/presenter-state.ts';
import { parseAssignment, unpackAssignment, unpackLinkedLesson } from '../../player/homework/assignment-transfer.ts';
import { mergeHomework } from '../../player/homework/homework-copy.ts';
import { openAssignment } from '../../player/homework/open-assignment.ts';
import { markShared, saveAssignment, useOwnAssignments } from '../../player/homework/own-assignments.ts';
import { openLesson } from '../../player/play/open-lesson.ts';
import { requiredLessons } from '../../player/store/course.ts';
import { pathProgress } from '../../player/store/course-progress.ts';
import { saveProgress, useLesson } from '../../player/store/lesson-store.ts';
import { addUserLesson } from '../../player/store/user-lessons.ts';
import { openDialog } from '../../state/dialog.ts';
import { type Answer, askQuestion, showOpenOutcome } from '../new-cluster/open-state.ts';

export const courseOpeners = { lesson: offerLesson, assignment: offerAssignment, talk: present, progress: addProgress };

/** Opens the assignment in a link as a student. A teacher's copy comes as a file. */
export const openPacked = async (packed: string): Promise<void> =>
  openAssignment(await unpackAssignment(packed), 'link');

export function openPackedLesson(packed: string): Promise<void> {
  const { assignment, origin } = unpackLinkedLesson(packed);
  return openFromAddress(assignment, origin);
}

function present(text: string): void {
  beginTalk(readTalk(text, 'own', sceneWithId));
}

const addToTeachAnswer = (step: () => unknown): Answer => ({
  label: t`Add it to Teach`,
  about: t`For teachers: edit it, hand it out and grade it.`,
  step,
});

function offerLesson(text: string, origin: string): false {
  const lesson = lessonIn(text);
  const { title, source } = lesson;
  return askQuestion(t`“${title}” is a lesson. What do you want to do?`, [
    {
      label: t`Take the lesson`,
      about: t`It starts now, and stays under Learn.`,
      step: () => openLesson(addUserLesson(lesson)),
    },
    {
      label: t`Do it as an assignment`,
      about: t`Enter your name, work on it, and hand in the result.`,
      step: () => openAssignment(parseAssignment(text), origin),
    },
    ...(source
      ? [{ label: t`Present it`, about: t`For teachers: play it step by step for a class.`, step: () => present(text) }]
      : []),
    addToTeachAnswer(() => {
      addUserLesson(lesson);
      openDialog('teach');
    }),
  ]);
}

function lessonIn(text: string): Lesson {
  try {
    return readLessonFile(text, '');
  } catch (error) {
    if (error instanceof LessonMistake)
      askQuestion(t`This lesson has a mistake.`, [
        { label: t`Fix it in the editor`, about: '', step: () => editMarkdown(text) },
      ]);
    throw error;
  }
}

function offerAssignment(text: string, origin: string): false {
  const assignment = parseAssignment(text);
  const { title } = assignment;
  return askQuestion(t`“${title}” is an assignment. What do you want to do?`, [
    {
      label: t`Do the assignment`,
      about: t`Enter your name, work on it, and hand in the result.`,
      step: () => openAssignment(assignment, origin),
    },
    addToTeachAnswer(() => saveTeacherCopy(withSources(assignment))),
  ]);
}

/** Saves an assignment under Teach. It asks before replacing another version of it. */
function saveTeacherCopy(opened: Assignment): unknown {
  const { assignments, deleted } = useOwnAssignments.getState();
  const stored = [...assignments, ...deleted].find(({ id }) => id === opened.id);
  const step = (): void => {
    saveAssignment(opened);
    markShared(opened.id);
    openDialog('teach');
  };
  if (!stored || writeAssignment(stored) === writeAssignment(opened)) return step();
  const { title } = opened;
  return askQuestion(t`This browser has another version of “${title}”.`, [
    { label: t`Keep this browser's version`, about: '', step: () => openDialog('teach') },
    { label: t`Replace it with the file`, about: '', step },
  ]);
}

function addProgress(text: string): void {
  if (text.length > MAX_PROGRESS_FILE) throw new Error(t`This file is too large to be a progress file.`);
  const { assignments = [], ...opened } = readProgressFile(text);
  for (const copy of assignments) mergeHomework(copy);
  const merged = mergeProgress(useLesson.getState().progress, opened);
  saveProgress(merged);
  const [inFile, done] = [pathProgress(requiredLessons, opened).done, pathProgress(requiredLessons, merged).done];
  const titles = assignments.map(({ assignment }) => assignment.title).join(', ');
  const outcome = t`Progress merged. Lessons completed in the file: ${inFile}. In total: ${done}.`;
  showOpenOutcome(titles ? `${outcome} ${t`These assignments are under Learn, with their work: ${titles}.`}` : outcome);
}
