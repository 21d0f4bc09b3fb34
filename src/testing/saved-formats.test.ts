/** Links and session files of format 1 replay to the state that was saved. `e2e/saved-formats.spec.ts` opens all kinds in the page. */
import { expect, test } from 'vitest';
import { Cluster } from '../engine/cluster.ts';
import { startNamed } from '../scenarios/starts.ts';
import * as commands from '../worker/commands.ts';
import { createMessageTurn } from '../worker/message-turn.ts';
import { Session } from '../worker/session.ts';
import { expectedFacts, observedFacts, savedSamples } from './saved-samples.ts';

function connect() {
  const waiting = new Map();
  const page = new Session({
    wallNow: () => 0,
    later: () => {},
    turn: createMessageTurn(),
    createWorld: (start) => Cluster.create(start),
    restoreWorld: (checkpoint) => Cluster.restore(checkpoint),
    startNamed,
    loadCommands: async () => commands,
  }).attach((message) => {
    if (message.type === 'result') waiting.get(message.id).resolve(message.result);
    if (message.type === 'failed') waiting.get(message.id).reject(new Error(message.message));
  });
  return (call) =>
    new Promise((resolve, reject) => {
      const id = waiting.size + 1;
      waiting.set(id, { resolve, reject });
      page.receive({ type: 'call', id, call });
    });
}

const replayed = savedSamples.filter(({ kind }) => ['link', 'embed', 'session'].includes(kind));

test('there are samples of every kind', () => {
  expect(new Set(savedSamples.map(({ kind }) => kind)).size).toBe(5);
});

test.each(replayed)('$fixture opens at the state that was saved', async (sample) => {
  const call = connect();
  const moment = sample.kind === 'session' ? { file: sample.text } : { link: sample.text.split('#s=')[1] };
  expect(await call({ call: 'open', moment })).toMatchObject({ failure: null, lens: sample.facts.lens });
  const { snapshot } = await call({ call: 'snapshot' });
  const run = async (host, command) => (await call({ call: 'run', host, command })).result;
  expect(await observedFacts(sample, snapshot, run)).toEqual(expectedFacts(sample));
});
