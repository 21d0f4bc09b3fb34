import { describe, expect, test } from 'vitest';
import { readLessonFile } from '../lesson-formats.ts';
import { readAttempts, readMarkdownLesson } from './read-markdown.ts';

const question = (title, rights = [true, false]) => [
  `## ${title}`,
  '```predict',
  'question: Which?',
  'answers:',
  ...rights.map((right, index) => `  - { say: A${index}, feedback: F${index}., right: ${right} }`),
  '```',
];
/** The setting is on line 4, and the body begins on line 6. */
const file = (setting, ...body) =>
  ['---', 'title: T', 'cluster: { managers: 1 }', setting, '---', ...body.flat()].join('\n');
const titles = ({ steps }) => steps.map(({ title }) => title).join('');
const five = ['a', 'b', 'c', 'd', 'e'].flatMap((title) => question(title));

describe('attempts', () => {
  test('take the next questions, and keep every other step', () => {
    const goals = ['```goals', '- { say: G, check: { managers: 1 } }', '```'];
    const text = file('ask: 2', '## <', five, question('>'), goals);
    expect(readAttempts(text, 'x').map(titles)).toEqual(['<ab>', '<cd>', '<ae>']);
    expect(titles(readMarkdownLesson(text, 'x'))).toBe('<ab>');
    expect(readMarkdownLesson(text, 'x', 3)).toMatchObject({ attempt: 3, steps: [{}, { title: 'b' }, {}, {}] });
  });

  test('take the next values in text, actions and checks', () => {
    const text = file(
      'vary: { name: [web, $&], count: [6, 5] }',
      ['```setup', 'node1: echo <<name>>', '```', '## <<name>>'],
      ['```goals', '- { say: G, check: { service: <<name>>, running: <<count>> } }', '```'],
    );
    const seen = ({ setup, steps: [step] }) => [setup[0], step.title, step.goals[0].check];
    expect(readAttempts(text, 'x').map(seen)).toEqual([
      ['node1: echo web', 'web', { service: 'web', running: 6 }],
      ['node1: echo $&', '$&', { service: '$&', running: 5 }],
    ]);
    expect(titles(readMarkdownLesson(text, 'x', 2))).toBe('web');
  });

  test('do not exist in a file without their settings, where << is text', () => {
    const [lesson, ...others] = readAttempts(file('minutes: 1', '## <<name>>'), 'x');
    expect([titles(lesson), lesson.attempt, lesson.pass, others]).toEqual(['<<name>>', undefined, undefined, []]);
  });

  test('a question can have several right answers', () => {
    const { pass, steps } = readMarkdownLesson(file('pass: 80', question('a', [true, false, true])), 'x');
    expect([pass, steps[0].predict]).toMatchObject([80, { right: [0, 2], because: 'F0. F2.' }]);
  });

  test.each([
    ['an unknown name', file('vary: { a: [1] }', '## A', '', '<<b>>'), /^Line 8: .*<<b>>. Its names are: a\./],
    ['an inherited name', file('vary: { a: [1] }', '## <<constructor>>'), /^Line 6: .*no values/],
    ['unequal lists', file('vary: { a: [1, 2], b: [1] }', '## A'), /^Line 4: .*same number/],
    ['an empty list', file('vary: { a: [] }', '## A'), /^Line 4: .*at least one/],
    ['a list without names', file('vary: [[1, 2]]', '## A'), /^Line 4: “vary” needs names/],
    ['a single value', file('vary: { a: 1 }', '## A'), /^Line 4: “a” must be Array/],
    ['a bad name', file('vary: { a b: [1] }', '## A'), /^Line 4: A name/],
    ['a line break', file('vary: { a: ["x\\ny"] }', '## A'), /^Line 4: .*one line/],
    ['a value in the settings', file('vary: { a: [1] }\nabout: <<a>>', '## A'), /^Line 5: .*only below/],
    ['a bad later value', file('vary: { a: [1, 9] }', '## A', '```do', 'node<<a>>: ls', '```'), /^Line 8: .*node9/],
    ['too few questions', file('ask: 6', five), /^Line 4: “ask” is 6, .* is 5/],
    ['a mark over 100', file('pass: 101', five), /^Line 4: “pass” must be <=100/],
    ['nothing to score', file('pass: 80', '## A'), /^Line 4: “pass” needs/],
    ['no right answer', file('pass: 80', question('a', [false, false])), /^Line 9: .*at least one with/],
  ])('with %s are reported with the line', (_, text, message) => {
    expect(() => readLessonFile(text, 'x')).toThrow(message);
  });
});
