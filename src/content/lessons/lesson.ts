/**
 * A lesson is a scenario and a list of steps. Each step has text, goals that are checked against the cluster and its history,
 * hints for mistakes, and a solution that "Show me" and the tests run. Any way of meeting the goals counts.
 */
import type { Fault } from '../../protocol/faults.ts';
import type { Start } from '../../protocol/start.ts';
import type { Check } from './check.ts';
import { faultLabel, readFault } from './fault-text.ts';

export interface Chapter {
  id: string;
  title: string;
  lessons: readonly Lesson[];
}

export interface Lesson {
  id: string;
  title: string;
  /** One line for the chooser. */
  about: string;
  start: Start;
  /** A saved session in link format, used instead of `start`. Recorded lessons start this way. */
  moment?: string;
  /** Actions that run before the first step. */
  setup?: readonly string[];
  lens?: 'cluster' | 'raft' | 'network';
  steps: readonly Step[];
}

export interface Step {
  title: string;
  /**
   * Paragraphs. `code` in backquotes; in brackets what a button does: `[node1: docker node ls]` types a command, `[!power-off node1]` is a
   * fault, `[wait 30]` lets seconds pass.
   */
  text: readonly string[];
  /** The step is done when all are met at the same time. A step without goals is text only. */
  goals?: readonly Goal[];
  hints?: readonly Hint[];
  predict?: Prediction;
  /** Actions in the syntax of buttons. The default is the buttons of the text, in order. */
  solution?: readonly string[];
  /** The view that this step switches to. */
  lens?: Lesson['lens'];
}

export interface Goal {
  say: string;
  check: Check;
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
  /** The index of the correct answer. */
  right: number;
  /** The explanation, shown when the step is done. */
  because: string;
}

/** Placeholders for the swarm's join tokens, which are filled in when the command runs. */
export const joinTokens = { '{{worker-token}}': 'Worker', '{{manager-token}}': 'Manager' } as const;

/** The action of a button or a solution. */
export type Move =
  | { kind: 'command'; host: string; command: string }
  | { kind: 'fault'; fault: Fault; words: string }
  | { kind: 'wait'; seconds: number };

/** Part of a paragraph. */
export type Piece = { kind: 'text' | 'code'; text: string } | { kind: 'move'; move: Move };

const pieces = /`([^`]+)`|\[([^\]]+)\]/g;

/** Splits a paragraph into text, code and buttons. */
export function piecesOf(paragraph: string): Piece[] {
  const found: Piece[] = [];
  let at = 0;
  for (const match of paragraph.matchAll(pieces)) {
    if (match.index > at) found.push({ kind: 'text', text: paragraph.slice(at, match.index) });
    if (match[1] !== undefined) found.push({ kind: 'code', text: match[1] });
    else found.push({ kind: 'move', move: moveOf(match[2]!) });
    at = match.index + match[0].length;
  }
  if (at < paragraph.length) found.push({ kind: 'text', text: paragraph.slice(at) });
  return found;
}

/** The moves that solve a step. */
export function solutionOf(step: Step): Move[] {
  if (step.solution) return step.solution.map(moveOf);
  return step.text.flatMap(piecesOf).flatMap((piece) => (piece.kind === 'move' ? [piece.move] : []));
}

/** Parses `node1: docker node ls`, `!power-off node1` or `wait 30`. Throws on anything else. */
export function moveOf(text: string): Move {
  const wait = /^wait (\d+)$/.exec(text);
  if (wait) return { kind: 'wait', seconds: Number(wait[1]) };
  if (text.startsWith('!')) {
    const fault = readFault(text.slice(1));
    return { kind: 'fault', fault, words: faultLabel(fault) };
  }
  const command = /^([\w-]+): (.+)$/s.exec(text);
  if (!command) throw new Error(`no move: ${text}`);
  return { kind: 'command', host: command[1]!, command: command[2]! };
}
