// @module-tag medium
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

// In this sample of engine version 13, `ab -k` in a container reaches three tasks, and `docker stop` cuts a request of nginx.
test('connections that now last end as they did in earlier work, also after it is saved again', async () => {
  let file = readFileSync(new URL('../testdata/saved-v2/brief-connections.json', import.meta.url), 'utf8');
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null, replay: { match: 'exact' } });
    const run = async (command) => (await call({ call: 'run', host: 'node1', command })).result.screen;
    expect(await run('docker service logs shop 2>&1 | grep Bench | cut -c1-6 | sort -u | wc -l')).toMatch(/\b3\b/);
    expect(await run('docker logs slow 2>&1')).not.toContain('GET /');
    ({ file } = await call({ call: 'share', lens: 'overview' }));
  }
});
