import { expect, test } from 'vitest';
import { linesOfService, serviceRanges } from './service-lines.ts';

const blocks = (text: string) => serviceRanges(text).map(({ name, from, to }) => [name, text.slice(from, to).trim()]);

test('each service has its own lines, whatever else has its name', () => {
  const text =
    'volumes:\n  db:\nservices:\n  web: &web\n    image: nginx\n  "db":\n    image: postgres\nnetworks:\n  web:\n';
  expect(blocks(text)).toEqual([
    ['web', 'web: &web\n    image: nginx'],
    ['db', '"db":\n    image: postgres'],
  ]);
});

test('the lines of a service end before the blank line, with either line ending', () => {
  const text = 'services:\n  a:\n    image: x\n\n  b:\n    image: y\n';
  for (const form of [text, text.replaceAll('\n', '\r\n')])
    expect(['a', 'b', 'c'].map((name) => linesOfService(form, name))).toEqual([
      { line: 2, lastLine: 3 },
      { line: 5, lastLine: 6 },
      null,
    ]);
});

test('a flow mapping has services, and a text without the key has none', () => {
  expect(blocks('services: { a: { image: x } }')).toEqual([['a', 'a: { image: x }']]);
  expect([blocks(''), blocks('- services\n')]).toEqual([[], []]);
});
