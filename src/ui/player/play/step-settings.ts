/** Derives the view, panels, host and highlights of a lesson's step from its fields and its neighbours. */
import { buttonsOf, type Lesson, type LessonPanel, type LessonView, type Step } from '../../../course/format/lesson.ts';
import { parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';

export interface StepSettings {
  view: LessonView;
  panels: readonly LessonPanel[];
  /** The terminal's rows, if the step names them. */
  rows: number | null;
  /** The host whose terminal is shown, or null to keep the current one. */
  host: string | null;
  url: string | null;
  spotlight: readonly string[];
  draw: Step['draw'];
  layers: Step['layers'];
  snippets: readonly string[];
}

/** `start` is the snapshot at the step's start, against which placeholders such as `{{leader}}` are resolved. */
export function stepSettingsOf(lesson: Lesson, index: number, start: Snapshot): StepSettings {
  const step = lesson.steps[index]!;
  const resolve = (text: string): string => {
    const move = resolveHostPlaceholders({ kind: 'command', host: text, command: '' }, start);
    return move.kind === 'command' ? move.host : text;
  };
  const host = step.host ?? firstCommandHost(step);
  // The terminal does not fold for a single step of text between two that use the terminal.
  const keepsTerminal = [index - 1, index + 1].every((other) => usesTerminal(lesson.steps[other]));
  const panels = step.panels ?? (usesTerminal(step) || keepsTerminal ? ['terminal'] : []);
  return {
    view: viewOf(lesson, index),
    panels: step.url && !panels.includes('browser') ? [...panels, 'browser'] : panels,
    rows: step.rows ?? null,
    host: host === undefined ? null : resolve(host),
    url: step.url === undefined ? null : resolve(step.url),
    spotlight: (step.spotlight ?? []).map(resolve),
    draw: step.draw,
    layers: step.layers,
    snippets: [...new Set(lesson.steps.slice(0, index + 1).flatMap(snippetsOf))],
  };
}

/** A step's view lasts until another step chooses one. */
export function viewOf(lesson: Lesson, index: number): LessonView {
  return lesson.steps.slice(0, index + 1).findLast(({ view }) => view)?.view ?? lesson.view ?? 'cluster';
}

/** Returns the step's YAML excerpts. Those of a question are left out, as they may be wrong or give the answer away. */
function snippetsOf({ blocks = [], predict }: Step): string[] {
  if (predict) return [];
  return blocks.flatMap((one) => (one.kind === 'code' && one.language === 'yaml' && !one.file ? [one.text] : []));
}

function usesTerminal(step: Step | undefined): boolean {
  if (!step) return false;
  if (step.panels) return step.panels.includes('terminal');
  return (
    (step.host ?? firstCommandHost(step)) !== undefined || step.goals !== undefined || (step.run ?? []).some(isCommand)
  );
}

const isCommand = (text: string): boolean => parseMove(text).kind === 'command';

function firstCommandHost(step: Step): string | undefined {
  return buttonsOf(step).find((move) => move.kind === 'command')?.host;
}
