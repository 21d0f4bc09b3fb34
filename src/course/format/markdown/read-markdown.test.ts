import { describe, expect, test } from 'vitest';
import { readMarkdownLesson } from './read-markdown.ts';

const fence = (name, ...lines) => [`\`\`\`${name}`, ...lines, '```'];
/** The body begins on line 7. */
const lesson = (...body) => ['---', 'title: T', 'cluster: { managers: 1 }', '---', '', '## One', ...body].join('\n');
const read = (text) => readMarkdownLesson(text, 'own-a');
const blocksIn = (text) => read(text).steps[0].blocks;
const LARGE = `data:image/png;base64,${'Ab+/'.repeat(400_000)}==`;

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

  test('names a no-break space that breaks its YAML', () => {
    const text = lesson(...fence('goals', '- say: Done', '  check:\u00a0{ managers: 1 }'));
    expect(() => read(text)).toThrow(/^Line 9: .*no-break space/);
  });

  test('links only to https addresses', () => {
    expect(read(lesson('[a](https://example.org)')).steps[0].blocks[0].text).toMatchObject([{ kind: 'link' }]);
    expect(() => read(lesson('[a](javascript:alert(1))'))).toThrow(/^Line 7: A link must/);
  });

  test.each([
    '',
    'python',
    'go',
    'golang',
    'rust',
    'ruby',
    'c++',
    'dot',
    'diff',
    'toml',
    'html',
    'Dockerfile',
    'hcl',
    'prolog',
  ])('shows a block of “%s” as code', (language) => {
    expect(blocksIn(lesson(...fence(language, '<b>')))).toEqual([
      { kind: 'code', text: '<b>', language, highlighted: [] },
    ]);
  });

  test.each([
    ['goal', 'goals'],
    ['hint', 'hints'],
    ['predicts', 'predict'],
    ['prediction', 'predict'],
    ['soluton', 'solution'],
    ['Do', 'do'],
    ['do:', 'do'],
    ['steps', 'step'],
  ])('takes a block of “%s” for a misspelt “%s”', (name, meant) => {
    expect(() => read(lesson(...fence(name, 'a')))).toThrow(
      `Line 7: “${name}” is not a known kind of block. Write “${meant}”`,
    );
  });

  test('shows images between the lines of a paragraph', () => {
    const text = lesson(
      'One',
      'two',
      '![A *red* box](https://example.org/a.png "Title")',
      `![B](${LARGE})`,
      '![C](c.png)',
      'three',
    );
    expect(blocksIn(text)).toEqual([
      { kind: 'paragraph', text: [{ kind: 'text', text: 'One two' }] },
      { kind: 'image', alt: 'A red box', url: 'https://example.org/a.png' },
      { kind: 'image', alt: 'B', url: LARGE },
      { kind: 'image', alt: 'C', url: null },
      { kind: 'paragraph', text: [{ kind: 'text', text: 'three' }] },
    ]);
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
    ['a nested list', lesson('- a', '  - b'), /^Line 8: .*only text/],
    ['a block in a list', lesson('- a', '  ```do', '  wait 1', '  ```'), /^Line 8: .*only text/],
    ['endless quotes', lesson('>'.repeat(3000)), /^Line 7: .*only text/],
    ['an image in a sentence', lesson('a', 'see ![b](c.png)'), /^Line 8: .*line of its own/],
    ['an image in a list', lesson('- a', '- ![b](c.png)'), /^Line 8: .*line of its own/],
    ['an image without a description', lesson('a', '![ ](c.png)'), /^Line 8: Describe/],
    ['an image over HTTP', lesson('![a](http://example.org/a.png)'), /^Line 7: An image's address/],
    ['a script as an image', lesson('![a](javascript:alert(1))'), /^Line 7: An image's address/],
    ['a page as an image', lesson('![a](data:text/html,b)'), /^Line 7: An image's address/],
    ['an image without an address', lesson('![a]()'), /^Line 7: An image's address/],
    ['an unknown term after an image', lesson('![a](b.png)', 'c', '[d](#nothing)'), /^Line 9: .*no term/],
    ['a large image in a block', lesson(...fence('md', `![a](${LARGE})`)), /^Line 8: This line is too long/],
    ['a setup in a step', lesson(...fence('setup', 'wait 1')), /^Line 7: “setup” is not a known kind of block here/],
    ['raw HTML', lesson('<div>a</div>'), /^Line 7: .*paragraphs, lists/],
    ['an open comment', lesson('<!-- a', '', '## Two'), /^Line 7: A comment/],
    ['text after a comment', lesson('<!-- a --> b'), /^Line 7: A comment/],
    ['a surplus cell', lesson('| a |', '| - |', '| b | c |'), /^Line 9: .*more cells/],
    ['a link definition', lesson('[a]: https://example.org'), /^Line 7: .*paragraphs, lists/],
    ['a field named __proto__', lesson(...fence('step', '__proto__: { kind: recap }')), /^Line 8: “__proto__”/],
    ['a huge paragraph', lesson(...Array(100).fill('*a '.repeat(100))), /^Line 7: .*too long/],
    ['huge settings', `---\ntitle: ${'['.repeat(50_000)}\n---\n## One`, /^Line 2: This block is too long/],
    ['a bad range', lesson(...fence('yaml lines=2-9', 'a', 'b')), /^Line 7: “2-9”/],
  ])('with %s is reported with its line', (_, text, message) => expect(() => read(text)).toThrow(message));
});
