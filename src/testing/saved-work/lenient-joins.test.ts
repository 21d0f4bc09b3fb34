// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { connect } from './page-calls.ts';

// In this sample of engine version 8, node5 joins during a lost quorum, and a task's overlay has the name of a bridge on node4.
test('joins that now fail open as they were saved, also after they are saved again', async () => {
  let file = readFileSync(new URL('../testdata/saved-v2/lenient-joins.json', import.meta.url), 'utf8');
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({
      failure: null,
      replay: { differences: [] },
    });
    const { machines, services } = (await call({ call: 'snapshot' })).snapshot;
    expect(machines.find(({ name }) => name === 'node5').swarm).toBe('active');
    expect(services.find(({ name }) => name === 'a').running).toBe(1);
    ({ file } = await call({ call: 'share', view: 'overview', privateValues: true }));
  }
});

// In this sample of engine version 12, node2 joins as a manager behind a firewall that opens later, and node3 joins at 127.0.0.1.
test('joins that now give up keep trying in earlier work, also after it is saved again', async () => {
  let file = readFileSync(new URL('../testdata/saved-v2/endless-joins.json', import.meta.url), 'utf8');
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({
      failure: null,
      replay: { differences: [] },
    });
    const { machines } = (await call({ call: 'snapshot' })).snapshot;
    expect(machines.slice(0, 3).map(({ swarm }) => swarm)).toEqual(['active', 'active', 'pending']);
    ({ file } = await call({ call: 'share', view: 'overview', privateValues: true }));
  }
});
