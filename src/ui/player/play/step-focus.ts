/**
 * Keeps the page focused on the lesson's current step. It hides the parts of the page that the step does not need and
 * the recaps (closing captions) of earlier actions, and stops Undo at the step's start. Hidden parts come back when the
 * learner needs them, as after a command that the lesson does not expect.
 */

import { movesOf } from '../../../course/format/lesson.ts';
import { LAYERS, type PagePart } from '../../../course/format/page-parts.ts';
import { isIncident } from '../../../course/incidents/incident.ts';
import { termsInLesson } from '../../../course/steps/introductions.ts';
import { namedParts } from '../../../course/steps/named-parts.ts';
import { needsSidebar } from '../../../course/steps/sidebar-need.ts';
import { FOLLOW_PARTS, hiddenParts } from '../../../course/steps/step-parts.ts';
import type { Finding } from '../../../protocol/finding.ts';
import { historyKey, useCluster } from '../../state/cluster-store.ts';
import { releaseStepRows } from '../../state/dock.ts';
import { isFollowing } from '../../state/followed.ts';
import { limitUndo, noteStepBegan, useGuide } from '../../state/guide.ts';
import { hidePageParts, setSidebarSpare } from '../../state/hidden-parts.ts';
import { limitTerms } from '../../state/pending-terms.ts';
import { useSettings } from '../../state/settings.ts';
import { dismissRecaps, useStories } from '../../state/stories.ts';
import { onCommandRun } from '../../state/worker-client.ts';
import { digests } from '../store/course-files.ts';
import { type LessonState, stepOf, useLesson, visitOf } from '../store/lesson-store.ts';
import { stepEndOf } from './step-review.ts';
import { viewOf } from './step-settings.ts';

/** The learner has typed a command that the lesson does not expect, whose effect may be in a hidden layer. */
let hasExplored = false;

/** Whether the learner has typed an unexpected command in this step, and whether a problem has followed it. */
let detour: 'none' | 'harmless' | 'trouble' = 'none';

function partsToHide(): PagePart[] {
  const { lesson, stepIndex } = useLesson.getState();
  // An incident can need any tool, and presentation mode does not show the lesson.
  if (!lesson || isIncident(lesson) || useSettings.getState().presentationMode) return [];
  const { snapshot, view } = useCluster.getState();
  const hidden = hiddenParts(
    lesson,
    stepIndex,
    snapshot?.networks?.map(({ name }) => name),
  );
  const revealed: PagePart[] = hasExplored ? [...LAYERS, 'start'] : [];
  // Shows the view tabs as a way back if a link or a shortcut has opened another view.
  if (view !== viewOf(lesson, stepIndex)) revealed.push('views');
  // Shows the caption in step-by-step mode, because time waits for its Next button.
  if (useStories.getState().stepByStep) revealed.push('caption', 'story');
  if (detour === 'trouble') revealed.push('caption');
  if (isFollowing({ snapshot })) revealed.push(...FOLLOW_PARTS);
  return hidden.filter((part) => !revealed.includes(part));
}

/** Compares a typed command with the lesson's. A placeholder, such as `{{leader}}`, matches any word. */
function matchesCommand(typed: string, pattern: string): boolean {
  const words = typed.trim().split(/\s+/);
  const expected = pattern.split(/\s+/);
  return words.length === expected.length && expected.every((word, at) => word.includes('{{') || word === words[at]);
}

function noteCommand(_host: string, command: string): void {
  const state = useLesson.getState();
  const step = stepOf(state);
  if (!step || state.busy) return;
  if (movesOf(step).some((move) => move.kind === 'command' && matchesCommand(command, move.command))) return;
  hasExplored = true;
  if (detour === 'none') detour = 'harmless';
  releaseStepRows();
  hideParts();
}

function isNewProblem({ code, severity, since }: Finding): boolean {
  return (severity === 'problem' || code === 'command-waiting') && since >= (useGuide.getState().stepBeganAt ?? 0);
}

function hideParts(): void {
  const state = useLesson.getState();
  const hidden = partsToHide();
  const step = stepOf(state);
  hidePageParts(hidden);
  limitTerms(state.lesson && termsInLesson(state.lesson, state.stepIndex, (id) => digests.get(id)!.terms));
  // The caption tells only what has happened since the step began, unless nothing is hidden or the step names it.
  const isCaptionUnrestricted = !step || hidden.length === 0 || namedParts(step, []).includes('caption');
  noteStepBegan(isCaptionUnrestricted ? null : (visitOf(state, state.reached).start?.now ?? 0));
}

/** Does nothing outside a lesson, because a talk's scene may hide parts of its own. */
function refresh(): void {
  if (useLesson.getState().lesson) hideParts();
}

function dismissEarlierRecaps(): void {
  const state = useLesson.getState();
  const { start } = visitOf(state, state.reached);
  if (start) dismissRecaps(start.eventCount);
}

/**
 * Returns the event beyond which Undo must not go. Only the learner's own actions in the shown step can be undone. 0
 * allows every Undo, and `MAX_SAFE_INTEGER` none.
 */
function undoFloorOf(state: LessonState): number {
  const { lesson, busy, review, stepIndex, reached } = state;
  if (!lesson) return 0;
  const { history } = visitOf(state, reached);
  const stepEnd = stepEndOf(state);
  // The learner is experimenting at the end of an earlier step, on a branch of their own.
  if (stepEnd && review && review.branch !== useCluster.getState().branch) return stepEnd.eventCount;
  if (busy || review || stepIndex < reached || !history) return Number.MAX_SAFE_INTEGER;
  return history.openedAfter ?? history.start.eventCount;
}

function updateUndoFloor(): void {
  const state = useLesson.getState();
  const undoFloor = undoFloorOf(state);
  const first = Object.values(state.visits).find(({ history }) => history)?.history;
  // The setup ends after the first step's `run`, or else where that step began.
  const setupEnd = first?.openedAfter ?? first?.start.eventCount ?? undoFloor;
  limitUndo(undoFloor, setupEnd);
}

/** Subscribes to the stores. It is called once. */
export function startStepFocus(): void {
  useLesson.subscribe((state, before) => {
    if (state.lesson !== before.lesson || state.busy === 'beginning') hasExplored = false;
    if (state.lesson !== before.lesson) setSidebarSpare(state.lesson !== null && !needsSidebar(state.lesson));
    const isNewVisit = visitOf(state, state.reached).start !== visitOf(before, before.reached).start;
    if (isNewVisit) detour = 'none';
    if (isNewVisit || state.lesson !== before.lesson || state.stepIndex !== before.stepIndex) hideParts();
    if (isNewVisit) dismissEarlierRecaps();
    updateUndoFloor();
  });
  useCluster.subscribe((state, before) => {
    if (state.view !== before.view || isFollowing(state) !== isFollowing(before)) refresh();
    if (state.branch !== before.branch) updateUndoFloor();
    if (detour === 'harmless' && state.snapshot?.findings?.some(isNewProblem)) {
      detour = 'trouble';
      refresh();
    }
    // Dismisses the recaps again after Undo or a restart of the step, because those reset the dismissal.
    if (historyKey(state) !== historyKey(before)) dismissEarlierRecaps();
  });
  useSettings.subscribe(refresh);
  useStories.subscribe(refresh);
  onCommandRun(noteCommand);
}
