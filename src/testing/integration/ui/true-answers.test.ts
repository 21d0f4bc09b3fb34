// @module-tag slow
/** With several things wrong at once, the inspector and the Scheduler and Raft views name the true state and the true cause. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { stateVerdict } from '../../../course/goals/state-checks.ts';
import { requestQuestion } from '../../../diagnosis/why/questions/questions.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import { managerSummary } from '../../../ui/views/raft/manager-summary.ts';
import { managersOf } from '../../../ui/views/raft/managers.ts';
import { raftStatus } from '../../../ui/views/raft/status-text.ts';
import { filterText, hasDetails, headingText, placementOf, rankText } from '../../../ui/views/scheduler/placement.ts';
import { slotLanes } from '../../../ui/views/scheduler/slot-lanes.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';

/** Plays moves on three managers and two workers with six tasks of `web`. node1 leads. */
const play = (...moves: string[]) => playOn('first-swarm', ...moves);

async function playOn(scenario: string, ...moves: string[]) {
  const player = await LessonPlayer.begin({ start: scenarioNamed(scenario) });
  for (const move of moves) await player.play(parseMove(move));
  const reader = readInspector(player.world);
  const { snapshot, events } = reader;
  return {
    ...reader,
    log: (kind: string) => events.filter((event) => event.kind === kind).map(reader.sentence),
    decision: (service: string) =>
      events
        .filter(hasDetails)
        .findLast(({ objects }) =>
          objects.includes(`service:${snapshot.services.find(({ name }) => name === service)!.id}`),
        )!,
    raft: (): string => raftStatus(managersOf(snapshot), snapshot, snapshot.now).text,
  };
}

const service = (command: string): string => `node1: docker service ${command}`;
const LEAVES = 'node3: docker swarm leave --force';

describe('a task', () => {
  test('that a restart has given the corrected image runs because of the correction', async () => {
    const { why, snapshot } = await play(
      service('create -d --name api --replicas 7 ngnix'),
      'wait 23',
      service('update -d --image nginx api'),
      'wait 60',
    );
    for (const { id, serviceName, state } of snapshot.tasks)
      if (serviceName === 'api' && state === 'running')
        expect(await why(`task:${id}`, / on node/)).toContain('to nginx');
  });

  test('that shares a pull with another has its own placement', async () => {
    const { why, task } = await play(
      service('create -d --name probe --mode global httpd'),
      service('create -d --name api --constraint node.hostname==node4 httpd'),
      'wait 5',
    );
    const answer = await why(task('api', 'node4'), /on node4/);
    expect(answer).toContain('The scheduler assigned api.1 to node4');
    expect(answer).not.toContain('probe');
  });

  test('that is Pending after its restart delay is explained by the scheduler', async () => {
    const { why, task } = await play(
      service('create -d --name db --constraint node.hostname==node4 nginx'),
      'wait 5',
      '!power-off node4',
      'wait 30',
    );
    expect(await why(task('db', null), /not assigned/)).toMatch(/You powered off node4.*No node is eligible/);
  });

  test('of a global service waits for its own node, whatever the others offer', async () => {
    const { why, task, log } = await play(
      service('create -d --name big --constraint node.hostname==node4 --reserve-cpu 1.5 nginx'),
      'wait 5',
      service('create -d --name agent --mode global --reserve-cpu 1 nginx'),
      'wait 5',
    );
    expect(log('scheduler.unfit').join()).not.toContain('No node is eligible');
    expect(await why(task('agent', 'node4'))).toMatch(/^Why is agent on node4 still Pending\?.*insufficient resources/);
  });

  test('has not stopped while its container runs on a removed node', async () => {
    const { why, task } = await play('!cable-cut node4', 'node1: docker node rm -f node4', 'wait 10');
    expect(await why(task('web', null))).toMatch(
      /^Why should web\.\d shut down\?.*Its node was removed from the swarm\.$/,
    );
  });

  test.each<[string, string, string[]]>([
    [
      'You blocked port 2377/tcp on node1',
      'node1',
      ['!port-close node1 2377/tcp', '!port-close node2 2377/tcp', 'wait 70', '!port-open node2 2377/tcp', 'wait 60'],
    ],
    ['node4 was asked to leave', 'node4', ['node4: docker swarm leave', 'wait 20']],
    [
      'You disconnected node1',
      'node3',
      ['!power-off node5', 'wait 25', '!cable-cut node1', 'wait 7', '!cable-mend node1', 'wait 12'],
    ],
    [
      'You powered off node3',
      'node3',
      ['!power-off node2', '!power-off node3', 'wait 41', '!power-on node2', 'wait 20'],
    ],
  ])('that was given up with its node goes back to "%s"', async (cause, node, moves) => {
    const { why, task } = await play(...moves);
    expect(await why(task('web', node), /shut down/)).toContain(cause);
  });

  test('that pauses an update as an orphan is not said to have exited', async () => {
    const { log } = await play(
      '!cable-cut node4',
      service('update -d --force --update-parallelism 0 web'),
      'wait 2',
      'node1: docker node rm -f node4',
      'wait 10',
    );
    expect(log('service.update-status').at(-1)).toMatch(/is paused\..*ended early/);
  });

  test('is not said to be gone when no manager can list it', async () => {
    const { task } = await play();
    const { status } = await play('!power-off node1', '!power-off node2', '!power-off node3');
    expect(status(task('web', 'node4'))).toBe('No manager is running.');
  });

  test('in slot 0 of a job names its node once', async () => {
    const { log } = await play(service('create -d --name job --mode replicated-job alpine true'), 'wait 5');
    expect(log('task.state').at(-1)).toMatch(/^job is Complete on node\d\./);
  });
});

describe('a node', () => {
  test('stays Down for the fault that is still in force', async () => {
    const { why } = await play('!power-off node4', 'wait 20', '!cable-cut node4', '!power-on node4', 'wait 20');
    expect(await why('machine:node4', /Down/)).toContain('You disconnected node4');
  });

  test('promises no rescheduling when it is drained, and no tasks while it is Down', async () => {
    const availability = (to: string) => `node1: docker node update --availability ${to} node4`;
    const { log } = await play(availability('drain'), '!power-off node4', 'wait 20', availability('active'), 'wait 1');
    expect(log('node.availability').join()).not.toMatch(/are rescheduled|can assign tasks to it again/);
  });

  test('is not told that its restore failed when the quorum is lost later', async () => {
    const restore =
      'systemctl stop docker; cd /var/lib/docker; tar czf /tmp/b.tgz swarm; rm -rf swarm; tar xzf /tmp/b.tgz; systemctl start docker';
    const { asks } = await play(`node3: ${restore}`, 'wait 20', '!power-off node1', '!power-off node2', 'wait 25');
    expect(asks('machine:node3').filter((question) => question.includes('restore'))).toEqual([
      'What did the restore on node3 bring back?',
    ]);
  });

  test('that is Down is not said to be marked Unknown by a new leader', async () => {
    const { log } = await play('!power-off node5', 'wait 20', '!power-off node1', 'wait 25');
    const unknown = log('node.state').filter((text) => text.includes('is Unknown'));
    expect(unknown).toHaveLength(4);
    expect(unknown[0]).toContain('every node that is not Down');
  });

  test('is found silent by a named leader, which may itself be cut off', async () => {
    const { log } = await play('!cable-cut node1', 'wait 15');
    expect(log('node.silent')[0]).toContain('node1');
  });

  test('that leads a swarm of its own is not asked about as the leader', async () => {
    const { asks } = await play(LEAVES, 'node3: docker swarm init', 'wait 10');
    expect(asks('machine:node3').join()).not.toContain('leader');
  });
});

test('the rollback of a forced update does not claim to replace every task', async () => {
  const { log } = await play(service('update -d --force web'), 'wait 3', service('rollback -d web'));
  expect(log('service.rolled-back')).toEqual(['The service web returned to its previous spec.']);
});

describe('the Raft view', () => {
  test('counts a host that has joined again once', async () => {
    const { raft } = await play(LEAVES, 'node3: docker swarm join --token {{manager-token}} node1:2377', 'wait 10');
    expect(raft()).toBe('3 of 4 in contact, quorum is 3');
  });

  test('does not follow the campaign of a manager that was removed', async () => {
    const { raft } = await play(
      '!power-off node3',
      'wait 25',
      'node1: docker node demote node3',
      'wait 5',
      'node1: docker node rm node3',
      '!power-on node3',
      'wait 40',
      '!power-off node1',
      'wait 2',
    );
    expect(raft()).toBe('No leader: 1 of 2 running, quorum is 2');
  });

  test('does not call a manager that has left stopped', async () => {
    const { snapshot } = await play(LEAVES);
    expect(managersOf(snapshot).map(({ name }) => managerSummary(name, snapshot)?.role)).toEqual([
      'Leader',
      'Follower',
      'Left the swarm',
    ]);
  });
});

describe('the scheduler', () => {
  test('does not require a preference', async () => {
    const { decision, snapshot } = await play(
      'node1: docker node update --label-add dc=a node1',
      service('create -d --name api --placement-pref spread=node.labels.dc nginx'),
      'wait 2',
    );
    expect(placementOf(decision('api'), snapshot, 'api').requirements).toEqual([]);
    expect(rankText(placementOf(decision('api'), null, 'api'))).toContain('preference');
  });

  test('names the failures of the empty node that it passes over', async () => {
    const kill = ['node4: docker kill $(docker ps -q)', 'wait 7'];
    const { decision } = await play(...kill, ...kill, ...kill, ...kill, ...kill);
    expect(rankText(placementOf(decision('web'), null, 'web'))).toContain('recent failures');
  });

  test('does not count the nodes that the same batch has filled as eligible', async () => {
    const { decision, snapshot, sentence } = await play(
      service('create -d --name api --replicas 5 --replicas-max-per-node 1 nginx'),
      'wait 2',
    );
    expect(sentence(decision('api'))).toContain('1 node was eligible');
    expect(filterText(placementOf(decision('api'), snapshot, 'api'))).toBe('Eligible nodes: 1 of 5');
  });

  test('speaks of an earlier wait in the past', async () => {
    const { decision, snapshot } = await play(
      service('create -d --name api --constraint node.role==none nginx'),
      'wait 2',
    );
    const placement = placementOf(decision('api'), snapshot, 'api');
    expect([true, false].map((isPending) => headingText(placement, isPending))).toEqual([
      'Why api.1 has no node',
      'Why api.1 had to wait',
    ]);
  });

  test.each([
    ['by hand', [service('update -d --image ngnix web'), 'wait 10', service('rollback -d web')]],
    ['automatically', [service('update -d --update-failure-action rollback --image ngnix web')]],
  ])('draws the tasks that run after a rollback %s as the current version', async (_, moves) => {
    const { snapshot, events } = await play(...moves, 'wait 30');
    const bars = slotLanes(snapshot, snapshot.services[0]!, events, 0).lanes.flatMap((lane) => lane.bars);
    expect(bars.filter(({ end }) => !end).map(({ isNew }) => isNew)).toEqual(Array(6).fill(true));
    expect(bars.find(({ end }) => end?.state === 'rejected')!.isNew).toBe(false);
  });
});

describe('a chain of causes', () => {
  test('does not pass to another task that waited for the same image', async () => {
    const { why, snapshot } = await play(service('create -d --name typo --replicas 8 ngnix'), 'wait 3');
    const rejected = snapshot.tasks.filter(({ state }) => state === 'rejected');
    expect(rejected.length).toBeGreaterThan(5);
    for (const task of rejected)
      expect(new Set((await why(`task:${task.id}`, /fail/)).match(/typo\.\d/g))).toEqual(
        new Set([`typo.${task.slot}`]),
      );
  });

  test('leads from a node that is Ready again to its own start', async () => {
    const { why } = await play('!power-off node2', '!power-off node3', 'wait 41', '!power-on node2', 'wait 48');
    const answer = await why('machine:node2', /most recently/);
    expect(answer).toContain('You powered on node2');
    expect(answer).not.toMatch(/powered off node3|lost its session/);
  });

  test('names a node’s own demotion, when one command demotes two', async () => {
    const { why } = await play('node1: docker node demote node2 node3', 'wait 10');
    expect(await why('machine:node2')).toContain('demotion of node2');
    expect(await why('machine:node2')).not.toContain('demotion of node3');
  });

  test('begins with the creation of a task that has never had a node', async () => {
    const { why, snapshot } = await play(
      service('create -d --name api --replicas 3 --constraint node.role==worker --replicas-max-per-node 1 nginx'),
      'wait 10',
      '!power-off node4',
      'wait 30',
    );
    const first = snapshot.tasks
      .filter(({ state }) => state === 'pending')
      .sort((a, b) => a.createdAt - b.createdAt)[0];
    expect(await why(`task:${first.id}`, /not assigned/)).toMatch(/^[^.]*\.\d[^.]*\? A new service was requested/);
  });

  test.each<[string, string[], string, RegExp, RegExp, RegExp]>([
    [
      'a node that is Ready again to the repair',
      ['!cable-cut node4', 'wait 20', '!cable-mend node4', 'wait 30', service('scale -d web=12'), 'wait 5'],
      'machine:node4',
      /most recently/,
      /You reconnected node4.*node4 is Ready/,
      /disconnected/,
    ],
    [
      'a node that is Ready after an election to the new leader',
      ['!power-off node1', 'wait 40'],
      'machine:node4',
      /most recently/,
      /is the leader.*node4 is Unknown.*node4 is Ready/,
      /session/,
    ],
    [
      'a silent node to no fault that it had already got over',
      ['!power-off node1', 'wait 45', '!power-on node1', 'wait 5', 'node5: docker swarm leave', 'wait 20'],
      'machine:node5',
      /Down/,
      /node5 left the swarm/,
      /powered off/,
    ],
    [
      'a failed manager to its disk, not to the write that it tried',
      ['!disk-full node2', service('create -d --name api nginx'), 'wait 5'],
      'machine:node2',
      /manager on node2 stopped/,
      /You filled the disk of node2/,
      /api/,
    ],
    [
      'a lost message to the fault, not to its content',
      ['!cable-cut node2', service('create -d --name api nginx'), 'wait 0.5'],
      'machine:node2',
      /behind/,
      /You disconnected node2/,
      /api/,
    ],
    [
      'a leader that steps down to no start of its own',
      [
        'node1: docker swarm init --force-new-cluster',
        'wait 5',
        'node1: docker node promote node4',
        'wait 15',
        '!power-off node4',
        'wait 25',
      ],
      'swarm:swarm',
      /no leader/,
      /You powered off node4/,
      /forced/,
    ],
    [
      'a restart to its command, not to the last container that stopped',
      [
        'node1: docker swarm update --autolock=true',
        '!partition node5',
        'wait 30',
        '!links-mend node5',
        'wait 20',
        '!daemon-restart node1',
        'wait 15',
      ],
      'machine:node1',
      /locked/,
      /You restarted the Docker daemon on node1/,
      /container|gossip/,
    ],
    [
      'a node that is Down to its power cut, not to a later fault of its clock or of one link',
      [
        '!power-off node4',
        'wait 2',
        '!clock-rate node4 0.2',
        '!link-quality node4 node1 loss=0.3',
        'wait 16',
        '!link-cut node5 node4',
      ],
      'machine:node4',
      /Down/,
      /You powered off node4/,
      /clock|link/,
    ],
    [
      'a wiped host that is Down to no fault a minute later',
      ['!disk-lost node4 everything', 'wait 62', '!link-cut node5 node4'],
      'machine:node4',
      /Down/,
      /You wiped/,
      /link/,
    ],
    [
      'a candidate to its own disconnection, not to the disk of the leader',
      ['!cable-cut node3', '!disk-slow node1 200', 'wait 22'],
      'machine:node3',
      /candidate/,
      /You disconnected node3/,
      /disk/,
    ],
    [
      'a candidate to no clock that is only a little fast',
      ['!clock-rate node1 2', '!partition node2 node3', 'wait 35'],
      'machine:node1',
      /candidate/,
      /is a candidate/,
      /clock/,
    ],
    [
      'a new leader to the full disk of the old one',
      ['!disk-full node1', 'node2: timeout 1 docker service scale -d web=7; true', 'wait 25'],
      'swarm:swarm',
      /the leader/,
      /You filled the disk of node1.*is the leader/,
      /web/,
    ],
  ])('leads from %s', async (_, moves, ref, question, cause, other) => {
    const answer = await (await play(...moves)).why(ref as ObjectRef, question);
    expect(answer).toMatch(cause);
    expect(answer).not.toMatch(other);
  });

  test('does not blame the loss of the leader for a mistyped image', async () => {
    const { chainOf, events } = await play(
      service('update -d --image ngnix web'),
      'wait 15',
      service('scale -d web=10'),
      'wait 0.8',
      '!power-off node1',
      'wait 45',
    );
    const rejections = events.filter(({ kind, data }) => kind === 'task.state' && data.state === 'rejected');
    expect(rejections.length).toBeGreaterThan(10);
    for (const event of rejections) expect(await chainOf(event)).not.toContain('session');
  });

  test('blames the power cut, not the start, for a task that is found Failed', async () => {
    const { why, snapshot } = await play('!power-off node4', 'wait 1', '!power-on node4', 'wait 12');
    const failed = snapshot.tasks.find(({ state }) => state === 'failed')!;
    expect(await why(`task:${failed.id}`, /fail/)).toContain('You powered off node4');
  });

  test('blames the order, not the reconnection, for a container that is stopped late', async () => {
    const { chainOf, events } = await play('!cable-cut node4', 'wait 25', '!cable-mend node4', 'wait 40');
    const exit = events.findLast(({ kind, machine }) => kind === 'container.exited' && machine === 'node4')!;
    expect(await chainOf(exit)).toMatch(/marked node4 as Down.*is now Shutdown.*exited on node4/);
  });

  test('stays in its slot when several delays end, or several records are deleted, at once', async () => {
    const { chainOf, events } = await play(
      service('create -d --name loop --replicas 4 alpine'),
      'node1: docker swarm update --task-history-limit 2',
      'wait 12',
      '!power-off node1',
      'wait 35',
    );
    const ends = events.filter(({ kind }) => kind === 'task.removed' || kind === 'task.desired').slice(-40);
    expect(ends).toHaveLength(40);
    for (const end of ends) expect(new Set((await chainOf(end)).match(/\b(loop|web)\.\d/g)).size).toBe(1);
  });

  test('leads from a rejection to the new constraint, not to the change that woke the enforcer', async () => {
    const { chainOf, events } = await play(
      service('update -d --constraint-add node.labels.x==1 web'),
      'wait 2',
      '!power-off node1',
      'wait 35',
    );
    const answer = await chainOf(events.findLast(({ kind }) => kind === 'task.rejected')!);
    expect(answer).toContain('The service web has a new spec');
    expect(answer).not.toContain('powered off');
  });

  test('does not lead to the first join of a node that a cut-off leader had marked Down', async () => {
    const { chainOf, events } = await playOn('2+1', '!cable-cut node1', 'wait 15', '!cable-mend node1', 'wait 30');
    const ready = events.findLast(({ kind, data }) => kind === 'node.state' && data.hostname === 'node3')!;
    expect(ready.data).toMatchObject({ from: 'down', state: 'ready' });
    expect(await chainOf(ready)).not.toContain('join');
  });

  test.each<[string, string[], RegExp]>([
    ['a crash loop', [service('create -d --name api --replicas 3 alpine'), 'wait 3'], /is Complete/],
    ['a mistyped image', [service('create -d --name api --replicas 3 ngnix'), 'wait 3'], /is Rejected/],
  ])('does not blame an election for %s', async (_, moves, end) => {
    const { chainOf, events, sentence } = await play(...moves, '!daemon-restart node1', 'wait 35');
    const ends = events.filter((event) => event.kind === 'task.state' && end.test(sentence(event))).slice(-3);
    expect(ends).toHaveLength(3);
    for (const event of ends) expect(await chainOf(event)).toMatch(/^A new service was requested/);
  });

  test('does not blame an election for an update that the new leader continues', async () => {
    const { chainOf, events } = await play(
      service('update -d --force web'),
      'wait 5',
      'node2: docker node demote node1',
      'wait 30',
    );
    const order = events.findLast(({ kind, data }) => kind === 'task.created' && data.reasonCode?.code === 'update')!;
    expect(await chainOf(order)).toMatch(/^The swarm was asked to update the service web/);
  });

  test.each<[string, string[], string]>([
    ['the spec', [service('update -d --image ngnix web'), 'wait 6', '!power-off node4'], 'nginx:1.26 to ngnix'],
    ['the full disk', ['!power-off node4', '!disk-full node5', service('scale -d web=10')], 'You filled the disk'],
  ])('names %s for which the replacement of a lost task is rejected', async (_, moves, cause) => {
    const { why, snapshot } = await play(...moves, 'wait 25');
    const rejected = snapshot.tasks.filter(({ state }) => state === 'rejected');
    expect(rejected.length).toBeGreaterThan(0);
    for (const { id } of rejected) expect(await why(`task:${id}`, /fail/)).toContain(cause);
  });

  test('does not blame a restart after which the node was heard again', async () => {
    const { chainOf, events } = await play('!daemon-restart node5', 'wait 15', '!partition node1 node4', 'wait 15');
    const silence = events.findLast(({ kind, data }) => kind === 'node.silent' && data.hostname === 'node5')!;
    expect(await chainOf(silence)).toMatch(/^You partitioned/);
  });

  test('does not lead from an order to shut down to the start of a container', async () => {
    const { chainOf, events } = await playOn(
      '2+1',
      service('create -d --name web --replicas 3 -p 80:80 nginx:1.26'),
      'wait 12',
      service('scale -d web=10'),
      'wait 0.4',
      '!power-off node3',
      'wait 47',
      '!power-on node3',
      'wait 5',
    );
    const start = events.findLast(({ kind, machine }) => kind === 'container.started' && machine === 'node3')!;
    expect(start.at).toBeGreaterThan(47e6);
    expect(await chainOf(start)).not.toContain('Shutdown');
  });

  test('leads from a paused update to the task that failed', async () => {
    const { why, snapshot } = await play(
      service('update -d --force web'),
      'wait 19',
      'node5: docker stop $(docker ps -q | head -1)',
      'wait 10',
    );
    expect(await why(`service:${snapshot.services[0]!.id}`, /paused/)).toMatch(/asked to stop a container.*is paused/);
  });

  test('leads from the task of a job that was given up to its own node', async () => {
    const { why, task } = await play(
      '!power-off node5',
      'wait 2',
      service('create -d --name job --mode global-job alpine sleep 15'),
      'wait 40',
    );
    const answer = await why(task('job', 'node5'), /shut down/);
    expect(answer).toContain('You powered off node5');
    expect(answer).not.toContain('Complete');
  });
});

describe('a repair is not the whole cause', () => {
  test('of a node without tasks', async () => {
    const { why, codes } = await play('!cable-cut node5', 'wait 25', '!cable-mend node5', 'wait 30');
    expect(codes('machine:node5')).toEqual(['node-idle']);
    expect(await why('machine:node5', /no task/)).toMatch(/You disconnected node5.*You reconnected/);
  });

  test('of requests that fail at a node that has not rejoined', async () => {
    const impatient = 'node2: for i in $(seq 6); do curl -s -m 1 localhost & done; wait';
    const { why, snapshot } = await play('!power-off node1', 'wait 2', '!power-on node1', 'wait 1', impatient);
    expect(await why(`service:${snapshot.services[0].id}`, /requests fail/)).toContain('You powered off node1');
  });
});

test('a service’s Pending tasks are not all blamed on the node that one of them has lost', async () => {
  const { why, snapshot } = await play(
    service('create -d --name api -p mode=host,published=81,target=80 --replicas 7 nginx'),
    'wait 15',
    '!power-off node5',
    'wait 30',
  );
  const { id } = snapshot.services.find(({ name }) => name === 'api');
  expect(await why(`service:${id}`, /still Pending/)).toMatch(/The service api was created.*You powered off node5/);
});

test('a candidate with an old log holds up the election of the other manager', async () => {
  const { why } = await play('!power-off node2', '!cable-cut node3', 'wait 40', '!cable-mend node3', 'wait 80');
  expect(await why('swarm:quorum', /no leader/)).toContain(
    'Each attempt of node3 restarts the election timer of node1',
  );
});

test('a goal does not call a manager the leader that has lost its majority', async () => {
  const { snapshot } = await play('!power-off node2', '!power-off node3', 'wait 2');
  expect(stateVerdict({ leader: 'nobody' }, snapshot).saw).toBe(
    'node1 still acts as leader, but cannot commit anything.',
  );
});

describe('an answer names the moves without which it would be different', () => {
  test.each([
    {
      moves: ['!power-off node4', '!power-off node5', 'wait 3'],
      question: /lack tasks/,
      says: /You powered off node4.*You powered off node5/,
    },
    {
      moves: ['!power-off node3', 'wait 15', service('scale -d web=0'), 'wait 30', '!power-on node3', 'wait 3'],
      question: /refuse requests/,
      says: /replicas 6 to 0/,
      never: /powered/,
    },
    {
      moves: [
        service('scale -d web=1'),
        'wait 30',
        '!cable-cut node1',
        'wait 45',
        '!cable-mend node1',
        'wait 1',
        'node1: docker node update --availability drain node2',
        'wait 2',
      ],
      question: /requests fail/,
      says: /You disconnected node1/,
    },
  ])('$question after $moves.0', async ({ moves, question, says, never }) => {
    const { why, snapshot } = await play(...moves);
    const answer = await why(`service:${snapshot.services[0].id}`, question);
    expect(answer).toMatch(says);
    if (never) expect(answer).not.toMatch(never);
  });

  test('a crash loop follows from the image, although a lost node has moved its task', async () => {
    const moves = [
      '!cable-cut node4',
      'wait 8',
      service('update -d --image alpine result'),
      'wait 30',
      '!cable-cut node3',
      'wait 45',
    ];
    const { why, snapshot } = await playOn('voting-app', ...moves);
    const { id } = snapshot.services.find(({ name }) => name === 'result');
    const answer = await why(`service:${id}`, /requests fail/);
    expect(answer).toContain('to alpine');
    expect(answer).not.toContain('disconnected');
  });

  test('a program that has run for a while does not fail because of the drain that placed it', async () => {
    const moves = [
      'node1: docker node update --availability drain node2',
      'wait 60',
      service('scale -d db=0'),
      'wait 4',
    ];
    const { why, snapshot } = await playOn('voting-app', ...moves);
    const { id } = snapshot.tasks.find(({ serviceName, state }) => serviceName === 'worker' && state === 'failed');
    expect(await why(`task:${id}`, /fail/)).not.toContain('Drain');
  });

  test('a node is Down because of its own partition', async () => {
    const { why } = await play('!partition node4', 'wait 30', '!partition node2', 'wait 30');
    expect(await why('machine:node2', /Down/)).toMatch(/^Why is node2 Down\? You partitioned node2/);
  });

  test('a leader is unseated by a returning manager, and not by the write that reached it', async () => {
    const { why } = await play(
      '!partition node2',
      'wait 15',
      '!links-mend node2',
      'wait 3',
      '!cable-cut node5',
      'wait 8',
      'node1: docker node update --availability drain node3',
      'wait 4',
    );
    const answer = await why('swarm:quorum', /no leader/);
    expect(answer).toContain('You partitioned node2');
    expect(answer).not.toContain('Drain');
  });
});

test.each([
  [80, /replicas 6 to 0/],
  [9999, /The request failed/],
])('a request to the closed port %i is not blamed on another service', async (port, says) => {
  const { snapshot, events, chainOf } = await play(
    service('scale -d web=0'),
    'wait 10',
    service('create -d --name other nginx'),
    'wait 5',
    `node2: curl -m 2 node3:${port} || true`,
  );
  const flow = snapshot.network.flows.findLast(({ target }) => target.port === port);
  const { event, also } = requestQuestion(flow, { snapshot, events });
  const told = await chainOf(event, ...also);
  expect(told).toMatch(says);
  expect(told).not.toContain('service other');
});

test('a node has its ingress address from its joining, and not from a later task', async () => {
  const { why } = await playOn('voting-app');
  expect(await why('machine:node5', /the address/)).not.toMatch(/vote\.\d/);
});

describe.each(['daemon-restart', 'daemon-stop', 'power-off'])(
  'a later %s does not hide the fault that began a silence',
  (later) => {
    test.each(['partition', 'cable-cut'])('of a worker after a %s', async (first) => {
      const { why, snapshot } = await play(`!${first} node4`, 'wait 9', `!${later} node4`, 'wait 25');
      const { id } = snapshot.tasks.findLast(({ slot, desiredState }) => slot === 5 && desiredState === 'running');
      expect(await why(`task:${id}`, / on node/)).toMatch(/\? You (partitioned|disconnected) node4/);
    });

    test('of the leader', async () => {
      const { why } = await play('!partition node1', 'wait 5', `!${later} node1`, 'wait 25');
      expect(await why('swarm:quorum', /the leader/)).toContain('You partitioned node1');
    });
  },
);

test('a placement follows from the activation of its own node, when two are activated at once', async () => {
  const { why, task } = await play(
    service('create -d --name db --constraint node.hostname==node4 nginx'),
    ...[4, 5].map((node) => `node1: docker node update --availability drain node${node}`),
    'wait 20',
    'node1: for n in node4 node5; do docker node update --availability active $n; done',
    'wait 10',
  );
  const answer = await why(task('db', 'node4'), /on node4/);
  expect(answer).toContain('The availability of node4 is now Active');
  expect(answer).not.toContain('node5');
});

test('gossip marks a node as failed because of its fault', async () => {
  const { chainOf, events } = await play('!power-off node4', 'wait 10');
  const chain = await chainOf(events.findLast(({ kind }) => kind === 'gossip.member.failed'));
  expect(chain).toMatch(/^You powered off node4/);
});
