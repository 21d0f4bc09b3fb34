/** Plays the lesson in the URL of an embed as a scene. */
import { t } from '@lingui/core/macro';
import { readLessonFile } from '../../../course/format/lesson-formats.ts';
import { BadLesson } from '../../../course/format/markdown/mistake.ts';
import { unpackLesson } from '../../../course/links/lesson-link.ts';
import { talkOfLesson } from '../../../course/talks/lesson-talk.ts';
import type { Talk } from '../../../course/talks/talk.ts';
import { retrying } from '../../../lib/retry.ts';
import { addPublishedSource } from '../../state/published-texts.ts';
import { chaptersIn, frameExportIn } from '../../state/scene-frame.ts';
import { runTalk, runWithoutTalk } from './presenter-state.ts';

export async function runLinkedScene(packed: string): Promise<void> {
  try {
    runTalk({ kind: 'talk', source: { own: linkedTalk(packed) } }, false);
  } catch (error) {
    if (!(error instanceof BadLesson)) throw error;
    runWithoutTalk(error.message);
  }
  const wanted = frameExportIn(location.search);
  if (wanted) await (await retrying(() => import('./export/frame-export.ts'))).exportToParent(wanted);
}

function linkedTalk(packed: string): Talk {
  const file = unpackLesson(packed);
  const lesson = readLessonFile(file, 'own');
  // The link has been masked, so an export shows its values as they are.
  addPublishedSource(() => file);
  const count = lesson.steps.length;
  const chapters = chaptersIn(location.search, count);
  if (!chapters) throw new BadLesson(t`“chapters” must be a number or a range within 1-${count}.`);
  return talkOfLesson(lesson, ...chapters);
}
