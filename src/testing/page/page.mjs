// The walk's page without components, with the further stores and actions that the tests of this folder use.

import { hasWork } from '../../protocol/autosave.ts';
import { partStatusOf } from '../../ui/player/sheet/part-state.ts';
import { useSheet } from '../../ui/player/sheet/sheet-store.ts';
import { isUndone, useCluster } from '../../ui/state/cluster-store.ts';
import { listAutosaves } from '../../ui/state/stored-work.ts';

export { readLessonFile } from '../../course/format/lesson-formats.ts';
export { parseMove } from '../../course/format/move.ts';
export { choiceKey } from '../../course/sheets/chosen-values.ts';
export { dispatchClick } from '../../ui/actions/clicker.ts';
export { openSession } from '../../ui/actions/share-link.ts';
export { undoOrRedo } from '../../ui/actions/undo.ts';
export { openLink } from '../../ui/features/homework/open-link.ts';
export { mergeProgress, readProgressFile } from '../../ui/features/lessons/course-map/progress-file.ts';
export { usePresenter } from '../../ui/features/presenting/presenter-state.ts';
export { followLink } from '../../ui/features/sheet/follow-link.ts';
export { runPart } from '../../ui/features/sheet/run-part.ts';
export { useChallenge } from '../../ui/player/homework/graded-challenge.ts';
export { homeworkProgress, itemsToHandIn } from '../../ui/player/homework/homework-items.ts';
export { nameStudent, switchStudent, useHomework } from '../../ui/player/homework/homework-store.ts';
export { openHomeworkItem } from '../../ui/player/play/homework-item.ts';
export { submitGuess } from '../../ui/player/play/incident-state.ts';
export {
  enterStep,
  goToStep,
  leaveStep,
  playChapter,
  restartStep,
  showSolution,
} from '../../ui/player/play/lesson-controller.ts';
export { performMove } from '../../ui/player/play/lesson-moves.ts';
export { showNextHint, submitAnswer } from '../../ui/player/play/lesson-record.ts';
export { useObstacle } from '../../ui/player/play/obstacle-store.ts';
export { continueLesson, openLesson } from '../../ui/player/play/open-lesson.ts';
export { hasLeftRecording } from '../../ui/player/play/recording-player.ts';
export { setPlaceholderValue } from '../../ui/player/sheet/sheet-store.ts';
export { canContinue, stepOf, useLesson, visitOf } from '../../ui/player/store/lesson-store.ts';
export { addUserLesson } from '../../ui/player/store/user-lessons.ts';
export { useActivity } from '../../ui/state/activity/activity.ts';
export { leaveActivity } from '../../ui/state/activity/switching.ts';
export { useDialog } from '../../ui/state/dialog.ts';
export { useOpening } from '../../ui/state/opening.ts';
export { assignmentInUrl } from '../../ui/state/requested-session.ts';
export { terminalHistories } from '../../ui/state/terminal-sessions.ts';
export { hasUnsavedWork } from '../../ui/state/unsaved-work.ts';
export { send } from '../../ui/state/worker-client.ts';
export * from '../walk/bare-page.mjs';
export { useCluster, useSheet };

/** The rows of My work. */
export const myWork = async () => (await listAutosaves()).filter(hasWork);

/** Whether each block of the lab sheet is open, skipped, has only run, or is done. */
export function blockStates() {
  const { open, ends } = useSheet.getState();
  return open.sheet.parts.map(({ id }) =>
    partStatusOf(ends[id] && !isUndone(useCluster.getState(), ends[id].serial) ? ends[id] : undefined),
  );
}
