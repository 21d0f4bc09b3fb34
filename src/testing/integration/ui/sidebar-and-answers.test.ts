// @module-tag slow
/** The sidebar, the event sentences and the rules beside an answer fit tasks that are no ordinary replicas. */

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { ruleOf } from '../../../ui/narration/rules.ts';
import { serviceStatusIn } from '../../../ui/state/service-status.ts';
import { managersOf } from '../../../ui/views/raft/managers.ts';
import { raftStatus } from '../../../ui/views/raft/status-text.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';
import { docker } from '../../fixtures/ui/sentence-cases.ts';

async function play(...moves: string[]) {
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  for (const move of moves) await player.play(parseMove(move));
  const reader = readInspector(player.world);
  const { snapshot, events } = reader;
  return {
    ...reader,
    note: (name: string) => serviceStatusIn(snapshot, snapshot.services.find((one) => one.name === name)!).note,
    log: (kind: string) => events.filter((event) => event.kind === kind).map(reader.sentence),
  };
}

const create = (options: string): string => docker(`service create -d ${options}`);
const DRAIN = docker('node update --availability drain node4');

test('a slot that a drain has emptied for good is not starting', async () => {
  const one = create('--name one --restart-condition none --constraint node.hostname==node4 nginx');
  expect((await play(one, 'wait 5', DRAIN, 'wait 20')).note('one')).toBe('1 not restarted');
});

test('a task that was stopped as unhealthy has not completed', async () => {
  const sick = create('--name h --restart-condition on-failure --health-cmd false --health-interval 2s nginx');
  expect((await play(sick, 'wait 30')).note('h')).toBe('1 not restarted');
});

test('one task of a global service is not the service', async () => {
  const { asks, task, log } = await play(create('--name g --mode global nginx'), 'wait 5', DRAIN, 'wait 10');
  expect(asks(task('g', 'node4'))).toContain('Why was g on node4 shut down?');
  expect(log('task.desired').join()).toContain('The desired state of g on node4 is now Shutdown');
});

test('a deleted task keeps its number', async () => {
  const { log } = await play(docker('service scale -d web=1'), 'wait 30');
  expect(log('scheduler.decision').filter((sentence) => !/web\.\d/.test(sentence))).toEqual([]);
});

test('a change of labels is named', async () => {
  const { log } = await play(docker('node update --label-add zone=a node4'), 'wait 1');
  expect(log('node.updated').at(-1)).toContain('zone');
});

test('a full disk is not explained as a silent host', async () => {
  const { events } = await play('!disk-full node4');
  expect(ruleOf(events.findLast(({ kind }) => kind === 'input.fault')!)).toBeNull();
});

test.each([
  ['its lock', [docker('swarm update --autolock'), '!daemon-restart node2', 'wait 40'], 'node2', /node2 is locked/],
  ['its clock', ['!clock-jump node4 9000000', '!daemon-restart node4', 'wait 40'], 'node4', /By its own clock/],
  [
    'the last cut',
    ['!link-cut node1 node4', 'wait 60', '!link-cut node2 node4', '!link-cut node3 node4', 'wait 60'],
    'node4',
    /from node3 to node4/,
  ],
] as const)('a node is Down because of %s', async (_, moves, node, cause) => {
  const { why } = await play(...moves);
  expect(await why(`machine:${node}`, /Down/)).toMatch(cause);
});

test('a manager behind a firewall is not in contact', async () => {
  const { snapshot } = await play('!port-close node2 2377/tcp', 'wait 16');
  expect(raftStatus(managersOf(snapshot), snapshot, snapshot.now).text).not.toContain('3 of 3');
});

test('a candidate that cannot reach a majority is not shown as on its way to one', async () => {
  const { snapshot } = await play('!power-off node1', '!power-off node2', 'wait 45');
  expect(raftStatus(managersOf(snapshot), snapshot, snapshot.now)).toMatchObject({
    tally: { yes: ['node3'], no: ['node1', 'node2'] },
    isHealthy: false,
  });
});
