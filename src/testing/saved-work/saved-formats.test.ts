/**
 * Links, session files, lessons and autosaves of earlier releases replay to the state that was saved.
 * `e2e/saved-formats.spec.ts` opens all kinds in the page.
 */
import { describe, expect, onTestFinished, test } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { Disk, Tab } from '../fixtures/worker/fake-tab.ts';
import { type Call, connect } from './page-calls.ts';
import { extraDraw, extraEvent, slower, together } from './perturbations.ts';
import {
  type ClusterFacts,
  expectedFacts,
  observedFacts,
  progressSamples,
  type SavedSample,
  savedSamples,
  shownFacts,
} from './saved-samples.ts';

test.each(['saved-v1', 'saved-v2'])('%s has samples of every kind', (folder) => {
  const samples = savedSamples.filter(({ fixture }) => fixture.startsWith(folder));
  expect(new Set(samples.map(({ kind }) => kind)).size).toBe(5);
});

test('there is a sample of a progress file', () => {
  expect(progressSamples).not.toEqual([]);
});

function momentOf({ kind, text }: SavedSample) {
  if (kind === 'storage') return { copy: JSON.parse(text).localStorage['swarmscope.kept'] };
  if (kind === 'session') return { file: text };
  return { link: kind === 'lesson' ? readLessonFile(text, 'own-a').moment! : /#s=([^&]+)/.exec(text)![1] };
}

/** Connects to a session whose store holds the autosaves of a dump of the browser's storage. */
function connectWithStorage(dump: string): Call {
  const { stores } = JSON.parse(dump).indexedDB.find(({ name }) => name === 'swarmscope');
  const recordsOf = (store: string) => stores.find(({ name }) => name === store).records;
  const disk = new Disk();
  for (const head of recordsOf('heads')) disk.heads.set(head.id, head);
  for (const batch of recordsOf('batches')) disk.batches.set(`${batch.id} ${batch.number}`, batch);
  const tab = new Tab(disk);
  return (call) => tab.call(call);
}

/** A command that waits can list tasks from after the saved moment. Their ids were not saved, unlike all others. */
function withoutLaterIds(facts: ClusterFacts): ClusterFacts {
  const mask = (line: string): string =>
    line.replace(/^\w{12}(?= \S+\.\d+ )/, (id) => (facts.tasks.some((task) => task.startsWith(id)) ? id : 'LATER'));
  const commands = Object.entries(facts.commands).map(([command, lines]) => [command, lines.map(mask)]);
  return { ...facts, commands: Object.fromEntries(commands) };
}

const changed = together(slower(1000, 'runtime.started'), extraDraw(/^gossip$/), extraEvent('manager.tick'));

describe.each(savedSamples)('$fixture', (sample) => {
  test.for(['this', 'a changed'])('opens at the state that was saved on %s engine', async (engine) => {
    if (engine !== 'this') onTestFinished(changed());
    const call = sample.kind === 'storage' ? connectWithStorage(sample.text) : connect();
    const opened = await call({ call: 'open', moment: momentOf(sample) });
    expect(opened).toMatchObject({ failure: null, lens: sample.facts.lens });
    const { snapshot } = await call({ call: 'snapshot' });
    const { says: _, ...shown } = sample.shown ?? {};
    expect(shownFacts(snapshot)).toMatchObject(shown);
    const run = async (host, command) => (await call({ call: 'run', host, command })).result;
    const both = [await observedFacts(sample, snapshot, run), expectedFacts(sample)];
    const [observed, expected] = engine === 'this' ? both : both.map(withoutLaterIds);
    expect(observed).toEqual(expected);
  });
});
