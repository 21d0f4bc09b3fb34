import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { connect } from './page-calls.ts';

const link = readFileSync(new URL('../testdata/saved-v2/followed-request.link.txt', import.meta.url), 'utf8').trim();

test('a link opens at its place in the story of a request', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { link } })).toMatchObject({ failure: null, lens: 'application' });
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
