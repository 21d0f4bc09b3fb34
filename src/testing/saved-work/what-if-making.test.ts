// @module-tag slow
/** A change is made to a cluster like the one on which it was tried. */
import { expect, test } from 'vitest';
import type { Question } from '../../protocol/what-if.ts';
import { rewindFor } from '../../ui/features/what-if/rewind.ts';
import { connect } from './page-calls.ts';

const START_FIRST = 'docker service update --update-order start-first web';

async function firstSwarm() {
  const call = connect();
  await call({ call: 'load', start: 'first-swarm', paused: true });
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.stdout.trim();
  const powerOff = async (machine: string) => {
    await call({ call: 'fault', fault: { kind: 'power-off', machine } });
    await call({ call: 'advance', seconds: 40 });
  };
  async function rewind(index = 0, more: Partial<Question> = {}) {
    const { actions } = await call({ call: 'what-if-actions' });
    const question = { subject: actions[index]!.subject, changes: [], runs: 1, ...more };
    const { answer } = await call({ call: 'what-if', question });
    return rewindFor(question, answer!, actions, (await call({ call: 'snapshot' })).snapshot);
  }
  return { call, run, powerOff, rewind };
}

test('a change that was tried before a bad update is made before it', async () => {
  const { call, run, rewind } = await firstSwarm();
  await run('docker service scale web=5; docker service scale web=6');
  await run('docker service update -d --image nginx:nosuch web; sleep 40');
  await call({ call: 'look', target: (await rewind())!, startsOver: true });
  await run(START_FIRST);
  await run('docker service update -d --image nginx:nosuch web; sleep 40');
  const state = "docker service ls --format '{{.Replicas}} {{.Image}}'";
  expect(await run(state)).toBe('6/6 nginx:nosuch');
  await run('docker service rollback web');
  expect(await run(state)).toMatch(/^6\/6 nginx:1/);
  const { actions } = await call({ call: 'what-if-actions' });
  expect(actions).toHaveLength(4);
});

test('only the latest fault, if the swarm has got over it, needs no going back', async () => {
  const { powerOff, rewind } = await firstSwarm();
  await powerOff('node3');
  expect(await rewind()).toBeNull();
  expect(await rewind(0, { instead: ['!power-off node4'] })).not.toBeNull();
  await powerOff('node2');
  expect([await rewind(0), await rewind(1)]).toEqual([{ before: expect.any(Number) }, { before: expect.any(Number) }]);
});
