import { expect, test } from 'vitest';
import { renderMarkdown, sectionsOf } from './markdown.mjs';

const PAGE = `# The \`check\` command

## Options

- Read [the **guide**](user-guide.md#views)
  first:
  \`\`\`sh
  docker info
  \`\`\`

## Options

| Term | Meaning |
|---|---|
| Routing mesh | Uses \`a \\| b\` |
`;

test('the sections have the anchors of the page, also for a repeated heading', () => {
  const ids = ['the-check-command', 'options', 'options-1', 'term-routing-mesh'];
  expect(renderMarkdown(PAGE).match(/(?<= id=")[^"]+/g)).toEqual(ids);
  expect(sectionsOf(PAGE)).toMatchObject([
    { id: ids[0], title: 'The check command' },
    { id: ids[1], parts: ['Read the guide first:\n`docker info`'], links: [{ text: 'the guide' }] },
    { id: ids[2], parts: ['Routing mesh · Uses `a | b`'], terms: [{ id: ids[3] }] },
  ]);
});

test('CRLF gives the same page and sections', () => {
  const windows = PAGE.replaceAll('\n', '\r\n');
  expect(renderMarkdown(windows)).toBe(renderMarkdown(PAGE));
  expect(sectionsOf(windows)).toEqual(sectionsOf(PAGE));
});

test('a query in code links to the page, unless it has a placeholder', () => {
  expect(renderMarkdown('`?start=blog&visitors`, `?lesson=ID`')).toBe(
    '<p><a href="../?start=blog&amp;visitors"><code>?start=blog&amp;visitors</code></a>, <code>?lesson=ID</code></p>\n',
  );
});

test('tags, bare addresses and tildes are text', () => {
  expect(renderMarkdown('<div> at http://web/<name>, ~a~')).toBe(
    '<p>&lt;div&gt; at http://web/&lt;name&gt;, ~a~</p>\n',
  );
});
