/** Downloads a student's work at the end of a lesson, in a browser that deletes it after a week without a visit. */
import { useEffect } from 'react';
import { slugOf } from '../../../lib/slug.ts';
import { embeddedPartsIn } from '../../actions/requested-view.ts';
import { downloadText } from '../../components/download.ts';
import { recordingsStored } from '../../player/homework/graded-challenge.ts';
import { copyHomework } from '../../player/homework/homework-copy.ts';
import { homeworkOf, useHomework } from '../../player/homework/homework-store.ts';
import { leaveStep } from '../../player/play/lesson-controller.ts';
import { useLesson } from '../../player/store/lesson-store.ts';
import { isScormPackage } from '../../state/is-scorm-package.ts';
import { checkPersistence, isWebKit, usePersistence } from '../../state/persistent-storage.ts';
import { writeProgressFile } from './course-map/progress-file.ts';

/** A learning platform keeps the work itself, and an embed is part of somebody else's page. */
const mayLoseWork = (): boolean =>
  isWebKit() && !isScormPackage() && window.parent === window && embeddedPartsIn(location.search) === null;

/** Returns true if the present step's button ends the lesson and has to save a copy. */
export function useSavesCopy(): boolean {
  const isLast = useLesson((state) => state.stepIndex + 1 === state.lesson?.steps.length);
  const isPersisted = usePersistence((state) => state.isPersisted);
  useEffect(() => void (mayLoseWork() && checkPersistence()), []);
  return isLast && !isPersisted && mayLoseWork();
}

/** Ends the lesson first, so that the copy has it as finished. */
export async function finishAndSaveCopy(): Promise<void> {
  await leaveStep();
  await recordingsStored();
  const { progress, assigned } = useLesson.getState();
  const state = useHomework.getState();
  const assignments = copyHomework(state.homework, homeworkOf(state, assigned?.assignment ?? null));
  const name = assignments[0]?.student.name;
  const file = `swarmscope-progress${name ? `-${slugOf(name)}` : ''}.json`;
  downloadText(file, writeProgressFile({ ...progress, assignments }), 'application/json');
}
