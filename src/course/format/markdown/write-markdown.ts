/** Writes a lesson of format 1 as Markdown, and has the parts from which other Markdown lessons are written. */
import { Document, isMap, isScalar, isSeq, visit } from 'yaml';
import { writeFault } from '../../../protocol/fault-syntax.ts';
import type { Text } from '../blocks.ts';
import { blocksOf, correctAnswers, type Lesson, type Prediction, type Step } from '../lesson.ts';
import { type Move, withTime } from '../move.ts';
import { VIEWS } from './schemas.ts';

/** Writes what format 1 can hold. A lesson that was read from Markdown has its `source` instead. */
export function writeMarkdownLesson({ fileId, title, about, start, moment, view, steps }: Omit<Lesson, 'id'>): string {
  const startFields = moment === undefined ? { start: start.name } : { moment };
  const front = yaml({
    swarmscopeLesson: 2,
    id: fileId,
    title,
    about: about || undefined,
    view: tabNameOf(view),
    ...startFields,
  });
  return `${[`---\n${front}\n---`, ...steps.flatMap(stepParts)].join('\n\n')}\n`;
}

/** The inverse of `parseMove`. */
export const writeMove = (move: Move): string => withTime(writeAction(move), move.at);

function writeAction(move: Move): string {
  switch (move.kind) {
    case 'command':
      return `${move.host}: ${move.command}`;
    case 'fault':
      return `!${writeFault(move.fault)}`;
    case 'wait':
      return `wait ${move.seconds}`;
    case 'request':
      return `request ${move.host}:${move.port}`;
    case 'clients':
      return `${move.visitors ? 'visitors' : 'clients'} ${move.perSecond}`;
  }
}

/** Writes the content of a block of actions. The further lines of a command begin with `>`. */
export function actionLines(actions: readonly string[]): string {
  const write = (action: string): string =>
    action
      .replace(/^(?:[^\n]*\\\n)+/, (continued) => continued.replace(/\s*\\\n\s*/g, ' '))
      .replace(/\n([^\n]*)/g, (_, line: string) => (line === '' ? '\n>' : `\n> ${line}`));
  return actions.map(write).join('\n');
}

function stepParts(step: Step): string[] {
  const { title, kind, view, goals, hints, predict, solution } = step;
  const contents = blocksOf(step).flatMap((block) => {
    if (block.kind === 'paragraph') return [paragraph(block.text)];
    if (block.kind === 'buttons') return [fenced('do', actionLines(block.moves.map(writeMove)))];
    return block.kind === 'question' && predict ? [fenced('predict', yaml(question(predict)))] : [];
  });
  return [
    `## ${oneLine(title)}`,
    ...(kind || view ? [fenced('step', yaml({ kind, view: tabNameOf(view) }))] : []),
    ...joinButtons(contents),
    ...(goals?.length ? [fenced('goals', yaml(goals))] : []),
    ...(hints?.length ? [fenced('hints', yaml(hints))] : []),
    ...(solution ? [fenced('solution', actionLines(solution))] : []),
  ];
}

const BUTTONS = '```do\n';

/** Puts consecutive buttons into one block. */
function joinButtons(parts: readonly string[]): string[] {
  const joined: string[] = [];
  for (const part of parts) {
    const continues = part.startsWith(BUTTONS) && joined.at(-1)?.startsWith(BUTTONS);
    joined.push(continues ? joined.pop()!.slice(0, -'```'.length) + part.slice(BUTTONS.length) : part);
  }
  return joined;
}

function question(predict: Prediction): object {
  const { question, answers, because } = predict;
  const correctIndexes = correctAnswers(predict);
  return {
    question,
    answers: answers.map((say, index) => ({
      say,
      ...(correctIndexes.includes(index) && { right: true }),
      feedback: because,
    })),
  };
}

/** Writes a paragraph. Its text is literal, so everything that Markdown would interpret is escaped. */
export function paragraph(text: Text): string {
  const inlines = text.map(({ kind, text }) =>
    kind === 'code' ? codeSpan(text) : text.replace(/[\\`*_[\]<~]/g, '\\$&'),
  );
  return oneLine(inlines.join(''))
    .replace(/^[#>+-]/, '\\$&')
    .replace(/^(\d+)([.)])/, '$1\\$2');
}

/** Returns at least so many backquotes, and more than the text has in a row. */
export function backquotesAround(text: string, least: number): string {
  return '`'.repeat((text.match(/`+/g) ?? []).reduce((most: number, run) => Math.max(most, run.length + 1), least));
}

export function codeSpan(text: string): string {
  const marks = backquotesAround(text, 1);
  return marks.length > 1 ? `${marks} ${text} ${marks}` : marks + text + marks;
}

/** Serialises a value as YAML, with each check and each list of words on one line. */
export function yaml(value: object): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, { key, value }) {
      if (isMap(value) && ['check', 'when'].includes(String(key))) value.flow = true;
      if (isSeq(value) && value.items.every(isScalar)) value.flow = true;
    },
  });
  return document.toString({ lineWidth: 0, blockQuote: false }).trimEnd();
}

export const fenced = (name: string, text: string): string => `\`\`\`${name}\n${text}\n\`\`\``;
export const oneLine = (text: string): string => text.replace(/[\r\n]+/g, ' ').trim();
export const tabNameOf = (view?: string): string | undefined =>
  Object.entries(VIEWS).find(([, id]) => id === view)?.[0];
