import { expect, test } from 'vitest';
import { lineAfterEdit } from './cause-mark.ts';

test.each([
  ['a\r\nb\r\nc', 2],
  ['a\nb\nc\nb', 2],
  ['b\na\nb\nc', 3],
  ['x\ny\nb\nz', 3],
  ['a\nB\nc', 0],
  ['b\nx\nb', 0],
])('the mark of the second line follows it into %j', (edited, line) => {
  expect(lineAfterEdit('a\nb\nc', edited, 2)).toBe(line);
});
