/** Starts the lesson that the page has asked for by its id, before the course was loaded. */
import { useEffect } from 'react';
import { openDialog } from '../../state/dialog.ts';
import { useGuide } from '../../state/guide.ts';
import { lessonWithId } from './lesson-lookup.ts';
import { beginLesson, leaveLesson } from './lesson-state.ts';
import { useLesson } from './lesson-store.ts';

/** Every component that stands for the lesson calls this, because a phone shows only one of them. */
export function useRequestedLesson(): void {
  const requested = useGuide((state) => state.lesson);
  useEffect(() => {
    if (requested === null) return;
    const current = useLesson.getState().lesson;
    const found = lessonWithId(requested);
    if (found && found.id !== current?.id) void beginLesson(found);
    if (found || current) return;
    // The URL names a lesson that does not exist, so the list of lessons opens instead.
    leaveLesson();
    openDialog('lessons');
  }, [requested]);
}
