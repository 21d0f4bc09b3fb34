// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { connect } from './page-calls.ts';

const sample = (name: string): string =>
  readFileSync(new URL(`../testdata/saved-v2/${name}.link.txt`, import.meta.url), 'utf8').trim();
const link = sample('followed-request');
const linkToCopy = sample('followed-copy');

test('a link opens at its place in the story of a request', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null, view: 'application' });
  expect(await call({ call: 'moment' })).toMatchObject({ storyMs: 14_000 });
  expect((await call({ call: 'snapshot' })).snapshot.followed.exchanges[0].request).toBe('POST / vote=a');
});

test.each([
  7,
  { request: null },
  { request: { flow: 1e9, sentAt: 0 }, ms: 1 },
  { request: { flow: 1, sentAt: -1 }, ms: 'x' },
])('a session that follows %j opens at its moment', async (followed) => {
  const session = { ...(await decodeLink(link)), followed };
  const call = connect();
  expect(await call({ call: 'open', moment: { file: JSON.stringify(session) } })).toMatchObject({ failure: null });
  expect(await call({ call: 'moment' })).toMatchObject({ now: session.at });
});

test('a link opens in the story of a request that was typed in paused time', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { link: linkToCopy } })).toMatchObject({ failure: null });
  expect(await call({ call: 'moment' })).toMatchObject({ storyMs: 3000 });
  expect((await call({ call: 'snapshot' })).snapshot.followed.exchanges[0].request).toBe('GET /');
});

async function openWithCopy(change: (copy) => unknown) {
  const session = await decodeLink(linkToCopy);
  const followed = { ...session.followed, copy: change(session.followed.copy) };
  const call = connect();
  const { failure } = await call({ call: 'open', moment: { file: JSON.stringify({ ...session, followed }) } });
  return { failure, at: session.at, moment: await call({ call: 'moment' }) };
}

test.each([
  ['is missing', () => undefined],
  ['has no list of inputs', (copy) => ({ ...copy, inputs: 7 })],
  ['does not end', (copy) => ({ ...copy, end: 1e15 })],
  ['begins too early', (copy) => ({ ...copy, inputs: copy.inputs.map((input) => ({ ...input, at: 0 })) })],
  [
    'does more than connect',
    (copy) => ({ ...copy, inputs: [{ ...copy.inputs[0], kind: 'reseed', seed: 1 }, ...copy.inputs] }),
  ],
])('a session whose copy %s opens at its moment', async (_, change) => {
  const { failure, at, moment } = await openWithCopy(change);
  expect(failure).toBeNull();
  expect(moment.now).toBe(at);
  expect(moment.storyMs).toBeUndefined();
});

test('a copy that the engine cannot play is reported', async () => {
  const call = { kind: 'connect' };
  const { failure } = await openWithCopy((copy) => ({
    ...copy,
    inputs: copy.inputs.map((input) => ({ ...input, call })),
  }));
  expect(failure).toMatch(/cannot be played/);
});
