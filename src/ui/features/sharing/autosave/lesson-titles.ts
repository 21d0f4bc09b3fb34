/** Adds the missing lesson titles to the list of saved work. Earlier releases saved only a lesson's id. */
import { retrying } from '../../../../lib/retry.ts';
import type { AutosaveSummary } from '../../../../protocol/autosave.ts';
import { recordIn } from '../../../state/activity/record.ts';

function untitledLessonIn({ view }: AutosaveSummary): string | null {
  const { activity } = recordIn(view);
  return !view.title && activity.kind === 'lesson' ? activity.lesson : null;
}

/** Loads the course only if a title is missing. A lesson that no longer exists stays without one. */
export async function withLessonTitles(all: AutosaveSummary[]): Promise<AutosaveSummary[]> {
  if (!all.some(untitledLessonIn)) return all;
  const [{ lessonWithId }] = await retrying(() =>
    Promise.all([import('../../../player/store/lesson-lookup.ts'), import('../../../player/store/whole-course.ts')]),
  );
  return all.map((work) => {
    const id = untitledLessonIn(work);
    const title = id && lessonWithId(id)?.title;
    return title ? { ...work, view: { ...work.view, title } } : work;
  });
}
