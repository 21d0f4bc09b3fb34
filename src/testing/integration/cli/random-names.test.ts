// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { connect } from '../../saved-work/page-calls.ts';

test.each([
  ['docker create alpine', 'docker ps -aq'],
  ['docker create alpine & sleep 0.001', 'docker ps -aq'],
  ['docker service create -d --no-resolve-image --replicas 0 alpine', 'docker service ls -q'],
])('`%s` never fails on the name that it draws', async (create, list) => {
  const call = connect();
  await call({ call: 'load', start: scenarioNamed('1+0'), paused: true });
  const command = `docker pull -q alpine > ids; for n in $(seq 200); do ${create}; done > ids; wait; ${list} | wc -l`;
  expect((await call({ call: 'run', host: 'node1', command })).result.screen).toBe('200');
});
