// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

test('a session whose worker crashed by a fault of the former client opens with its files, and says that it differs', async () => {
  const text = readFileSync(new URL('../testdata/saved-dca639a5/crashing-worker.link.txt', import.meta.url), 'utf8');
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { link: text.trim().slice('#s='.length) } });
  expect([failure, replay.match]).toEqual([null, 'different']);
  const screen = async (command) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  expect(await screen('cat app/app.js')).toContain("client.brPop('jobs', 0)");
  expect(await screen("docker service ls --format '{{.Name}} {{.Replicas}}'")).toBe('app 2/2\ndb 1/1');
});
