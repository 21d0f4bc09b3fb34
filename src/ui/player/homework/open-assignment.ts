/** Shows an assignment to the student. */
import type { Assignment } from '../../../course/grading/assignment.ts';
import { setActivityPosition, useActivity } from '../../state/activity/activity.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { openDialog, useDialog } from '../../state/dialog.ts';
import { chooseHomework, homeworkOf, receiveAssignment, useHomework } from './homework-store.ts';

/** Stores the assignment and shows it. `origin` is described in `ReceivedAssignment`. */
export function openAssignment(assignment: Assignment, origin: string | null): void {
  if (!hasCapability('scenarios')) return;
  receiveAssignment(assignment, origin);
  showHomework(assignment.id);
}

export function showHomework(assignmentId: string): void {
  chooseHomework(assignmentId);
  openDialog('homework');
}

/** In free play, the open list of items is part of the activity, so that Reload and Back show it again. */
function noteShownHomework(): void {
  const { phase, activity, title: currentTitle } = useActivity.getState();
  if (phase !== 'ready' || activity.kind !== 'free') return;
  const state = useHomework.getState();
  const shown = useDialog.getState().dialog === 'homework' ? homeworkOf(state, state.shown)?.assignment : undefined;
  const title = shown?.title ?? '';
  if (shown?.id !== activity.homework || title !== currentTitle)
    setActivityPosition({ kind: 'free', homework: shown?.id }, title);
}

for (const store of [useDialog, useHomework, useActivity]) store.subscribe(noteShownHomework);
