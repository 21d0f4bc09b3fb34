// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

const sample = readFileSync(new URL('../testdata/saved-v2/one-way-links.json', import.meta.url), 'utf8');

async function slowLinksIn(file) {
  const call = connect();
  expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null });
  const { snapshot } = await call({ call: 'snapshot' });
  return snapshot.links.filter(({ delayMs }) => delayMs === 200).map(({ from }) => from);
}

test('the sample with tc opens with only the links of its sender slowed', async () => {
  expect(await slowLinksIn(sample)).toEqual(['node5', 'node5', 'node5', 'node5']);
});

test('the same faults without oneWay slow both directions', async () => {
  expect(await slowLinksIn(sample.replaceAll(',"oneWay":true', ''))).toHaveLength(8);
});
