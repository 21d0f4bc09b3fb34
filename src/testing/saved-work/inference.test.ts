// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

// Both samples hold the same commands: a front end, an API, and a cache that is scaled to 0.
test.each([
  ['before-inference.json', 0],
  ['inference.json', 2],
])('%s keeps its past and goes on with inferred calls, also after it is saved again', async (name, calls) => {
  let file = readFileSync(new URL(`../testdata/saved-v2/${name}`, import.meta.url), 'utf8');
  const savedAt = JSON.parse(file).at;
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({
      failure: null,
      replay: { differences: [] },
    });
    const command = "curl -s -o /dev/null -w '%{http_code}' localhost:8080";
    expect((await call({ call: 'run', host: 'node1', command })).result.screen).toBe('502');
    ({ file } = await call({ call: 'share', view: 'overview', privateValues: true }));
    await call({ call: 'look', target: { at: savedAt - 1 } });
    expect((await call({ call: 'snapshot' })).snapshot.inferredCalls).toHaveLength(calls);
  }
});
