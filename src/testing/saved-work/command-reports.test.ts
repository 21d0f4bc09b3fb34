// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

test('the sample with reports of commands opens with the notes that they led to', async () => {
  const file = readFileSync(new URL('../testdata/saved-v2/reports.json', import.meta.url), 'utf8');
  const call = connect();
  expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null });
  const { snapshot } = await call({ call: 'snapshot' });
  expect(snapshot.findings.map(({ code, subject }) => `${code} ${subject.name}`).sort()).toEqual([
    'command-refused node4',
    'depends-on-ignored shop_app',
    'port-open-to-all shop_app',
  ]);
});

test('the sample with a misfit and a difference from the file opens with both', async () => {
  const file = readFileSync(new URL('../testdata/saved-failures/misfit.json', import.meta.url), 'utf8');
  const call = connect();
  expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null });
  const { snapshot } = await call({ call: 'snapshot' });
  expect(Object.fromEntries(snapshot.findings.map(({ code, figures }) => [code, figures]))).toMatchObject({
    'command-refused': { misfit: { word: '--replica', form: '--replicas NUMBER' } },
    'stack-differs': { is: 'ignored', names: ['restart'] },
  });
});
