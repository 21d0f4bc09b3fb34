/** Starts the lesson that the page has asked for by its id, before the course was loaded. */
import { useEffect } from 'react';
import { beginLesson, leaveLesson } from '../../player/play/lesson-state.ts';
import { lessonWithId } from '../../player/store/lesson-lookup.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { useGuide } from '../../state/guide.ts';

/** Every component that stands for the lesson calls this, because a phone shows only one of them. */
export function useRequestedLesson(): void {
  const requested = useGuide((state) => state.lesson);
  useEffect(() => {
    if (requested === null) return;
    const { lesson: current, assigned } = useLesson.getState();
    // An assignment's item may have the id of a merged lesson, whose successor must not replace it.
    if (assigned && current?.id === requested) return;
    const found = lessonWithId(requested);
    if (found && found.id !== requested) replaceInAddress(requested, found.id);
    if (found && found.id !== current?.id) void beginLesson(found);
    if (found || current) return;
    // The URL names a lesson that does not exist, so the list of lessons opens instead.
    leaveLesson();
    openDialog('lessons');
  }, [requested]);
}

/** The id in an older link to an incident names its fault, so the address bar gets the present one. */
function replaceInAddress(former: string, id: string): void {
  const address = new URL(location.href);
  if (address.searchParams.get('lesson') !== former) return;
  address.searchParams.set('lesson', id);
  history.replaceState(history.state, '', address);
}
