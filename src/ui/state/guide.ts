/** Says whether a lesson or a scene leads the page. Their own state is in `player` and `features/presenting`, which load later. */
import { create } from 'zustand';

interface GuideState {
  /** The lesson being taken, by its id. */
  lesson: string | null;
  /** The lesson's step began after this event, so Undo stops there. It is 0 outside a lesson. */
  stepBeganAfter: number;
  /** The time at which the step began. It is null where the caption speaks freely, as outside a lesson. */
  stepBeganAt: number | null;
  /** The YAML that the lesson has shown so far, except for excerpts of its files. */
  snippets: readonly string[];
  /** The lesson editor is open in the lesson's column. */
  editingLesson: boolean;
  /** The presenter's notes and clicker keys are active. */
  presenting: boolean;
  /** The presenter's content: a scene over the picture, or a slide in its place. */
  stage: 'scene' | 'slide' | null;
  /** The cluster is a student's run, opened from the class results. */
  watchingRun: boolean;
}

export const useGuide = create<GuideState>()(() => ({
  lesson: null,
  stepBeganAfter: 0,
  stepBeganAt: null,
  snippets: [],
  editingLesson: false,
  presenting: false,
  stage: null,
  watchingRun: false,
}));
