/** Finds the panel or objects that a lesson step is about, so that a small figure can scroll to them. */
import { plainText, textsOf } from '../../../course/format/blocks.ts';
import { blocksOf, type LessonPanel, type Step } from '../../../course/format/lesson.ts';
import type { RecordedStep } from '../../../course/reading/recorded-lesson.ts';

export interface StepSubject {
  /** The tab of the view that the step is about. It takes precedence over `names`. */
  panel?: LessonPanel;
  /** Words that may name a node, service, task or network, the most relevant first. */
  names: readonly string[];
}

/**
 * A panel listed here is a step's subject only if the step's text matches, in English or German. Nearly every step in
 * the Raft view selects one of these two tabs, even if it is about the ring of managers.
 */
const PANEL_KEYWORDS: Partial<Record<LessonPanel, RegExp>> = {
  log: /\b(logs?|entry|entries|eintr[aä]g\w*|index|table|tabelle)\b/i,
  messages: /chart|diagramm|snapshot/i,
};
const PANELS_OUTSIDE_VIEW: readonly LessonPanel[] = ['terminal', 'browser', 'history', 'events', 'timeline'];

export function subjectOf(step: Step, spotlight: readonly string[], { opening, solution }: RecordedStep): StepSubject {
  const texts = blocksOf(step).flatMap(textsOf);
  const prose = [step.title, ...texts.map(plainText), ...(step.predict?.answers ?? [])].join('\n');
  const moves = [...solution, ...opening].map(({ move }) => move);
  // In order: spotlighted objects, hosts of faults, hosts of requests, bold words, and the words of commands.
  const names = [
    ...spotlight,
    ...moves.flatMap((move) => (move.kind === 'fault' && 'machine' in move.fault ? move.fault.machine : [])),
    ...moves.flatMap((move) => (move.kind === 'request' ? move.host : [])),
    ...texts.flat().flatMap(({ kind, text }) => (kind === 'strong' ? text : [])),
    ...moves.flatMap((move) => (move.kind === 'command' ? (move.command.match(/[a-z][\w.-]*/g) ?? []) : [])),
  ];
  return {
    panel: step.panels?.find(
      (panel) => !PANELS_OUTSIDE_VIEW.includes(panel) && (PANEL_KEYWORDS[panel]?.test(prose) ?? true),
    ),
    names: [...new Set(names)],
  };
}
