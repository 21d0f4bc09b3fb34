/** The store of the Markdown editor, which saves every edit at once. */
import { create } from 'zustand';
import type { Lesson } from '../../../course/format/lesson.ts';
import { draftAsMarkdown } from '../../../course/format/lesson-formats.ts';
import { beginLesson } from '../../player/play/lesson-controller.ts';
import { forgetResult } from '../../player/play/lesson-record.ts';
import { withHiddenSolution } from '../../player/store/form-challenge.ts';
import {
  markdownDraft,
  newLessonId,
  normalizeLesson,
  saveUserLesson,
  useUserLessons,
} from '../../player/store/user-lessons.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { closeDialog } from '../../state/dialog.ts';
import { closeGuide, showGuide } from '../../state/dock.ts';
import { setEditingLesson } from '../../state/guide.ts';

interface EditorState {
  /** Null while no lesson is being edited. It has its `source`. */
  lesson: Lesson | null;
  /** The id of the lesson that its author is trying out. Only that lesson offers a way back to the editor. */
  previewed: string | null;
}

export const useEditedLesson = create<EditorState>()(() => ({ lesson: null, previewed: null }));

const { getState: get, setState: set } = useEditedLesson;

/** Opens a stored lesson. One of format 1 is shown as Markdown, and stays as it is until that is changed. */
export function editUserLesson(id: string): void {
  const lesson = useUserLessons.getState().lessons.find((one) => one.id === id);
  if (!lesson) return;
  open(markdownDraft(lesson.source ?? draftAsMarkdown({ ...lesson, steps: lesson.steps.map(withHiddenSolution) }), id));
}

/** Stores this Markdown as a new lesson and opens it in the editor. */
export function editMarkdown(source: string): void {
  const lesson = markdownDraft(source, newLessonId());
  saveUserLesson(lesson);
  open(lesson);
}

export function changeSource(source: string): void {
  const id = get().lesson?.id;
  if (id === undefined) return;
  const lesson = markdownDraft(source, id);
  set({ lesson });
  saveUserLesson(lesson);
}

function open(lesson: Lesson): void {
  void leaveActivity({ keepsCluster: true });
  closeDialog();
  setEditingLesson(true);
  showGuide();
  set({ lesson, previewed: null });
}

export function closeEditor(): void {
  set({ lesson: null, previewed: null });
  setEditingLesson(false);
  closeGuide();
}

/** Closes the editor and starts the lesson as a learner would. */
export async function previewLesson(): Promise<void> {
  const { lesson } = get();
  if (!lesson) return;
  closeEditor();
  set({ previewed: lesson.id });
  forgetResult(lesson.id);
  await beginLesson(normalizeLesson(lesson));
}
