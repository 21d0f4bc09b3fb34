import { expect, test } from 'vitest';
import { revisedSheet } from './revised-sheet.ts';

const sheet = (objects, corrections = {}) => ({
  source: objects.map((name) => `\`\`\`bash\ndocker ${name} ls\n\`\`\`\n`).join('\nThen:\n\n'),
  corrections,
  values: {},
});

test('ticks and corrections follow their blocks, and a changed block loses both', () => {
  const own = sheet(['node', 'service', 'node'], { 2.1: { text: 'mine' }, 3.1: { host: 'node2' } });
  const latest = sheet(['image', 'node', 'stack', 'node']);
  expect(revisedSheet(own, { 1.1: 'a', 2.1: 'b', 3.1: 'c' }, latest)).toEqual({
    document: { ...latest, corrections: { 4.1: { host: 'node2' } } },
    ends: { 2.1: 'a', 4.1: 'c' },
  });
});
