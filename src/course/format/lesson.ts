/**
 * The data model of a lesson: a scenario and a list of steps. Each step has text, goals that are checked against the
 * cluster and its history, hints for mistakes, and a solution that "Show me" and the tests run. Any way of meeting the
 * goals counts. A move is one action (`move.ts`).
 */

import type { RecordedDecisions } from '../../protocol/kept-lecture.ts';
import type { Decisions } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { Inquiry } from '../../protocol/what-if.ts';
import { type Block, plainText } from './blocks.ts';
import type { Check } from './check.ts';
import { type Move, parseMove } from './move.ts';
import type { PagePart, RequestedDrawings, RequestedLayers } from './page-parts.ts';

export type LessonView = 'cluster' | 'application' | 'raft' | 'network' | 'orchestration';

/** The tabs of the Raft, Network and Scheduler views. */
const VIEW_TABS = ['log', 'messages', 'packet', 'hops', 'networks', 'heartbeats', 'reservations'] as const;
export const PANELS = ['terminal', 'browser', 'history', 'events', 'timeline', ...VIEW_TABS] as const;

/** `events` and `timeline` are the names that released lessons have for the History. */
export const asksForHistory = (panels: readonly string[]): boolean =>
  ['history', 'events', 'timeline'].some((name) => panels.includes(name));

export type LessonPanel = (typeof PANELS)[number];

export interface Lesson {
  id: string;
  /** The `id` in the lesson's file, by which results name it. The field `id` is only its key in one browser or list. */
  fileId?: string;
  /** Set if results name this lesson only by its title, so that its questions have to tell it from a namesake. */
  isNamedByTitle?: true;
  title: string;
  /** A one-line description for the list of lessons. */
  about: string;
  /** The time that a learner needs. */
  minutes?: number;
  start: Start;
  /** A saved session in link format, used instead of `start`. A lesson without a named scenario starts this way. */
  moment?: string;
  /** Actions that run before the first step. */
  setup?: readonly string[];
  view?: LessonView;
  /** Its actions are a recording on the clock of a class (`recording.ts`). */
  isLecture?: true;
  recorded?: RecordedDecisions;
  /** The `decisions` of a lecture that 2.0.0 kept. Only `migrateLecture` reads them. */
  formerDecisions?: Decisions;
  /** Like `hide` in every step. */
  hide?: readonly PagePart[];
  steps: readonly Step[];
  /** Makes the lesson a scored test, which counts as done only with this percentage of its points. */
  pass?: number;
  /** The attempt that these steps were chosen for, from 0. Only a lesson with `pass`, `ask` or `vary` has it. */
  attempt?: number;
  /** The Markdown of a user's lesson. The lesson has no steps while this has a mistake. */
  source?: string;
}

export interface Step {
  title: string;
  /**
   * The paragraphs of a JSON lesson. Backquotes mark code, and brackets a button: `[node1: docker node ls]` types a
   * command, `[!power-off node1]` causes a fault, and `[wait 30]` lets seconds pass.
   */
  text: readonly string[];
  /** The contents of a step that was written in Markdown. Its `text` is then empty. */
  blocks?: readonly Block[];
  /** The index of the step in its file. Only a lesson with `ask`, which leaves steps out, has it. */
  position?: number;
  /** A challenge gives no commands. A recap ends the lesson. */
  kind?: 'challenge' | 'recap';
  /** A challenge whose moves are counted. See `puzzle-rules.ts`. */
  puzzle?: boolean;
  /** The step is done when all are met at the same time. A step without goals is text only. */
  goals?: readonly Goal[];
  hints?: readonly Hint[];
  /** The Hint button shows these one by one, and then offers the solution. */
  clues?: readonly string[];
  predict?: Prediction;
  /** Actions in the syntax of buttons. The default is the buttons of the text, in order. */
  solution?: readonly string[];
  /** The view that this step switches to. */
  view?: LessonView;
  /** A different way to meet the goals. Only checked, never shown. */
  alternative?: readonly string[];
  /** Mistakes and cheats, none of which may meet the goals. Only checked, never shown. */
  wrong?: readonly (readonly string[])[];
  /** Actions that run by themselves when the step first opens. */
  run?: readonly string[];
  /** The panels that are open. By default, the terminal is open in a step that has commands or goals. */
  panels?: readonly LessonPanel[];
  /** The terminal's height. The step's own commands then scroll, where they would otherwise make it grow. */
  rows?: number;
  /** The host whose terminal is shown. */
  host?: string;
  /** The address that the Browser opens. */
  url?: string;
  /**
   * How time passes; the default is `running`. `paused` lasts until the learner acts. `steps` pauses at each caption
   * that narrates the action, and `decisions` only at those about a decision.
   */
  time?: 'running' | 'paused' | 'steps' | 'decisions';
  /** The names of the nodes, services, tasks and networks that stand out in the picture. */
  spotlight?: readonly string[];
  /** The explanatory drawings that the step opens or highlights. */
  draw?: RequestedDrawings;
  /** Sets switches of the Overview's layers for this step. */
  layers?: RequestedLayers;
  /** Animates the path of the step's request without a click. See `request-to-follow.ts`. */
  follow?: boolean;
  /** In a scene, the lines of output that contain this text are marked beside the answer. */
  mark?: string;
  /** Layers and controls that are shown although nothing else in the step needs them. */
  show?: readonly PagePart[];
  /** Layers and controls that are hidden, unless the step needs them. */
  hide?: readonly PagePart[];
}

export interface Goal {
  say: string;
  check: Check;
  /** Shown once the goal is met. */
  feedback?: string;
}

/** The first hint whose check holds is shown until the step is done. */
export interface Hint {
  when: Check;
  say: string;
}

/** A question that the learner answers before acting. */
export interface Prediction {
  question: string;
  answers: readonly string[];
  /** The index of the correct answer. With a list, the learner chooses all that apply. */
  right: number | readonly number[];
  /** The explanation, shown when the learner has seen what happens. */
  because: string;
  /** An explanation for each answer, shown in place of `because`. */
  feedback?: readonly string[];
  /** The action that shows the answer is in the next step, so the verdict comes there. */
  verdict?: 'next';
  /** The question to What if that shows the answer. */
  experiment?: Inquiry;
}

/** The indexes of the correct answers, in ascending order. */
export const correctAnswers = ({ right }: Prediction): readonly number[] =>
  typeof right === 'number' ? [right] : right;

/** Part of a paragraph. */
export type ParagraphPiece = { kind: 'text' | 'code'; text: string } | { kind: 'move'; move: Move };

/** Captures code in backquotes, or else a button in square brackets. */
const CODE_OR_BUTTON = /`([^`]+)`|\[([^\]]+)\]/g;

/** Splits a paragraph into text, code and buttons. */
export function splitParagraph(paragraph: string): ParagraphPiece[] {
  const pieces: ParagraphPiece[] = [];
  let at = 0;
  for (const match of paragraph.matchAll(CODE_OR_BUTTON)) {
    if (match.index > at) pieces.push({ kind: 'text', text: paragraph.slice(at, match.index) });
    if (match[1] !== undefined) pieces.push({ kind: 'code', text: match[1] });
    else pieces.push({ kind: 'move', move: parseMove(match[2]!) });
    at = match.index + match[0].length;
  }
  if (at < paragraph.length) pieces.push({ kind: 'text', text: paragraph.slice(at) });
  return pieces;
}

/** Returns the contents of a step, whichever format it was written in. */
export function blocksOf(step: Step): readonly Block[] {
  if (step.blocks) return step.blocks;
  const blocks = step.text.flatMap((paragraph): Block[] => {
    const pieces = splitParagraph(paragraph);
    const text = pieces.filter((piece) => piece.kind !== 'move');
    const moves = pieces.flatMap((piece) => (piece.kind === 'move' ? [piece.move] : []));
    return [
      ...(plainText(text).trim() ? [{ kind: 'paragraph', text } as const] : []),
      ...(moves.length > 0 ? [{ kind: 'buttons', moves } as const] : []),
    ];
  });
  const firstAction = blocks.findIndex(({ kind }) => kind === 'buttons');
  return step.predict
    ? blocks.toSpliced(firstAction < 0 ? blocks.length : firstAction, 0, { kind: 'question' })
    : blocks;
}

/** Returns the index of the step whose opening completes the lesson: a final recap, or else the closing screen. */
export function completingStep({ steps }: Lesson): number {
  const last = steps.at(-1);
  return last?.kind === 'recap' && !last.goals && !last.predict ? steps.length - 1 : steps.length;
}

/** The moves that solve a step. */
export function solutionOf(step: Step): Move[] {
  return step.solution?.map(parseMove) ?? buttonsOf(step);
}

/** The moves of a step's buttons, in order. */
export function buttonsOf(step: Step): Move[] {
  return blocksOf(step).flatMap((block) => (block.kind === 'buttons' ? block.moves : []));
}

/** Returns all moves of a step: its buttons, `run`, solution and alternative. */
export function movesOf(step: Step): Move[] {
  return [
    ...buttonsOf(step),
    ...[step.run, step.solution, step.alternative].flatMap((moves = []) => moves.map(parseMove)),
  ];
}
