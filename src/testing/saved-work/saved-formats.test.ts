// @module-tag slow
/**
 * Links, session files, lessons and autosaves of earlier releases replay to the state that was saved.
 * `../page/saved-samples.test.ts` checks what the page adds.
 */
import { describe, expect, onTestFinished, test } from 'vitest';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { openSample } from './open-sample.ts';
import { extraDraw, extraEvent, slower, together } from './perturbations.ts';
import { type ClusterFacts, expectedFacts, progressSamples, type SavedSample, savedSamples } from './saved-samples.ts';

test.each(['saved-v1', 'saved-v2'])('%s has samples of every kind', (folder) => {
  const samples = savedSamples.filter(({ fixture }) => fixture.startsWith(folder));
  expect(new Set(samples.map(({ kind }) => kind)).size).toBe(5);
});

test('there is a sample of a progress file', () => {
  expect(progressSamples).not.toEqual([]);
});

/** A command that waits can list tasks from after the saved moment. Their ids were not saved, unlike all others. */
function withoutLaterIds(facts: ClusterFacts): ClusterFacts {
  const mask = (line: string): string =>
    line.replace(/^\w{12}(?= \S+\.\d+ )/, (id) => (facts.tasks.some((task) => task.startsWith(id)) ? id : 'LATER'));
  const commands = Object.entries(facts.commands).map(([command, lines]) => [command, lines.map(mask)]);
  return { ...facts, commands: Object.fromEntries(commands) };
}

/** Only an exact replay shows a followed request. Any other opens at the time of the session, after that request. */
async function withoutFollowedRequest(sample: SavedSample): Promise<SavedSample> {
  if (!sample.shown?.followed) return sample;
  const { at } = await decodeLink(/#s=([^&]+)/.exec(sample.text)![1]!);
  return { ...sample, shown: { ...sample.shown, followed: [] }, facts: { ...sample.facts, seconds: at / 1e6 } };
}

const changed = together(slower(1000, 'runtime.started'), extraDraw(/^gossip$/), extraEvent('manager.tick'));

describe.each(savedSamples)('$fixture', (sample) => {
  test.for(['this', 'a changed'])('opens at the state that was saved on %s engine', async (engine) => {
    if (engine !== 'this') onTestFinished(changed());
    const saved = engine === 'this' ? sample : await withoutFollowedRequest(sample);
    const both = [await openSample(saved), expectedFacts(saved)];
    const [observed, expected] = engine === 'this' ? both : both.map(withoutLaterIds);
    expect(observed).toEqual(expected);
  });
});
