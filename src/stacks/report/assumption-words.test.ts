import { expect, test } from 'vitest';
import { describeAssumption } from './assumption-words.ts';

test.each([
  ['present', 'The image node1:5000/app is on every node.'],
  ['missing', 'The image node1:5000/app is on no node.'],
])('describes an image that is %s', (value, sentence) => {
  const name = 'image node1:5000/app';
  expect(describeAssumption({ id: `external:${name}`, kind: 'external', name, value, services: [] })).toBe(sentence);
});
