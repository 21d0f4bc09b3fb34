// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { maxTasks, scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { validateSession } from '../../sandbox/saved/session-file.ts';
import { connect } from './page-calls.ts';

test('a prebuilt cluster reopens exactly after a restart and a scale', async () => {
  const call = connect();
  await call({ call: 'load', start: { ...scenarioOfSize(6, 24), prebuilt: true, subnetSize: 20 }, paused: true });
  await call({ call: 'run', host: 'node6', command: 'sudo systemctl restart docker' });
  await call({ call: 'run', host: 'node1', command: 'docker service scale web=30' });
  const { link } = await call({ call: 'share', view: 'overview' });

  const reopened = connect();
  expect(await reopened({ call: 'open', moment: { link } })).toMatchObject({
    failure: null,
    replay: { match: 'exact' },
  });
  const { result } = await reopened({ call: 'run', host: 'node1', command: 'docker service ls' });
  expect(result.screen).toContain('30/30');
});

test('a mixed cluster of an earlier engine is formed as it was then', async () => {
  const sample = readFileSync(new URL('../testdata/saved-v2/prebuilt-mixed.json', import.meta.url), 'utf8');
  const opened = await connect()({ call: 'open', moment: { file: sample } });
  expect(opened).toMatchObject({ failure: null, replay: { match: expect.stringMatching(/^(exact|same)$/) } });
});

test('saved work may start from the largest scenario', async () => {
  const call = connect();
  await call({ call: 'load', start: '1x1', paused: true });
  const saved = await decodeLink((await call({ call: 'share', view: 'overview' })).link);
  const start = scenarioOfSize(1000, maxTasks);
  expect(validateSession({ ...saved, start }).start).toEqual(start);
});

test('the sample of a prebuilt cluster opens with its tasks', async () => {
  const sample = (name) => readFileSync(new URL(`../testdata/saved-v2/${name}`, import.meta.url), 'utf8');
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('prebuilt.json') } })).toMatchObject({ failure: null });
  const { snapshot } = await call({ call: 'snapshot' });
  const running = snapshot.tasks.filter(({ state }) => state === 'running');
  expect(running.map(({ slot, machine, id }) => `${slot} ${machine} ${id}`).sort()).toEqual(
    sample('prebuilt-tasks.txt').trim().split('\n'),
  );
});
