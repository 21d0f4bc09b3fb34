// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

// In this sample of engine version 10, a built image with a simple PHP page runs on port 8080.
test('a page that was saved as a stand-in stays one, also after it is saved again', async () => {
  let file = readFileSync(new URL('../testdata/saved-v2/before-own-pages.json', import.meta.url), 'utf8');
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({
      failure: null,
      replay: { differences: [] },
    });
    const { result } = await call({ call: 'run', host: 'node1', command: 'curl -s localhost:8080' });
    expect(result.screen).toContain('This is a stand-in');
    ({ file } = await call({ call: 'share', view: 'overview', privateValues: true }));
  }
});
