// @module-tag slow
/** With several things wrong at once, the inspector and the views stay true, and agree with the findings. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import { MapModelBuilder } from '../../../ui/views/overview/map/map-model.ts';
import { dropText } from '../../../ui/views/shared/request/route-text.ts';
import { partitionsOf } from '../../../ui/views/shared/tools/partitions.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';
import { networkOf } from '../../fixtures/ui/network.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

/** Plays moves on three managers and two workers with six tasks of `web`. node1 leads. */
async function play(...moves: string[]) {
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  for (const move of moves) await player.play(parseMove(move));
  const reader = readInspector(player.world);
  const { snapshot } = reader;
  return {
    ...reader,
    card(name: string): string[] {
      const { role, notes } = modelOf(snapshot).nodes.find((node) => node.name === name)!;
      return [role, ...notes.map(({ text, countdown }) => countdown ?? text)];
    },
    onMap: (name: string) => new MapModelBuilder().describe(snapshot).nodes.find((node) => node.name === name)!,
    network: () => networkOf(snapshot).nodes.map((node) => ({ ...node, problems: node.notes.map(({ text }) => text) })),
  };
}

const cutOff = ['node1', 'node2', 'node3'].map((manager) => `!link-cut node4 ${manager}`);
const loseQuorum = ['!power-off node2', '!power-off node3'];

describe('a node that is cut off, and then has other faults', async () => {
  const page = await play(...cutOff, '!disk-full node4', '!port-close node4 9000/tcp', 'wait 60');

  test('is off the mesh in the Network view, with an old container', () => {
    const [node1, node4, node5] = ['node1', 'node4', 'node5'].map((name) =>
      page.network().find((node) => node.name === name),
    );
    expect(node4).toMatchObject({ isConnected: false, power: true, tiles: [{ name: 'web.5', look: 'stranded' }] });
    expect(node4!.problems).toEqual(expect.arrayContaining(['Cut off', 'Blocked: 9000/tcp']));
    expect(node5).toMatchObject({
      isConnected: true,
      tiles: [{ look: 'running' }, { name: 'web.5', look: 'running' }],
    });
    expect([node1!.blockedPorts, node4!.blockedPorts]).toEqual([[], [9000]]);
  });

  test('is Down because of the cut, which also ended its task', async () => {
    for (const ref of ['machine:node4', page.task('web', 'node4')] as const) {
      const told = await page.why(ref);
      expect(told).toMatch(/^Why (is node4 Down|should web\.5 shut down)\?.*You cut the link/);
      expect(told).not.toMatch(/disk|9000/);
    }
    expect(page.status(page.task('web', 'node4'))).toBe(
      'Its container still runs on node4, which the managers have marked Down.',
    );
  });
});

test('the Network view names single cuts, frozen daemons and blocked ports', async () => {
  const page = await play('!link-cut node1 node4', '!daemon-pause node5', '!port-close node2 80/tcp', 'wait 30');
  expect(page.network()).toMatchObject([
    { problems: ['No link to node4'], isConnected: true },
    { problems: ['Blocked: 80/tcp'], blockedPorts: [80] },
    { problems: [], blockedPorts: [] },
    { isConnected: true },
    { problems: ['Marked Down', 'Daemon frozen'], isConnected: true },
  ]);
});

test('Why on a node begins with its findings', async () => {
  const page = await play(
    '!port-close node4 4789/udp',
    '!clock-jump node4 90',
    '!port-close node5 2377/tcp',
    'node2: sudo iptables -A INPUT -p udp --dport 7946 -j DROP',
    '!link-quality node3 node5 loss=0.2',
    'wait 3',
  );
  expect(await page.why('machine:node4')).toMatch(/^Why does the firewall of node4 drop 4789\/udp\? You blocked/);
  expect(await page.why('machine:node4', /clock/)).toMatch(/^Why is the clock of node4 wrong\? You /);
  expect(page.asks('machine:node2')[0]).toBe('Why does the firewall of node2 drop 7946/udp?');
  expect(page.asks('machine:node5')).toContain('Why does the firewall of node5 drop 2377/tcp?');
  expect(page.codes('machine:node3')).toEqual(['link-degraded']);
  expect(page.status('machine:node4')).toBe('Worker · Clock 1 min 30 s ahead · Blocked: 4789/udp');
});

describe.each(['!partition node1', '!port-close node1 2377/tcp', '!daemon-pause node1', '!cable-cut node1'])(
  'after %s',
  (fault) => {
    test('the quorum remains, and the leader marks nobody Down', async () => {
      const { snapshot, ...page } = await play(fault, 'wait 6');
      expect(page.codes('swarm:quorum')).toContain('no-leader');
      expect(modelOf(snapshot).raft).toMatchObject({ hasQuorum: true, links: [{ broken: true }, { broken: true }] });
      expect(modelOf(snapshot).raft!.titles[0]).toBe('Raft: no working leader, 2 of 3 managers');
      expect(page.status('swarm:quorum')).toMatch(/^No working leader/);
      expect(await page.why('swarm:quorum')).toMatch(/^Why is there no working leader\?.*You .*node1/);
      expect(page.card('node1')).toContain('Cannot commit');
      expect(page.card('node4')).not.toContain('down');
      expect(
        page
          .onMap('node4')
          .notes.map(({ text }) => text)
          .join(),
      ).not.toContain('Down');
    });
  },
);

test('a frozen leader is not the leader once another has been elected', async () => {
  const page = await play('!daemon-pause node1', 'wait 30');
  expect(page.card('node1')).toEqual(expect.arrayContaining(['Old leader', 'Daemon frozen']));
  expect(page.onMap('node1').tone).not.toBe('leader');
  expect(page.status('machine:node1')).toContain('Old leader');
  expect(page.status('swarm:quorum')).toMatch(/^node[23] is the leader\.$/);
  expect(page.asks('machine:node1').join()).not.toContain('the leader');
  expect(modelOf(page.snapshot).raft!.titles[0]).toMatch(/^Raft: 2 of 3 managers/);
});

test('a lost quorum is traced to each missing manager, and to no other fault', async () => {
  const page = await play(
    'node2: docker swarm leave --force',
    '!power-off node3',
    '!port-close node1 9000/tcp',
    'wait 40',
  );
  const told = await page.why('swarm:quorum');
  expect(told).toMatch(/node2 was asked to leave.*You powered off node3/);
  expect(told).not.toContain('9000');
  expect(page.codes('machine:node1')).toEqual(['quorum-lost']);
  expect(page.asks('machine:node2').join()).not.toContain('address');
  expect(await page.why(page.task('web', 'node3'))).toMatch(/replaced yet\? Only a leader with a quorum/);
});

test('the nodes are still in the swarm while no manager runs', async () => {
  const page = await play('!power-off node1', ...loseQuorum, '!partition node5', 'wait 5');
  expect(page.status('machine:node4')).toBe('Worker');
  expect(page.status('machine:node1')).toBe('Powered off · Manager');
  expect(page.status('swarm:quorum')).toBe('No manager is running.');
  expect(page.network()[3]!.problems).not.toContain('Not in the swarm');
  expect(partitionsOf(page.snapshot)[0]!.verdict).toMatch(/^no working manager/);
});

test('a manager behind a firewall gives its side of a partition no quorum', async () => {
  const { snapshot } = await play('!port-close node2 2377/tcp', '!partition node3', 'wait 1');
  expect(partitionsOf(snapshot).map(({ hasQuorum }) => hasQuorum)).toEqual([false, false]);
});

test('only a task that Swarm will replace is said to wait for that', async () => {
  const page = await play(
    'node1: docker service create -d --name each --mode global nginx',
    'node1: docker service create -d --name once --restart-condition none --constraint node.hostname==node4 nginx',
    'wait 15',
    '!daemon-stop node4',
    'wait 3',
  );
  expect(await page.why(page.task('web', 'node4'))).toMatch(/^Why has web\.5 not been replaced yet\?.*You stopped/);
  for (const service of ['each', 'once'])
    expect(await page.why(page.task(service, 'node4'))).toMatch(
      /^Why is \S+( on \S+)? still listed as Running\?.*You stopped/,
    );
});

test('a task is explained by what ended it first', async () => {
  const page = await play(
    'node1: docker service create -d --name once --restart-condition none --constraint node.hostname==node5 alpine false',
    '!power-off node4',
    'wait 30',
    '!power-on node4',
    'wait 20',
  );
  expect(await page.why(page.task('web', 'node4'))).toMatch(/^Why was web\.5 shut down\? You powered off node4/);
  expect(await page.why(page.task('once', 'node5'))).toMatch(/^Why did once\.1 fail\?.*will not be restarted/);
});

test('without a quorum, a killed container does not explain where its task is', async () => {
  const page = await play(...loseQuorum, 'wait 20', 'node4: docker kill $(docker ps -q)', 'wait 3');
  const task = page.task('web', 'node4');
  expect(await page.why(task)).toMatch(/^Why has web\.5 not been replaced yet\? Only a leader.*asked to kill/);
  expect(await page.why(task, /on node4/)).not.toContain('kill');
});

test('failing requests are traced to each of their causes', async () => {
  const page = await play('!port-close node4 4789/udp', '!port-close node5 80/tcp', 'wait 30');
  expect(await page.why(`service:${page.snapshot.services[0]!.id}`)).toMatch(
    /^Why do requests fail\?.*4789\/udp on node4.*80\/tcp on node5/,
  );
});

test('a host that is off or has left shows nothing of its earlier state', async () => {
  const page = await play(
    'node1: docker service create -d --name each --mode global --health-cmd true --health-interval 1s nginx',
    'wait 15',
    '!power-off node4',
    'node5: docker swarm leave',
    '!link-cut node4 node5',
    'wait 30',
  );
  expect.soft(page.details(page.task('each', 'node4'))).not.toMatch(/Health|Container state/);
  expect.soft(page.network()[4]).toMatchObject({ isConnected: false });
  for (const node of ['node4', 'node5'])
    expect.soft(await page.why(`machine:${node}`, /Down/)).not.toContain('You cut');
});

test('a lost quorum keeps its beginning while the managers take turns', async () => {
  const moves = [
    '!power-off node2',
    '!power-off node3',
    'wait 40',
    '!power-off node1',
    'wait 3',
    '!power-on node2',
    'wait 8',
  ];
  const { verdict, player } = await CaptionReader.of(scenarioNamed('first-swarm')!, ...moves);
  const loss = verdict.findings.find(({ code }) => code === 'quorum-lost')!;
  expect(Math.round((player.world.now - loss.since) / 1e6)).toBe(51);
});

test('the inspector counts the running tasks of a job', async () => {
  const job = 'node1: docker service create -d --name j --mode replicated-job --replicas 3 alpine sleep 60';
  const { snapshot, status } = await play(job, 'wait 4');
  const { id } = snapshot.services.find(({ name }) => name === 'j')!;
  expect(status(`service:${id}`)).toBe('0 of 3 completed, 3 running');
});

test('a host that has left is said to be outside the routing mesh', async () => {
  const { snapshot } = await play('node4: docker swarm leave');
  const hop = { reason: 'port not published', machine: 'node4', ruleCode: {}, before: { dst: '192.168.99.104:80' } };
  expect(dropText(snapshot, { flow: { target: { host: 'node4', port: 80, protocol: 'tcp' } } }, hop)).toBe(
    'node4 is not in the swarm of web, so the routing mesh does not publish port 80 there.',
  );
});

test('requests to a removed service have not failed for as long as their caller’s crash loop has lasted', async () => {
  const player = await LessonPlayer.begin({ start: scenarioNamed('voting-app') });
  const moves = ['service scale -d db=0', 90, 'service scale -d db=1', 'service rm redis', 45];
  for (const move of moves)
    await player.play(parseMove(typeof move === 'number' ? `wait ${move}` : `node1: docker ${move}`));
  const { findings, now } = readInspector(player.world).snapshot;
  const { since } = findings.find(({ code, figures }) => code === 'requests-failing' && figures.target === 'redis');
  expect((now - since) / 1e6).toBeLessThan(46);
});

test('an update that was rolled back long ago is not the beginning of a later shortage', async () => {
  const player = await LessonPlayer.begin({ start: scenarioNamed('blog') });
  const moves = [
    'node1: docker service update -d --image nope:1 blogstack_app',
    'wait 120',
    '!cable-cut node2',
    'wait 26',
  ];
  for (const move of moves) await player.play(parseMove(move));
  const { snapshot, why } = readInspector(player.world);
  const { since, subject } = snapshot.findings.find(
    ({ code, subject }) => code === 'tasks-missing' && subject.name === 'blogstack_app',
  );
  expect((snapshot.now - since) / 1e6).toBeLessThan(27);
  expect(await why(`service:${subject.id}`, /lack tasks/)).toContain('You disconnected node2');
});

test('without a leader, a task counts as started only once its health check has passed', async () => {
  const create =
    'node1: docker service create -d --name api --constraint node.hostname==node4 --health-cmd true nginx:1.26';
  const runningAfter = async (wait) => {
    const { snapshot } = await play(create, 'wait 5', ...loseQuorum, wait);
    return countsOf(
      snapshot,
      snapshot.services.find(({ name }) => name === 'api'),
    ).running;
  };
  expect([await runningAfter('wait 5'), await runningAfter('wait 35')]).toEqual([0, 1]);
});
