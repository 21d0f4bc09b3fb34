import { expect, it } from 'vitest';
import { nextIndent } from './yaml-enter.ts';

it.each([
  ['', 0],
  ['services:', 2],
  ['  web:', 4],
  ['    image: nginx:1.26', 4],
  ['    ports:  # doors', 6],
  ['      - "80:80"', 6],
  ['      - 80', 6],
  ['      - target: 80', 8],
  ['      - options:', 10],
  ['    command: |', 6],
  ['      ', 6],
])('after "%s" the next line starts at column %i', (before, column) => {
  expect(nextIndent(before)).toBe(column);
});
