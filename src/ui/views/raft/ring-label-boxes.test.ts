import { expect, it } from 'vitest';
import { placeLabels } from '../shared/labels/place-labels.ts';
import { candidatesBeside, candidatesOnLink, ringBounds, ringObstacles } from './ring-label-boxes.ts';
import { layoutHeldRing } from './ring-layout.ts';

it.each([
  [3, 518, 188],
  [5, 710, 188],
  [5, 660, 290],
  [7, 660, 290],
  [5, 390, 290],
])('has room for every answer and decision in an election of %i managers at %ix%i', (count, width, height) => {
  const layout = layoutHeldRing(count, width, height, 32);
  const [candidate, ...voters] = layout.positions.map(({ center }) => center);
  const labels = voters.flatMap((voter) => [
    { priority: 1, places: candidatesBeside(layout, voter, { w: 110, h: 22 }) },
    {
      priority: 0,
      places: candidatesOnLink(layout, voter, candidate!, [
        { w: 110, h: 26 },
        { w: 28, h: 28 },
      ]),
    },
  ]);
  expect(placeLabels(labels, ringObstacles(layout), ringBounds(layout))).not.toContain(undefined);
});
