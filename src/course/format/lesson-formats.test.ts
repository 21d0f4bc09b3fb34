import { describe, expect, test } from 'vitest';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import { plainText } from './blocks.ts';
import { buttonsOf } from './lesson.ts';
import { draftAsMarkdown, lessonFileOf, readLessonFile } from './lesson-formats.ts';

const read = (text) => readLessonFile(text, 'own-a');
const formatOne = (...steps) =>
  read(JSON.stringify({ swarmscopeLesson: 1, title: 'A: b', start: 'first-swarm', [SAVED_VIEW_KEY]: 'raft', steps }));
const step = {
  title: 'One',
  text: ['Try `ls *`.', '[node1: docker node ls]', '[!link-quality node1 node2 delayMs=200]', '[wait 5]'],
  goals: [{ say: 'web: 2', check: { service: 'web', running: { min: 2 } } }],
  hints: [{ when: { leader: 'nobody' }, say: 'Wait.\n```\nThen look.' }],
  predict: { question: 'How many?', answers: ['1', 'true'], right: 1, because: 'So.' },
  solution: ['wait 9'],
  [SAVED_VIEW_KEY]: 'network',
};

describe('a lesson of format 1', () => {
  test('is saved as Markdown with all its parts', () => {
    const { text, extension } = lessonFileOf(formatOne(step));
    expect(extension).toBe('md');
    const { text: _text, [SAVED_VIEW_KEY]: view, ...parts } = step;
    const [saved] = read(text).steps;
    expect(saved).toMatchObject({ ...parts, view });
    expect(buttonsOf(saved)).toEqual(buttonsOf(step));
  });

  test('opens in the editor although a button is invalid', () => {
    const draft = { ...formatOne(step), steps: [{ title: 'One', text: ['See [oops] and [wait 5]'] }] };
    expect(draftAsMarkdown(draft)).toContain('See `[oops]` and\n\n```do\nwait 5\n```');
  });

  test.each(['# a', '- a', '1. a', '> a', '---', '<b>a</b> *b* _c_ ~d~ \\ &amp; a|b', '``` a', 'a [ b'])(
    'keeps the text %s as it is',
    (line) => {
      const { text, extension } = lessonFileOf(formatOne({ title: 'One', text: [line] }));
      expect(extension).toBe('md');
      expect(read(text).steps[0].blocks.map((block) => plainText(block.text))).toEqual([line]);
    },
  );

  test('keeps the lines of a command', () => {
    const command = 'echo "a\nwait 1\n\n> b \\\n  ```\n# c"';
    const { text, extension } = lessonFileOf(
      formatOne({ title: 'One', text: ['a'], solution: [`node1: ${command}`, 'wait 2'] }),
    );
    expect([extension, read(text).steps[0].solution]).toEqual(['md', [`node1: ${command}`, 'wait 2']]);
  });

  test('stays in format 1 if Markdown would change a command', () => {
    const lesson = formatOne({ title: 'One', text: ['[node1: echo "a \nwait 1"]'] });
    expect(lessonFileOf(lesson).extension).toBe('json');
    expect(read(lessonFileOf(lesson).text)).toEqual(lesson);
  });
});

describe('a lesson written in Markdown', () => {
  test.each(['- a list', '**bold**', '<!-- a note -->', '```run\nwait 1\n```'])(
    'with %j is saved as it was written',
    (more) => {
      const source = `${lessonFileOf(formatOne(step)).text}\n${more}\n`;
      expect(lessonFileOf(read(source)).text).toBe(source);
    },
  );
});
