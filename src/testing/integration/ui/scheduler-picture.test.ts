/** Tests the picture of the Scheduler view after real commands and faults. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { decisionColumns, mostTelling } from '../../../ui/views/scheduler/columns.ts';
import { countedTasks } from '../../../ui/views/scheduler/counted-tasks.ts';
import { placementOf } from '../../../ui/views/scheduler/placement.ts';
import { presentText } from '../../../ui/views/scheduler/present-text.ts';
import { currentDecision, isDrawable, isWaiting, taskOfDecision } from '../../../ui/views/scheduler/subject.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const docker = (line: string): string => `node1: docker ${line}`;

async function play(scenario: string, ...moves: string[]) {
  const { player, verdict } = await CaptionReader.of(scenarioNamed(scenario)!, ...moves);
  const snapshot = { ...player.world.snapshot(), ...verdict };
  const { tasks, machines } = snapshot;
  const events = [...player.world.events()];
  const decisions = events.filter(isDrawable);
  const current = currentDecision(snapshot, events, decisions);
  return {
    decisions,
    service: current && taskOfDecision(snapshot, current)!.serviceName,
    present: (isWatched = false) =>
      presentText(snapshot, countedTasks(tasks, events, null), tasks.filter(isWaiting), isWatched),
    columns: (decision = current!) =>
      decisionColumns(
        snapshot,
        machines.map(({ name }) => name),
        countedTasks(tasks, events, decision),
        placementOf(decision, snapshot, 'web'),
      ),
  };
}

test.each([
  ['Nothing to reschedule until node3 is Down', ['!power-off node3', 'wait 1']],
  ['Without a leader, nothing is scheduled', ['!power-off node1', 'wait 1']],
  ['No task is waiting for a node', [docker('service scale -d vote=1'), 'wait 15']],
  ['No task is waiting for a node', ['!power-off node3', 'wait 30', '!power-on node3', 'wait 30']],
])('shows no outdated decision: %s', async (heading, moves) => {
  const { service, present } = await play('voting-app', ...moves);
  expect([service, present().heading]).toEqual([null, heading]);
});

test("explains the caption's task, with the dead node ruled out", async () => {
  const { service, columns } = await play('voting-app', '!power-off node3', 'wait 28');
  expect(service).toBe('db');
  expect(columns()[2]).toMatchObject({ standing: 'rejected', blocks: [{ label: 'db.1', status: 'old' }] });
  expect(
    mostTelling(columns(), 2)
      .map(({ standing }) => standing)
      .sort(),
  ).toEqual(['chosen', 'rejected']);
});

test('does not take the first task of a large cluster for its present', async () => {
  const { service, decisions } = await play('100x1000');
  expect([service, decisions.length > 0]).toEqual([null, true]);
});

test('can name every task that an earlier decision counted', async () => {
  const { decisions, columns } = await play(
    'voting-app',
    docker('service scale -d vote=7'),
    'wait 9',
    docker('node update --availability drain node4'),
    'wait 15',
    docker('service update -d --force vote'),
    'wait 20',
  );
  const blocks = decisions.flatMap((one) => columns(one)).flatMap((column) => column.blocks);
  expect(blocks.length).toBeGreaterThan(50);
  expect(blocks.filter(({ task }) => !task)).toEqual([]);
});

test('shows that a silent node can still be given a task', async () => {
  const { columns } = await play('first-swarm', '!power-off node5', docker('service scale -d web=10'), 'wait 1');
  expect(columns()[4]!.standing).not.toBe('rejected');
});

test('names the failures of an empty node', async () => {
  const kills = Array.from({ length: 5 }, () => ['node4: docker kill $(docker ps -q)', 'wait 7']).flat();
  const { columns } = await play('first-swarm', ...kills);
  expect(columns()[3]).toMatchObject({ blocks: [], verdict: '5 recent failures' });
});

test('shows the groups of a spread preference', async () => {
  const { columns } = await play(
    'first-swarm',
    docker('node update --label-add dc=a node1'),
    docker('service create -d --name api --placement-pref spread=node.labels.dc nginx'),
    'wait 2',
  );
  expect(columns().map(({ group }) => group)).toEqual(['dc=a: 0 tasks', ...Array(4).fill('without dc: 0 tasks')]);
});

test("quotes Docker's error for a watched swarm's Pending task", async () => {
  const { present } = await play(
    'first-swarm',
    docker('service create -d --constraint node.role==none nginx'),
    'wait 2',
  );
  expect(present(true).lines.join()).toMatch(/A real swarm.*no suitable node/);
});
