// @module-tag slow
/** Typed commands before, instead of and after the action. */
import { expect, test } from 'vitest';
import type { Run, Timing } from '../../protocol/what-if.ts';
import { connect } from './page-calls.ts';

const call = connect();
await call({ call: 'load', start: 'first-swarm', paused: true });
const subject = { is: 'scenario', setup: [], action: ['!power-off node4'] } as const;

async function runWith(timing: Timing, ...lines: string[]): Promise<Run> {
  const question = { subject, changes: [{ name: 'typed', lines, timing }], runs: 1 };
  return (await call({ call: 'what-if', question })).answer!.variants[1]!.runs[0]!;
}

test('a drained node still loses the requests that are sent to it', async () => {
  const run = await runWith('before', 'docker node update --availability drain node4');
  expect(run).toMatchObject({ hit: [], requestsLostAt: ['node4'], figures: { recovered: 0 } });
});

test('commands replace the action', async () => {
  expect(await runWith('instead', '!cable-cut node5')).toMatchObject({ failedNodes: ['node5'] });
});

test('commands follow the action, and a node that is soon back is not marked Down', async () => {
  const { failedNodes, figures } = await runWith('after', 'wait 1', 'docker-machine start node4');
  expect([failedNodes, 'noticed' in figures]).toEqual([['node4'], false]);
  expect((await runWith('after', 'wait 30', '!power-on node4')).figures.noticed).toBeLessThan(20);
});

test('a background job is refused', async () => {
  await expect(runWith('before', '(sleep 10; docker-machine start node4) &')).rejects.toThrow('A background job');
});
