/** Cuts the lessons and the glossary into search passages. They hold nothing that a lesson's page would not show. */

import { t } from '@lingui/core/macro';
import { type Block, type Text, textsOf } from '../../format/blocks.ts';
import { correctAnswers, type Lesson, type Prediction } from '../../format/lesson.ts';
import { readInline } from '../../format/markdown/read-inline.ts';
import { glossary, TERM_IDS } from '../../glossary/glossary.ts';
import { isEssential } from '../../outline.ts';
import { isReadable, type ReadableStep, readableSteps, readingPath } from '../../reading/readable.ts';
import type { Passage } from '../passage.ts';
import { SCOPES } from '../scopes.ts';
import { Search } from '../search.ts';
import { TERM_PURPOSES } from './purposes.ts';

/** Paragraphs are joined up to this many characters. */
const PASSAGE_LENGTH = 420;
const MAX_CODE_LINES = 4;
/** The weight of a text that describes one particular cluster, instead of stating the rule. */
const EXAMPLE_WEIGHT = 0.9;

export const SUMMARY: Passage = {
  kind: 'lesson',
  title: t`Summary to print`,
  source: '',
  text: t`A summary of Essentials, to print and revise from`,
  purpose: t`cheat sheet; revise for an exam; PDF`,
  address: readingPath('summary'),
  weight: 2,
};

export function lessonPassages(lesson: Lesson): Passage[] {
  const { id, title, about } = lesson;
  const address = isReadable(id) ? readingPath(id) : `?lesson=${id}`;
  const steps = readableSteps(lesson).filter(({ kind }) => kind !== 'challenge');
  return [
    { kind: 'lesson', title, source: '', text: about, keywords: id, lesson: id, address },
    ...steps.flatMap((step) =>
      (step.kind === 'recap' ? recapTexts(step) : passageTexts(step)).map(
        (text): Passage => ({
          kind: 'step',
          title: step.title,
          source: title,
          text,
          keywords: [
            id,
            step.kind === 'recap' ? about : '',
            ...termsIn(step).flatMap((link) => (text.includes(link.text) ? link.term : [])),
          ].join(' '),
          lesson: id,
          address: readingPath(id, step.number),
          weight: /\bnode\d/.test(text) ? EXAMPLE_WEIGHT : 1,
          ...(step.kind === 'recap' && { isRecap: true }),
          ...(!isEssential(id) && { isAdvanced: true }),
        }),
      ),
    ),
  ];
}

/** Each term links to the first step that uses it, best in a lesson of its name, or else to the most similar step. */
export function termPassages(lessons: readonly Lesson[], lessonTexts: readonly Passage[]): Passage[] {
  const search = new Search(lessonTexts.filter(({ kind }) => kind === 'step'));
  const links = lessons.flatMap((lesson) =>
    readableSteps(lesson).flatMap((step) =>
      termsIn(step).map(({ term }) => ({ term, address: readingPath(lesson.id, step.number) })),
    ),
  );
  return TERM_IDS.map((term) => {
    const { name, definition } = glossary[term];
    const termLinks = links.filter((link) => link.term === term);
    const link = termLinks.find(({ address }) => address.includes(`/${term}`)) ?? termLinks[0];
    const address = (link ?? search.find(`${name} ${definition}`, SCOPES.course)[0]?.passage)?.address;
    return {
      kind: 'term',
      title: name,
      source: '',
      text: definition,
      keywords: term,
      purpose: TERM_PURPOSES[term] ?? '',
      ...(address && { address }),
    };
  });
}

function termsIn({ blocks }: ReadableStep): { term: string; text: string }[] {
  return blocks.flatMap(textsOf).flatMap((text) => text.filter((inline) => inline.kind === 'term'));
}

/**
 * Returns a recap's lists and tables, each whole, as its points refer to each other. Paragraphs only lead elsewhere.
 */
function recapTexts({ blocks }: ReadableStep): string[] {
  return blocks.flatMap((block) => (block.kind === 'list' || block.kind === 'table' ? linesOf(block).join('\n') : []));
}

/** Splits a step into passages. Commands, lists and tables stay with the paragraph that introduces them. */
function passageTexts({ blocks, predict }: ReadableStep): string[] {
  const parts: string[] = [];
  for (const block of blocks) {
    const text = (block.kind === 'question' && predict ? [questionWithAnswers(predict)] : linesOf(block)).join('\n');
    if (text === '') continue;
    const isProse = ['paragraph', 'note', 'question'].includes(block.kind);
    const last = parts.at(-1);
    if (last === undefined || (isProse && last.length + text.length > PASSAGE_LENGTH)) parts.push(text);
    else parts.splice(-1, 1, `${last}\n${text}`);
  }
  return parts;
}

function linesOf(block: Block): string[] {
  if (block.kind === 'table') return [block.head, ...block.rows].map((row) => row.map(lineOf).join(' · '));
  if (block.kind === 'buttons')
    return codeLines(block.moves.flatMap((move) => (move.kind === 'command' ? move.command : [])));
  if (block.kind !== 'code') return textsOf(block).map(lineOf);
  const { text, highlighted } = block;
  return codeLines(text.split('\n').filter((_, at) => highlighted.length === 0 || highlighted.includes(at + 1)));
}

function codeLines(lines: readonly string[]): string[] {
  const distinct = [...new Set(lines)];
  const shown = distinct.slice(0, MAX_CODE_LINES).map((line) => {
    const plain = line.replace(/\{\{((?:worker|manager)-token|leader|follower|host:[\w.-]+)\}\}/g, '<$1>');
    return `\`${plain.replaceAll('`', '\u02cb')}\``;
  });
  return distinct.length > MAX_CODE_LINES ? [...shown, '…'] : shown;
}

function questionWithAnswers(predict: Prediction): string {
  const answers = correctAnswers(predict).map(
    (at) => `${predict.answers[at]!.replace(/\.$/, '')}. ${predict.feedback?.[at] ?? predict.because}`,
  );
  return lineOf(readInline([predict.question, ...answers].join(' ')));
}

function lineOf(text: Text): string {
  return text.map((inline) => (inline.kind === 'code' ? `\`${inline.text}\`` : inline.text)).join('');
}
