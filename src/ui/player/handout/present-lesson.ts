/** Plays a teacher's own lesson to a class, as a scene. */
import type { Lesson } from '../../../course/format/lesson.ts';
import { talkOfLesson } from '../../../course/talks/lesson-talk.ts';
import { requestActivity } from '../../state/activity/switching.ts';
import { normalizeLesson } from '../store/user-lessons.ts';

export function presentLesson(lesson: Lesson): Promise<void> {
  return requestActivity({ kind: 'talk', source: { own: talkOfLesson(normalizeLesson(lesson)) } });
}
