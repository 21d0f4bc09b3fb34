// @module-tag slow
/** Links whose sender has withheld text of their own. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

const WIFI = { kind: 'variable', name: 'WIFI' };

test.each([
  ['structure', [{ kind: 'argument', name: 'pinger' }, WIFI, { kind: 'file', name: 'index.html' }], 'placeholder4'],
  ['ticked', [WIFI], '<h1>Hello class</h1>'],
])('the link with the %s opens, and names what it lacks', async (name, omitted, page) => {
  const text = readFileSync(new URL(`../testdata/saved-own-text/${name}.link.txt`, import.meta.url), 'utf8');
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { link: text.trim().slice('#s='.length) } });
  expect([failure, replay.omitted]).toEqual([null, omitted]);
  expect((await call({ call: 'run', host: 'node1', command: 'curl -s node1:81' })).result.screen).toBe(page);
});
