import { expect, test } from 'vitest';
import { linesText } from './action-words.ts';

test('a question has the values of its command', () => {
  const options = '--update-parallelism 2 --update-delay 10s --image nginx:1.27 web';
  expect(linesText([`node1: docker service update ${options}`])).toBe(`you ran “update ${options}”`);
});
