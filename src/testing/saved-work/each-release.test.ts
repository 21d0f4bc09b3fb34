/** One sample of each release, for `npm test`. `saved-formats.test.ts` opens them all. */
import { expect, test } from 'vitest';
import { openSample } from './open-sample.ts';
import { expectedFacts, savedSamples } from './saved-samples.ts';

test.each([
  'saved-v1/3-voting-app.link.txt',
  'saved-v2/4-branches.json',
  'saved-a6967708/1-stack.link.txt',
  'saved-2dd8a4c0/4-zones-failover.json',
  'saved-f9d5e415/2-undo-autosave.json',
  'saved-c6beac1b/2-rush-hour.json',
  'saved-565d00de/2-typed-lecture.json',
  'saved-2.0.0/2-typed-lines.json',
  'saved-80abd5eb/2-registry.json',
  'saved-3.0.0/3-made-up-image.json',
])('%s opens at the state that was saved', async (name) => {
  const sample = savedSamples.find(({ fixture }) => fixture === name);
  expect(await openSample(sample)).toEqual(expectedFacts(sample));
});
