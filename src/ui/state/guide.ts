/**
 * Stores what a running lesson or a talk's scene (a scripted demo) imposes on the rest of the page, such as how far
 * Undo may go. It is apart from their own stores so that the page can read it without loading their code.
 */

import { create } from 'zustand';
import { useHasLesson } from './activity/activity.ts';

interface GuideState {
  /** The learner cannot take back what began before this event: the lesson's own actions and its earlier steps. */
  undoFloor: number;
  /** The actions before this event have prepared the lesson's cluster. */
  setupEnd: number;
  /** When the step began. It is null if the caption is not limited to the step, as outside a lesson. */
  stepBeganAt: number | null;
  /** The YAML that the lesson has shown so far, except for excerpts of its files. */
  snippets: readonly string[];
  /** The lesson editor is open in the lesson's column. */
  editingLesson: boolean;
  /** The presenter's content: a scene over the picture, or a slide in its place. */
  stage: 'scene' | 'slide' | null;
  /** A typed request that has ended before this time belongs to an earlier step of the scene, and is not drawn. */
  requestsFrom: number;
  /** The cluster is a student's run, opened from the class results. */
  watchingRun: boolean;
}

export const useGuide = create<GuideState>()(() => ({
  undoFloor: 0,
  setupEnd: 0,
  stepBeganAt: null,
  snippets: [],
  editingLesson: false,
  stage: null,
  requestsFrom: 0,
  watchingRun: false,
}));

export const setEditingLesson = (editingLesson: boolean): void => useGuide.setState({ editingLesson });
export const setWatchingRun = (watchingRun: boolean): void => useGuide.setState({ watchingRun });
export const offerSnippets = (snippets: readonly string[]): void => useGuide.setState({ snippets });
export const noteStepBegan = (stepBeganAt: number | null): void => useGuide.setState({ stepBeganAt });

export function limitUndo(undoFloor: number, setupEnd: number): void {
  const current = useGuide.getState();
  if (undoFloor !== current.undoFloor || setupEnd !== current.setupEnd) useGuide.setState({ undoFloor, setupEnd });
}

/** Begins the one step that a cluster embedded in a lesson's web page shows. Nothing in it can be undone. */
export function beginFigureStep(stepBeganAt: number): void {
  useGuide.setState({ stepBeganAt, undoFloor: Number.MAX_SAFE_INTEGER });
}

export const showOnStage = (stage: 'scene' | 'slide'): void => useGuide.setState({ stage });
export const drawRequestsFrom = (requestsFrom: number): void => useGuide.setState({ requestsFrom });
export const clearStage = (): void => useGuide.setState({ stage: null, requestsFrom: 0 });

/** Returns true if the lesson's column is shown, for a lesson or for the lesson editor. */
export function useHasLessonColumn(): boolean {
  const isEditing = useGuide((state) => state.editingLesson);
  return useHasLesson() || isEditing;
}

/** Returns true if neither a lesson nor a scene or slide says what happens next. */
export function useIsUnguided(): boolean {
  const isStaged = useGuide((state) => state.stage !== null);
  return !useHasLesson() && !isStaged;
}
