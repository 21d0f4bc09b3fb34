/** Opens a sample of saved work in a worker's session. */

import { expect } from 'vitest';
import { readLessonFile } from '../../course/format/lesson-formats.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { SessionSource } from '../../protocol/worker-messages.ts';
import { Disk, Tab } from '../fixtures/worker/fake-tab.ts';
import { type Call, connect } from './page-calls.ts';
import { type ClusterFacts, observedFacts, type SavedSample, shownFacts } from './saved-samples.ts';

function momentOf({ kind, text }: SavedSample): SessionSource {
  if (kind === 'storage') return { copy: JSON.parse(text).localStorage['swarmscope.kept'] };
  if (kind === 'session') return { file: text };
  return { link: kind === 'lesson' ? readLessonFile(text, 'own-a').moment! : /#s=([^&]+)/.exec(text)![1]! };
}

/** Connects to a session whose store holds the autosaves of a dump of the browser's storage. */
function connectWithStorage(dump: string): Call {
  const { stores } = JSON.parse(dump).indexedDB.find(({ name }: { name: string }) => name === 'swarmscope');
  const recordsOf = (store: string) => stores.find(({ name }: { name: string }) => name === store).records;
  const disk = new Disk();
  for (const head of recordsOf('heads')) disk.heads.set(head.id, head);
  for (const batch of recordsOf('batches')) disk.batches.set(`${batch.id} ${batch.number}`, batch);
  const tab = new Tab(disk);
  return tab.call.bind(tab) as Call;
}

/** Expects the sample to open in its saved view, and returns the facts of its cluster. */
export async function openSample(sample: SavedSample): Promise<ClusterFacts> {
  const call = sample.kind === 'storage' ? connectWithStorage(sample.text) : connect();
  const opened = await call({ call: 'open', moment: momentOf(sample) });
  expect(opened).toMatchObject({ failure: null, view: sample.facts[SAVED_VIEW_KEY] });
  const { snapshot } = await call({ call: 'snapshot' });
  const { says: _, ...shown } = sample.shown ?? {};
  expect(shownFacts(snapshot)).toMatchObject(shown);
  const run = async (host: string, command: string) => (await call({ call: 'run', host, command })).result;
  return observedFacts(sample, snapshot, run);
}
