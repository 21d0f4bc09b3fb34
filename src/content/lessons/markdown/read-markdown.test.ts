import { describe, expect, test } from 'vitest';
import { readMarkdownLesson } from './read-markdown.ts';

const fence = (name, ...lines) => [`\`\`\`${name}`, ...lines, '```'];
/** The body begins on line 7. */
const lesson = (...body) => ['---', 'title: T', 'cluster: { managers: 1 }', '---', '', '## One', ...body].join('\n');
const read = (text) => readMarkdownLesson(text, 'own-a');

describe('a Markdown lesson', () => {
  test('has text, buttons and checks', () => {
    const text = lesson(
      'A **web** [task](#task) <b>x</b>',
      '',
      ...fence('do', 'node1: docker ps \\', '  -a'),
      ...fence('goals', '- say: Done', '  check: { managers: 1 }'),
    );
    const [step] = read(text).steps;
    expect(step.blocks[0].text).toContainEqual({ kind: 'term', text: 'task', term: 'task' });
    expect(step.blocks[0].text).toContainEqual({ kind: 'text', text: '<b>' });
    expect(step.blocks[1].moves).toEqual([{ kind: 'command', host: 'node1', command: 'docker ps -a' }]);
    expect(step.goals).toEqual([{ say: 'Done', check: { managers: 1 } }]);
    expect(read(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual(read(text));
  });

  test('links only to https addresses', () => {
    expect(read(lesson('[a](javascript:alert(1))')).steps[0].blocks[0].text).toEqual([{ kind: 'text', text: 'a' }]);
  });

  test.each([
    ['no front matter', '## One', /^Line 1: .*begins with/],
    ['a misspelt setting', '---\ntitle: T\nveiw: raft\n---\n## One', /^Line 3: “veiw” is not a known field/],
    ['no title', '---\nabout: T\n---\n## One', /^Line 2: “title” is missing/],
    ['an unknown term', lesson('One', 'two [a](#nothing)'), /^Line 8: .*no term “nothing”/],
    ['a bad action', lesson(...fence('do', 'wait 1', 'docker ps')), /^Line 9: “docker ps” is not an action/],
    ['an unknown host', lesson(...fence('do', 'node9: ls')), /^Line 8: .*no host named node9/],
    ['a bad check', lesson(...fence('goals', '- say: A', '  check: { boss: 1 }')), /^Line 9: .*not a known check/],
    ['bad YAML', lesson(...fence('goals', '- say: A', '  check: b: c: d')), /^Line 9: .*not valid YAML/],
    ['a misspelt block', lesson('', ...fence('gaols', '- a')), /^Line 8: “gaols”/],
    ['an open block', lesson('```do', 'wait 1', '', ...fence('goals', '- a')), /^Line 7: .*not closed/],
    ['a bad range', lesson(...fence('yaml lines=2-9', 'a', 'b')), /^Line 7: “2-9”/],
  ])('with %s is reported with its line', (_, text, message) => expect(() => read(text)).toThrow(message));
});
