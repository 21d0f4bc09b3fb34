// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isUnused } from '../../worker/session/session-opener.ts';
import { complaintsOf } from '../fixtures/visited.ts';
import { connect } from './page-calls.ts';

test('a link keeps its visitors, and the votes that wait for the stopped worker', async () => {
  const link = readFileSync(new URL('../testdata/saved-v2/visitors.link.txt', import.meta.url), 'utf8').trim();
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null });
  const { visitors } = (await call({ call: 'snapshot' })).snapshot;
  expect(complaintsOf(visitors.applications)).toEqual(['votes uncounted']);
});

test("opening with visitors is not the user's work, and cannot be undone", async () => {
  const call = connect();
  await call({ call: 'load', start: 'voting-app', clients: 'visitors' });
  await call({ call: 'advance', seconds: 5 });
  expect(await call({ call: 'undo', floor: 0 })).toMatchObject({ action: null });
  expect((await call({ call: 'snapshot' })).snapshot.visitors.mode).toBe('visiting');
  const { link } = await call({ call: 'share', view: 'cluster' });
  expect(await isUnused({ link })).toBe(true);
});

test('a link keeps its rush hour, with the queues', async () => {
  const link = readFileSync(new URL('../testdata/saved-v2/rush-hour.link.txt', import.meta.url), 'utf8').trim();
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null });
  const { network, taskLoads } = (await call({ call: 'snapshot' })).snapshot;
  expect(network.loads[0].rushHour).toEqual({ service: 'web', calmRate: 2 });
  expect(taskLoads.filter(({ waiting }) => waiting > 10)).toHaveLength(6);
});
