import { expect, test } from 'vitest';
import { serviceRanges } from './service-lines.ts';

const blocks = (text: string) => serviceRanges(text).map(({ name, from, to }) => [name, text.slice(from, to).trim()]);

test('each service has its own lines, whatever else has its name', () => {
  const text =
    'volumes:\n  db:\nservices:\n  web: &web\n    image: nginx\n  "db":\n    image: postgres\nnetworks:\n  web:\n';
  expect(blocks(text)).toEqual([
    ['web', 'web: &web\n    image: nginx'],
    ['db', '"db":\n    image: postgres'],
  ]);
});

test('a flow mapping has services, and a text without the key has none', () => {
  expect(blocks('services: { a: { image: x } }')).toEqual([['a', 'a: { image: x }']]);
  expect([blocks(''), blocks('- services\n')]).toEqual([[], []]);
});
