import { expect, it } from 'vitest';
import { placeLabels } from '../canvas/labels/place-labels.ts';
import { layoutRoomyRing } from './ring-layout.ts';
import { placesBeside, placesOnLink, ringBounds, ringObstacles } from './ring-places.ts';

it.each([
  [3, 518, 188],
  [5, 710, 188],
  [5, 660, 290],
  [7, 660, 290],
  [5, 390, 290],
])('has room for every answer and decision in an election of %i managers at %ix%i', (count, width, height) => {
  const layout = layoutRoomyRing(count, width, height, 32);
  const [candidate, ...voters] = layout.positions.map(({ center }) => center);
  const labels = voters.flatMap((voter) => [
    { priority: 1, places: placesBeside(layout, voter, { w: 110, h: 22 }) },
    {
      priority: 0,
      places: placesOnLink(layout, voter, candidate!, [
        { w: 110, h: 26 },
        { w: 28, h: 28 },
      ]),
    },
  ]);
  expect(placeLabels(labels, ringObstacles(layout), ringBounds(layout))).not.toContain(undefined);
});
