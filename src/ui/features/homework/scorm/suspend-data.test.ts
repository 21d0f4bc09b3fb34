// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_STEPS } from '../../../../course/format/lesson-schema.ts';
import { MAX_ITEMS } from '../../../../course/grading/assignment-file.ts';
import { claimedGrade } from '../../../../course/grading/grade.ts';
import { type MarkingScheme, markingSchemeOf } from '../../../../course/grading/roster.ts';
import { challengePoints, POINTS, type StepWork } from '../../../../course/grading/score.ts';
import { layoutOf } from '../../../../course/grading/work.ts';
import { BadSuspendData, MAX_SUSPEND_DATA, packWork, type SuspendedWork, unpackWork } from './suspend-data.ts';

/** A challenge with a question, whose first answer is right. */
function step(answers: number): string {
  const choices = Array.from({ length: answers }, (_, at) => `{ say: a${at}, feedback: f, right: ${at === 0} }`);
  const blocks = {
    step: 'kind: challenge',
    predict: `question: Which?\nanswers: [${choices.join(', ')}]`,
    goals: '- { say: Done, check: { service: web, running: 1 } }',
    solution: 'node1: docker service create -d --name web nginx',
  };
  const fenced = Object.entries(blocks).map(([kind, text]) => `\`\`\`${kind}\n${text}\n\`\`\``);
  return `## Step\n\nText.\n\n${fenced.join('\n\n')}\n`;
}

function schemeWith(lessons: number, steps: number, answers: number, id = 'week-1'): MarkingScheme {
  const source = `---\ntitle: Own\n---\n\n${step(answers).repeat(steps)}`;
  const { lesson } = markingSchemeOf({ id, title: '', items: [{ id: 'own', source }] }, () => undefined).items[0]!;
  return { id, title: 'Week 1', items: Array.from({ length: lessons }, (_, at) => ({ id: `own-${at}`, lesson })) };
}

function finishedWith({ items }: MarkingScheme, workAt: (position: number) => StepWork): SuspendedWork {
  const results = items.map(({ id, lesson }, at) => {
    const work = Object.fromEntries(lesson.steps.map((_, index) => [index, workAt(at * MAX_STEPS + index)]));
    return [id, { layout: layoutOf(lesson), work, recordings: {} }];
  });
  return {
    items: Object.fromEntries(results),
    reached: Object.fromEntries(items.map(({ id, lesson }) => [id, lesson.steps.length])),
  };
}

const small = schemeWith(2, 3, 4);
const largest = schemeWith(MAX_ITEMS, MAX_STEPS, 10);
const everyChoice = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
const some = finishedWith(small, (at) => ({ answer: [at % 4], hints: 7, solved: true }));

describe('suspend data', () => {
  it('keeps answers, help and the furthest step, and leaves out what was not opened', () => {
    const work = { 0: { answer: [1, 3], hints: 9, shown: true, solved: true }, 1: { hints: 1 } };
    const saved = { items: { 'own-1': { ...some.items['own-1']!, work } }, reached: { 'own-1': 1 } };
    expect(unpackWork(small, packWork(small, saved))).toEqual(saved);
    expect(unpackWork(small, packWork(small, { items: {}, reached: {} }))).toEqual({ items: {}, reached: {} });
  });

  it('keeps the order of the guesses in an incident', () => {
    const scheme = markingSchemeOf({ id: 'a', title: 'A', items: [{ id: 'incident-7' }] }, () => undefined);
    const layout = layoutOf(scheme.items[0]!.lesson);
    const item = {
      layout,
      work: { 0: { hints: 2 }, 1: { solved: true } },
      guesses: ['mtu', 'drained'],
      recordings: {},
    };
    const saved = { items: { 'incident-7': item }, reached: { 'incident-7': 2 } };
    expect(unpackWork(scheme, packWork(scheme, saved))).toEqual(saved);
  });

  it('reads the text that the first release wrote', () => {
    expect(unpackWork(small, 'F7017acd422e9zcyn3QlJQn7OB')).toEqual(some);
  });

  it('reads the text that an interrupted retry leaves, with a blank at its end', () => {
    expect(unpackWork(small, `${packWork(small, some)} `)).toEqual(some);
  });

  it('fits the largest assignment with the highest digit in every step', () => {
    const worst = finishedWith(largest, () => ({ answer: everyChoice, hints: 40, shown: true, solved: true }));
    const text = packWork(largest, worst);
    expect(text).toMatch(/^Y[\w-]{4085}$/);
    expect(unpackWork(largest, text).reached).toEqual(worst.reached);
  });

  it('keeps every answer and the score when it must drop the hints that cost nothing', async () => {
    expect(challengePoints(4)).toBe(POINTS.leastWithHints);
    const anyStep = fc.record({
      answer: fc.oneof(fc.constant([0]), fc.subarray(everyChoice, { minLength: 1 })),
      hints: fc.oneof(fc.nat(5), fc.nat(40)),
      shown: fc.boolean(),
      solved: fc.boolean(),
    });
    const answers = ({ items }: SuspendedWork) =>
      Object.values(items).map(({ work }) => Object.values(work).map(({ answer }) => answer));
    await fc.assert(
      fc.property(fc.array(anyStep, { minLength: 50, maxLength: 50 }), (steps) => {
        const saved = finishedWith(largest, (at) => steps[at % steps.length]!);
        const text = packWork(largest, saved);
        const restored = unpackWork(largest, text);
        expect(text[0]).toBe('Y');
        expect(text.length).toBeLessThanOrEqual(MAX_SUSPEND_DATA);
        expect(answers(restored)).toEqual(answers(saved));
        expect(claimedGrade(largest.items, restored).points).toBe(claimedGrade(largest.items, saved).points);
      }),
      { numRuns: 10 },
    );
  });

  it('keeps all help in 1,800 steps with four answers each', () => {
    const scheme = schemeWith(MAX_ITEMS, MAX_STEPS, 4);
    const saved = finishedWith(scheme, () => ({ answer: [0, 1, 2, 3], hints: 40, shown: true, solved: true }));
    expect(unpackWork(scheme, packWork(scheme, saved))).toEqual(saved);
  });

  it('is refused when it is cut, changed or written by something else', () => {
    const text = packWork(small, some);
    const changed = [...text].map((old, at) => text.slice(0, at) + (old === 'a' ? 'b' : 'a') + text.slice(at + 1));
    for (const bad of [text.slice(0, -1), `B${text.slice(1)}`, '{"slide":3}', ...changed]) {
      expect(() => unpackWork(small, bad)).toThrow(BadSuspendData);
      expect(() => unpackWork(small, bad)).toThrow(/damaged/);
    }
  });

  describe('after an edit', () => {
    const question = (text, answers, title = 'Step') =>
      `## ${title}\n\n\`\`\`predict\nquestion: ${text}\nanswers: [${answers.map((say, at) => `{ say: ${say}, feedback: f, right: ${at === 0} }`)}]\n\`\`\`\n`;
    const schemeOf = (steps) =>
      markingSchemeOf(
        { id: 'a', title: '', items: [{ id: 'own', source: `---\ntitle: Own\n---\n\n${steps.join('\n')}` }] },
        () => undefined,
      );
    const [abc, def] = [[...'abc'], [...'def']];
    const steps = [question('One?', abc), question('Two?', abc), question('Same?', abc), question('Same?', def)];
    const text = packWork(
      schemeOf(steps),
      finishedWith(schemeOf(steps), () => ({ answer: [1] })),
    );

    it.each([
      ['two questions', steps.with(0, steps[1]).with(1, steps[0])],
      ['two questions, which are also corrected', steps.with(0, question('Two?', def)).with(1, question('One!', abc))],
      ['two questions of the same wording', steps.with(2, steps[3]).with(3, steps[2])],
      ['two wrong answers', steps.with(0, question('One?', [...'acb']))],
    ])('is refused if %s have changed places', (_, edited) => {
      expect(() => unpackWork(schemeOf(edited), text)).toThrow(/other steps or answers/);
    });

    it.each([
      ['a correction', steps.with(2, question('Other?', [...'axc'], 'Title'))],
      ['a translation', steps.map((_, at) => question(`Frage ${at}?`, [...'xyz'], 'Schritt'))],
    ])('survives %s', (_, edited) => {
      expect(Object.values(unpackWork(schemeOf(edited), text).items.own.work)).toEqual(Array(4).fill({ answer: [1] }));
    });

    it('is refused in the largest assignment too', () => {
      const packed = packWork(
        largest,
        finishedWith(largest, () => ({ answer: [1] })),
      );
      const items = largest.items.map(({ id, lesson }) => {
        const [first] = lesson.steps;
        const predict = { ...first.predict, answers: first.predict.answers.with(1, 'a2').with(2, 'a1') };
        return { id, lesson: { ...lesson, steps: lesson.steps.with(0, { ...first, predict }) } };
      });
      expect(() => unpackWork({ ...largest, items }, packed)).toThrow(/other steps or answers/);
    });
  });

  it('is refused by another assignment, and by one with other steps or answers', () => {
    for (const other of [schemeWith(2, 3, 4, 'week-2'), schemeWith(3, 3, 4), schemeWith(2, 4, 4), schemeWith(2, 3, 5)])
      expect(() => unpackWork(other, packWork(small, some))).toThrow(/another assignment/);
  });
});
