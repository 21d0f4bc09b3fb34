/** Plays a teacher's own lesson to a class. Students never need the presenter's code, so it loads on demand. */
import type { Lesson } from '../../../course/format/lesson.ts';
import { demoOf } from '../../../course/talks/demo.ts';
import { talkOfScene } from '../../../course/talks/talk.ts';
import { retrying } from '../../../lib/retry.ts';
import { closeRecorder } from '../../features/authoring/lesson-recorder.ts';
import { normalizeLesson } from '../../player/store/user-lessons.ts';

export async function presentLesson(lesson: Lesson): Promise<void> {
  const { beginTalk } = await retrying(() => import('../../features/presenting/presenter-state.ts'));
  closeRecorder();
  beginTalk(talkOfScene(demoOf(normalizeLesson(lesson))));
}
