import { expect, test } from 'vitest';
import { chaptersIn, frameQuery } from './scene-frame.ts';

test.each([
  ['?embed=stage', [0, 4]],
  [frameQuery([1, 3], { loop: true }), [1, 3]],
  [frameQuery([4, 4], {}), [4, 4]],
  ['?chapters=0', null],
  ['?chapters=4-2', null],
  ['?chapters=2-6', null],
  ['?chapters=two', null],
])('%s of five chapters is %j', (search, chapters) => {
  expect(chaptersIn(search, 5)).toEqual(chapters);
});
