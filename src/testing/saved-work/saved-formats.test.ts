/**
 * Links, session files and lessons of earlier releases replay to the state that was saved. `e2e/saved-formats.spec.ts`
 * opens all kinds in the page.
 */
import { describe, expect, onTestFinished, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { connect } from './page-calls.ts';
import { extraDraw, extraEvent, slower, together } from './perturbations.ts';
import { expectedFacts, observedFacts, progressSamples, type SavedSample, savedSamples } from './saved-samples.ts';

test.each(['saved-v1', 'saved-v2'])('%s has samples of every kind', (folder) => {
  const samples = savedSamples.filter(({ fixture }) => fixture.startsWith(folder));
  expect(new Set(samples.map(({ kind }) => kind)).size).toBe(5);
});

test('there is a sample of a progress file', () => {
  expect(progressSamples).not.toEqual([]);
});

function momentOf({ kind, text }: SavedSample) {
  if (kind === 'session') return { file: text };
  return { link: kind === 'lesson' ? readLessonFile(text, 'own-a').moment! : text.split('#s=')[1]! };
}

const changed = together(slower(1000, 'runtime.started'), extraDraw(/^gossip$/), extraEvent('manager.tick'));

describe.each(savedSamples.filter(({ kind }) => kind !== 'storage'))('$fixture', (sample) => {
  test.for(['this', 'a changed'])('opens at the state that was saved on %s engine', async (engine) => {
    if (engine !== 'this') onTestFinished(changed());
    const call = connect();
    const opened = await call({ call: 'open', moment: momentOf(sample) });
    expect(opened).toMatchObject({ failure: null, lens: sample.facts.lens });
    const { snapshot } = await call({ call: 'snapshot' });
    const run = async (host, command) => (await call({ call: 'run', host, command })).result;
    expect(await observedFacts(sample, snapshot, run)).toEqual(expectedFacts(sample));
  });
});
