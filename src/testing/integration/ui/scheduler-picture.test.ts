// @module-tag slow
/** Tests the picture of the Scheduler view after real commands and faults. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { firstTriggerOf } from '../../../protocol/story.ts';
import { placementOf, replacedHost } from '../../../ui/views/scheduler/placement.ts';
import { excerptOf, sceneOf } from '../../../ui/views/scheduler/scene.ts';
import {
  currentDecision,
  isDrawable,
  reachableDecisions,
  type Subject,
  taskOfDecision,
} from '../../../ui/views/scheduler/subject.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const docker = (line: string): string => `node1: docker ${line}`;

async function play(scenario: string, ...moves: string[]) {
  const { player, verdict } = await CaptionReader.of(scenarioNamed(scenario)!, ...moves);
  const snapshot = { ...player.world.snapshot(), ...verdict };
  const events = [...player.world.events()];
  const decisions = events.filter(isDrawable);
  const current = currentDecision(snapshot, events, decisions);
  const scene = (choice: Partial<Subject> = {}) => {
    const decision = choice.decision ?? current;
    const subject = decision && { stage: 'assign' as const, ...choice, decision };
    const placement = decision && placementOf(decision, snapshot, 'web');
    return sceneOf(
      snapshot,
      snapshot,
      { subject, placement, decisions, isChosen: decision !== current, isPast: false },
      {},
    );
  };
  return {
    snapshot,
    events,
    decisions,
    current,
    scene,
    service: current && taskOfDecision(snapshot, current)!.serviceName,
    verdicts: (choice?: Partial<Subject>) => scene(choice).nodes.map(({ verdict }) => verdict),
  };
}

test.each([
  [['!power-off node3', 'wait 1']],
  [['!power-off node1', 'wait 1']],
  [[docker('service scale -d vote=1'), 'wait 15']],
  [['!power-off node3', 'wait 30', '!power-on node3', 'wait 30']],
])('shows no outdated decision after %s', async (moves) => {
  expect((await play('voting-app', ...moves)).current).toBeNull();
});

test("explains the caption's task, with the dead node ruled out", async () => {
  const { service, verdicts, snapshot, current } = await play('voting-app', '!power-off node3', 'wait 28');
  expect(service).toBe('db');
  expect(verdicts()[2]).toMatchObject({ standing: 'rejected', reasons: ['Its status is Down.', 'Down'] });
  const placement = placementOf(current!, snapshot, 'db');
  const excerpt = excerptOf(snapshot, snapshot, placement, 2).machines.map(({ name }) => name);
  expect(excerpt.sort()).toEqual(['node3', placement.chosen].sort());
});

test('does not take the first task of a large cluster for its present', async () => {
  const { service, decisions } = await play('100x1000');
  expect([service, decisions.length > 0]).toEqual([null, true]);
});

test('shows the recorded counts of an earlier decision, and marks the tasks that came later', async () => {
  const { decisions, verdicts, scene } = await play('first-swarm');
  const first = { decision: decisions[0]! };
  expect(verdicts(first).map((one) => one?.reasons[0])).toEqual(Array(5).fill('Had 0 tasks'));
  expect(scene(first).later.size).toBe(5);
});

test('applies the filters one after another', async () => {
  const { verdicts } = await play(
    'first-swarm',
    docker('node update --availability pause node5'),
    docker('service create -d --name api --constraint node.role==worker nginx'),
    'wait 2',
  );
  const rejected = (filtersApplied: number): boolean[] =>
    verdicts({ stage: 'filter', filtersApplied }).map((one) => one?.standing === 'rejected');
  expect(rejected(1)).toEqual([false, false, false, false, true]);
  expect(rejected(2)).toEqual([true, true, true, false, true]);
});

test('names the node of the task that was replaced last', async () => {
  const { snapshot, events, decisions } = await play(
    'first-swarm',
    docker('service scale -d web=0'),
    docker('service create -d --name api --constraint node.role==worker nginx'),
    'wait 9',
    ...['node4', 'node5'].flatMap((node) => [
      docker(`node update --availability drain ${node}`),
      'wait 20',
      docker(`node update --availability active ${node}`),
    ]),
    docker('node update --availability drain node4'),
    'wait 20',
  );
  const own = decisions.filter((one) => taskOfDecision(snapshot, one)?.serviceName === 'api');
  const hosts = own.map((one) => placementOf(one, snapshot, 'api').chosen);
  expect(own.length).toBeGreaterThan(2);
  expect(own.map((one) => replacedHost(one, events, snapshot))).toEqual([null, ...hosts.slice(0, -1)]);
});

test('reaches the decisions of every part of a joint story', async () => {
  const { snapshot, decisions } = await play(
    'first-swarm',
    docker('service scale -d web=8'),
    'wait 0.2',
    docker('service create -d --name api nginx'),
    'wait 0.2',
  );
  expect(snapshot.story!.trigger).toBeGreaterThan(firstTriggerOf(snapshot.story!));
  expect(reachableDecisions(snapshot, decisions, decisions.at(-1))).toEqual(decisions.slice(-3));
});

test('shows that a silent node can still be given a task', async () => {
  const { scene } = await play('first-swarm', '!power-off node5', docker('service scale -d web=10'), 'wait 1');
  const { verdict, belief } = scene().nodes[4]!;
  expect([verdict!.standing === 'rejected', belief?.wordings[0]]).toEqual([false, 'Leader sees: Ready']);
});

test('names the failures of an empty node', async () => {
  const kills = Array.from({ length: 5 }, () => ['node4: docker kill $(docker ps -q)', 'wait 7']).flat();
  const { verdicts } = await play('first-swarm', ...kills);
  expect(verdicts()[3]!.titles[0]).toBe('5 recent failures');
});

test('shows the groups of a spread preference', async () => {
  const { verdicts } = await play(
    'first-swarm',
    docker('node update --label-add dc=a node1'),
    docker('service create -d --name api --placement-pref spread=node.labels.dc nginx'),
    'wait 2',
  );
  expect(verdicts().map((one) => one?.reasons[0]?.split(':')[0])).toEqual(['dc=a', ...Array(4).fill('without dc')]);
});

test('shows no decision while a request is followed', async () => {
  const { snapshot, events, decisions, current } = await play('first-swarm');
  const followed = { ref: { flow: 1, sentAt: snapshot.now }, exchanges: [], steps: [], isCut: false };
  expect(current).not.toBeNull();
  expect(currentDecision({ ...snapshot, followed }, events, decisions)).toBeNull();
});
