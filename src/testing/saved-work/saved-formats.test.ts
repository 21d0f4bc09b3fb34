/** Links and session files of format 1 replay to the state that was saved. `e2e/saved-formats.spec.ts` opens all kinds in the page. */
import { expect, onTestFinished, test } from 'vitest';
import { connect } from './page-calls.ts';
import { extraDraw, extraEvent, slower, together } from './perturbations.ts';
import { expectedFacts, observedFacts, savedSamples } from './saved-samples.ts';

const replayed = savedSamples.filter(({ kind }) => ['link', 'embed', 'session'].includes(kind));

test('there are samples of every kind', () => {
  expect(new Set(savedSamples.map(({ kind }) => kind)).size).toBe(5);
});

const changed = together(slower(1000, 'runtime.started'), extraDraw(/^gossip$/), extraEvent('manager.tick'));
const cases = replayed.flatMap((sample) => ['this', 'a changed'].map((engine) => ({ ...sample, engine })));

test.each(cases)('$fixture opens at the state that was saved on $engine engine', async (sample) => {
  if (sample.engine !== 'this') onTestFinished(changed());
  const call = connect();
  const moment = sample.kind === 'session' ? { file: sample.text } : { link: sample.text.split('#s=')[1] };
  expect(await call({ call: 'open', moment })).toMatchObject({ failure: null, lens: sample.facts.lens });
  const { snapshot } = await call({ call: 'snapshot' });
  const run = async (host, command) => (await call({ call: 'run', host, command })).result;
  expect(await observedFacts(sample, snapshot, run)).toEqual(expectedFacts(sample));
});
