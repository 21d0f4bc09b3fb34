/** The private messages between a static lesson page, or the Keep screen, and its figure, which is the simulator in an iframe. */

import type { Lesson } from '../../../course/format/lesson.ts';
import { LAYERS, PAGE_PARTS, type PagePart } from '../../../course/format/page-parts.ts';
import type { RecordedStep, RunPosition, StepPositions } from '../../../course/reading/recorded-lesson.ts';
import { hiddenParts } from '../../../course/steps/step-parts.ts';
import type { RequestRef } from '../../../protocol/request-story.ts';
import { type StepSettings, stepSettingsOf } from '../play/step-settings.ts';
import { type StepSubject, subjectOf } from './step-subject.ts';

/** Describes how the figure shows one step of the lesson. */
export interface FigureScene {
  settings: StepSettings;
  hidden: readonly PagePart[];
  subject: StepSubject;
  moments: StepPositions;
  request?: RequestRef;
  /** True if the step follows a request, or has actions that take time. */
  canReplay: boolean;
}

/** Tells the figure to seek to `from`, and to play until `to`. */
export interface FigureCue {
  swarmscope: 'cue';
  scene: FigureScene;
  from: RunPosition;
  to: RunPosition;
  /** If the scene has a request, the figure instead plays that request's path, or shows its end. */
  story?: 'played' | 'ended';
}

export interface FigureReport {
  swarmscope: 'awaits-cue' | 'shows-cue';
}

/** The parts of the page that the figure shows only if the lesson step does. */
const STEP_DEPENDENT_PARTS: readonly PagePart[] = [...LAYERS, 'caption'];
/** The figure always shows these. It hides all remaining parts, because a reader only watches and moves time. */
const ALWAYS_SHOWN_PARTS: readonly PagePart[] = ['cluster', 'history'];

export function figureSceneOf(lesson: Lesson, index: number, recorded: RecordedStep): FigureScene {
  const { start, moments, opening, solution, request } = recorded;
  const hasActions = [...opening, ...solution].some(({ move }) => move.kind !== 'clients');
  const hiddenByStep = hiddenParts(
    lesson,
    index,
    start.networks?.map(({ name }) => name),
  );
  const settings = stepSettingsOf(lesson, index, start);
  return {
    settings: { ...settings, url: null, snippets: [] },
    hidden: PAGE_PARTS.filter((part) =>
      STEP_DEPENDENT_PARTS.includes(part) ? hiddenByStep.includes(part) : !ALWAYS_SHOWN_PARTS.includes(part),
    ),
    subject: subjectOf(lesson.steps[index]!, settings.spotlight, recorded),
    moments,
    request,
    canReplay: request !== undefined || (hasActions && moments.ended.at > moments.began.at),
  };
}
