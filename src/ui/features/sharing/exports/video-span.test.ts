import { expect, test } from 'vitest';
import type { Beat } from '../../../../protocol/beat.ts';
import { storySpan, videoProgress } from './video-span.ts';

const beat = (seconds: number, trigger?: number): Beat =>
  ({ at: seconds * 1e6, story: trigger ? { trigger } : null }) as Beat;
const beats = [beat(10, 1), beat(12, 1), beat(20), beat(40, 2), beat(45), beat(45.5, 3)];

test.each([
  ['before any story', 5, null],
  ['within a story', 11, { from: 9e6, until: 21e6 }],
  ['after a story', 30, { from: 9e6, until: 21e6 }],
  ['in a story that another follows closely', 41, { from: 39e6, until: 45.5e6 - 1 }],
  ['in a story that still goes on', 50, { from: 45e6, until: 50e6 }],
])("a story's video with the playhead %s", (_, seconds, span) => {
  expect(storySpan(beats, seconds * 1e6, 50e6)).toEqual(span);
});

test('progress counts beats, and time within a beat', () => {
  const shares = [9, 10, 11, 20, 21].map((seconds) => videoProgress(beats, { from: 9e6, until: 21e6 }, seconds * 1e6));
  expect(shares).toEqual([0, 0.25, 0.375, 0.75, 1]);
});
