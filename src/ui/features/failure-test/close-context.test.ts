import { expect, test } from 'vitest';
import { withCloseContext } from './close-context.ts';

test('keeps one line before each change, and says where it is', () => {
  const diff = [
    '@@ -10,9 +10,10 @@',
    ' a',
    ' b',
    '-c',
    '+C',
    ' d',
    ' e',
    ' f',
    '+g',
    ' h',
    '@@ -1,1 +1,2 @@',
    '+i',
    ' j',
  ];
  expect(withCloseContext(diff.join('\n')).split('\n')).toEqual([
    '@@ -11',
    ' b',
    '-c',
    '+C',
    '@@ -15',
    ' f',
    '+g',
    '@@ -1',
    '+i',
  ]);
});
