import { expect, test } from 'vitest';
import { DRAWINGS } from '../../course/format/page-parts.ts';
import { MOMENTS, type Moment } from './moments.ts';

test('every drawing has a moment in the gallery', () => {
  const shown = Object.values<Moment>(MOMENTS).flatMap(({ shows }) => shows);
  expect(DRAWINGS.filter((name) => !shown.includes(name))).toEqual([]);
});
