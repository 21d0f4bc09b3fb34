// @module-tag slow
/** A student meets no term of the glossary before the step that introduces it by a link. */
import { describe, expect, test } from 'vitest';
import type { Step } from '../../course/format/lesson.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { glossary, TERM_IDS, type TermId } from '../../course/glossary/glossary.ts';
import { isEssential } from '../../course/outline.ts';
import { stepTexts, termsInLesson, termsOfFile, termsOfStep } from '../../course/steps/introductions.ts';
import { stepsOfStop, termsInTalk } from '../../course/talks/talk-terms.ts';
import { LABEL_TERMS } from '../../diagnosis/words/introduced-terms.ts';
import { shippedTalks } from '../talks/shipped.ts';
import { courseFiles, courseLessons } from './course-files.ts';

/** Whoever knows `docker run` knows these. */
const KNOWN: readonly TermId[] = ['container', 'image'];

/** These terms have other spellings than their names in the glossary, or their names are also everyday words. */
const SPELLINGS: Partial<Record<TermId, RegExp>> = {
  'certificate-authority': /\bcertificate authority\b|\bCA\b/,
  commit: /\bcommit(s|ted)?\b/i,
  drain: /\bdrain(s|ed|ing)?\b/i,
  'exit-code': /\b(exit|with) code\b/i,
  ingress: /\bingress\b/i,
  job: /\b(replicated|global|a) jobs?\b/i,
  limit: /\b(CPU|memory) limits?\b/i,
  log: /\b(Raft log|log entr(y|ies))\b/i,
  partition: /\bpartition(s|ed)?\b/i,
  rescheduling: /\breschedul\w+/i,
  'virtual-ip': /\b(virtual IP|VIP)s?\b/i,
};

const spellingOf = (term: TermId): RegExp => SPELLINGS[term] ?? new RegExp(`\\b${glossary[term].name}s?\\b`, 'i');

interface PlacedStep {
  /** The lesson or the stop. */
  place: string;
  step: Step;
}

/** Reports the first early use of each term. Code does not count, because commands and their output are Docker's words. */
function earlyUses(steps: readonly PlacedStep[]): string[] {
  const settled = new Set<string>(KNOWN);
  return steps.flatMap(({ place, step }, index) => {
    for (const term of termsOfStep(step)) settled.add(term);
    const prose = stepTexts(step).map((text) => text.map((one) => (one.kind === 'code' ? '…' : one.text)).join(''));
    return TERM_IDS.flatMap((term) => {
      const use = settled.has(term) ? undefined : prose.find((text) => spellingOf(term).test(text));
      if (use === undefined) return [];
      settled.add(term);
      const link = steps.slice(index).find((later) => termsOfStep(later.step).includes(term));
      const remedy = link ? `It is introduced only in ${link.place}, “${link.step.title}”` : 'No step introduces it';
      return `${place}, “${step.title}” uses #${term}: “${use}” ${remedy}. Explain it here with a link to #${term}, or reword.`;
    });
  });
}

const lessons = courseLessons();
const talk = shippedTalks()[0]!;

const sequences = {
  'class-45': talk.stops.flatMap((stop) => stepsOfStop(stop).map((step) => ({ place: stop.title, step }))),
  Essentials: lessons
    .filter(({ id }) => isEssential(id))
    .flatMap(({ id, steps }) => steps.map((step) => ({ place: id, step }))),
};

test.each(Object.entries(sequences))('%s uses no term before the step that introduces it', (_, steps) => {
  expect(earlyUses(steps).join('\n')).toBe('');
});

test('a term is early in prose before its link, but not in code', () => {
  const source = '---\ntitle: T\n---\n## One\nRun `docker stack ls` for a quorum.\n## Two\nA [majority](#quorum).';
  const steps = readMarkdownLesson(source, 'own').steps.map((step) => ({ place: 'own', step }));
  expect(earlyUses(steps)).toEqual([expect.stringMatching(/“One” uses #quorum.* only in own, “Two”/)]);
});

describe('the terms that labels may use', () => {
  const files = courseFiles('en');
  const termsOf = (id) => termsOfFile(files.get(id));
  const lessonWith = (id: string) => lessons.find((lesson) => lesson.id === id)!;

  test('are each introduced by some lesson', () => {
    const linked = lessons.flatMap(({ steps }) => steps.flatMap(termsOfStep));
    expect(LABEL_TERMS.filter((term) => !linked.includes(term))).toEqual([]);
  });

  test('grow with the steps of a lesson', () => {
    const lesson = lessonWith('self-healing');
    const at = lesson.steps.findIndex((step) => termsOfStep(step).includes('exit-code'));
    expect([at - 1, at].map((index) => termsInLesson(lesson, index, termsOf)!.includes('exit-code'))).toEqual([
      false,
      true,
    ]);
  });

  test('come from Essentials and the own track, but not from another', () => {
    expect(termsInLesson(lessonWith('ten-minutes'), 0, termsOf)).not.toContain('quorum');
    expect(termsInLesson(lessonWith('reverse-proxy'), 0, termsOf)).toEqual(expect.arrayContaining(['quorum', 'vxlan']));
    expect(termsInLesson(lessonWith('jobs'), 0, termsOf)).not.toContain('vxlan');
  });

  test("are not limited in a teacher's own lesson", () => {
    expect(termsInLesson({ ...lessonWith('ten-minutes'), id: 'own' }, 0, termsOf)).toBeNull();
    expect(termsInLesson({ ...lessonWith('ten-minutes'), source: '' }, 0, termsOf)).toBeNull();
  });

  test('carry over from one stop of a talk to the next', () => {
    const knowsQuorum = (stop: number): boolean => termsInTalk(talk, { stop, step: 0 }).includes('quorum');
    expect([3, 4, 6].map(knowsQuorum)).toEqual([false, false, true]);
  });
});
