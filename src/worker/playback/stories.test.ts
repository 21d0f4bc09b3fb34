// @module-tag slow
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Cluster } from '../../engine/cluster.ts';
import { currentOf } from '../../protocol/story.ts';
import { cluster, Viewer } from '../../testing/fixtures/worker/viewer.ts';

const leaderPhases = [
  'failed',
  'timers',
  'election',
  'majority',
  'unknown-nodes',
  'heartbeats',
  'down',
  'rescheduling',
  'recap',
];

describe('the leader is killed', () => {
  test('the story reaches its recap in about 30 s, with readable captions and slow votes', async () => {
    const viewer = await Viewer.of();
    const moved = viewer.snapshot.tasks.filter(({ machine }) => machine === 'node1').map(({ slot }) => `web.${slot}`);
    const startedAt = viewer.wallMs;
    await viewer.kill('node1');
    expect(viewer.story?.steps).toEqual(['leader-fails', 'timers', 'election', 'down', 'rescheduled']);
    await viewer.phase('heartbeats');
    expect(viewer.story?.phase).toMatchObject({ node: 'node1', running: 6 - moved.length, counted: 6 });
    expect(viewer.time.skipping).not.toBeNull();
    const { outcome, requests, seconds } = await viewer.recap();
    expect(viewer.phases).toEqual(leaderPhases);
    expect(viewer.unreadable).toEqual([]);
    expect(viewer.wallMs - startedAt).toBeGreaterThan(20_000);
    expect(viewer.wallMs - startedAt).toBeLessThan(40_000);
    expect(viewer.votes.size).toBe(2);
    expect(Math.min(...viewer.votes.values())).toBeGreaterThanOrEqual(1000);
    expect(outcome).toMatchObject({
      election: { leader: viewer.snapshot.quorum?.leader, term: viewer.snapshot.quorum?.term },
      down: { nodes: ['node1'] },
      moved: moved.sort().map((task) => ({ task })),
      problem: null,
    });
    expect(seconds).toBeCloseTo((viewer.snapshot.now - viewer.story!.startedAt) / 1e6, -0.1);
    expect(requests?.failed).toBe(viewer.snapshot.network?.loads[0]?.failed);
    expect(requests?.failed).toBeGreaterThan(0);
    expect(viewer.time).toMatchObject({ rate: 1, slowed: null, skipping: null });
  });

  test.each<[string, (viewer: Viewer) => Promise<void>]>([
    ['a typed command', (viewer) => viewer.run('docker-machine kill node1', 'node2')],
    ['a stopped daemon', (viewer) => viewer.fault({ kind: 'daemon-stop', machine: 'node1' })],
    ['a paused daemon', (viewer) => viewer.fault({ kind: 'daemon-pause', machine: 'node1' })],
    ['a disconnect', (viewer) => viewer.fault({ kind: 'cable-cut', machine: 'node1' })],
    ['a partition', (viewer) => viewer.fault({ kind: 'partition', machines: ['node1'] })],
  ])('by %s', async (_name, act) => {
    const viewer = await Viewer.of();
    await act(viewer);
    await viewer.recap();
    expect(viewer.phases).toEqual(leaderPhases);
  });

  test('with the timers of the Raft paper, every caption can still be read', async () => {
    const viewer = await Viewer.of(cluster(3, 2, { profile: 'paper' }));
    await viewer.kill('node1');
    await viewer.recap();
    expect(viewer.phases).toEqual(leaderPhases);
    expect(viewer.unreadable).toEqual([]);
  });

  test('a leader without tasks has no rescheduling step', async () => {
    const viewer = await Viewer.of(cluster(3, 0, { services: [] }));
    await viewer.kill('node1');
    expect(await viewer.recap()).toMatchObject({ outcome: { moved: [], problem: null }, requests: null });
    expect(viewer.story?.steps).toEqual(['leader-fails', 'timers', 'election', 'down']);
  });

  test('a split vote is explained, and the recap counts the rounds', async () => {
    const viewer = await Viewer.of();
    // On a clogged link, the first candidate gets no answer.
    await viewer.fault({ kind: 'link-clog', from: 'node2', to: 'node3' });
    await viewer.fault({ kind: 'link-clog', from: 'node3', to: 'node2' });
    await viewer.kill('node1');
    await viewer.phase('split-vote');
    await viewer.fault({ kind: 'links-mend', machines: ['node2', 'node3'] });
    const { outcome } = await viewer.recap();
    expect(outcome).toMatchObject({ election: { leader: viewer.snapshot.quorum?.leader } });
  });

  test('a second failure is a story of its own, and each is timed from its own beginning', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    const first = viewer.story!;
    await viewer.phase('heartbeats');
    await viewer.kill('node5');
    const second = viewer.story!;
    expect(second.phase).toMatchObject({ is: 'failed', nodes: ['node5'], role: 'worker' });
    expect(second.trigger).toBeGreaterThan(first.trigger);
    const { outcome, endedAt, seconds } = await viewer.recap();
    const told = outcome.down.nodes[0] === 'node1' ? first : second;
    expect(outcome.down.nodes).toHaveLength(1);
    expect(seconds).toBe(Math.round((endedAt - told.startedAt) / 1e6));
    expect(viewer.snapshot.services[0]?.running).toBe(6);
  });

  test('advancing by hand gives the same recap as playing', async () => {
    const [played, advanced] = [await Viewer.of(), await Viewer.of()];
    await played.kill('node1');
    await advanced.kill('node1');
    await advanced.call({ call: 'advance', seconds: 120 });
    // For their timeout of 10 s, the recap also mentions the requests that are still waiting.
    expect((await played.recap()).outcome).toHaveProperty('hasWaitingRequests');
    await played.call({ call: 'advance', seconds: 10 });
    const [one, other] = [await played.recap(), await advanced.recap()];
    expect(other.outcome).toEqual(one.outcome);
    expect(Math.abs(other.requests!.total - one.requests!.total)).toBeLessThanOrEqual(2);
  });
});

describe('another node is killed', () => {
  test.each([
    ['node4', 'worker'],
    ['node2', 'manager'],
  ])('%s misses its heartbeats, and there is no election', async (node, role) => {
    const viewer = await Viewer.of();
    await viewer.kill(node);
    expect(viewer.story?.phase).toMatchObject({ is: 'failed', role });
    expect(await viewer.recap()).toMatchObject({ outcome: { election: null, down: { nodes: [node] } } });
    expect(viewer.phases).toEqual(['failed', 'heartbeats', 'down', 'rescheduling', 'recap']);
    expect(viewer.unreadable).toEqual([]);
  });

  test('global tasks are not replaced, and a pinned task cannot be', async () => {
    const viewer = await Viewer.of(
      cluster(1, 2, { services: [{ name: 'agent', image: 'nginx:1.26', mode: 'global' }] }),
    );
    await viewer.run('docker service create --name db --constraint node.hostname==node3 nginx:1.26');
    await viewer.kill('node3');
    const { outcome } = await viewer.recap();
    expect(outcome).toMatchObject({
      moved: [],
      globalTasks: 1,
      problem: { reason: 'unschedulable', task: 'db.1', count: 1 },
    });
    expect(viewer.story?.steps[viewer.story.step]).toBe('rescheduled');
  });
});

describe('the quorum is lost', () => {
  test('the leader steps down, containers keep running, and a returning manager ends it', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node2');
    await viewer.kill('node3');
    viewer.reset();
    const { outcome } = await viewer.recap();
    expect(viewer.phases).toEqual([
      'quorum-lost',
      'stepping-down',
      'no-leader',
      'changes-refused',
      'still-serving',
      'recap',
    ]);
    expect(outcome).toEqual({ is: 'quorum', quorum: { reachable: 1, total: 3, needed: 2 }, containers: 3 });
    await viewer.until(() => viewer.shown.at(-1)!.ms > 3000);
    expect(viewer.time.rate).toBe(1);

    await viewer.fault({ kind: 'power-on', machine: 'node2' });
    expect(viewer.story?.phase.is).toBe('returning');
    viewer.reset();
    // The story of node3 had to wait for a leader, and now resumes.
    expect((await viewer.recap()).outcome).toMatchObject({ down: { nodes: ['node3'] } });
    expect(viewer.phases.join(' ')).toMatch(
      /^returning .*majority unknown-nodes .*rejoined .*down rescheduling recap$/,
    );
    expect(viewer.snapshot.services[0]?.running).toBe(6);
  });

  test('with a single manager', async () => {
    const viewer = await Viewer.of(cluster(1, 2));
    await viewer.kill('node1');
    expect((await viewer.recap()).outcome).toEqual({
      is: 'quorum',
      quorum: { reachable: 0, total: 1, needed: 1 },
      containers: 4,
      failsRequests: true,
    });
    await viewer.fault({ kind: 'power-on', machine: 'node1' });
    expect((await viewer.recap()).outcome).toMatchObject({ returned: [{ name: 'node1', role: 'leader' }] });
  });
});

test.each([
  ['node1', 'follower'],
  ['node5', 'worker'],
])('%s returns as a %s, and nothing is rebalanced', async (name, role) => {
  const viewer = await Viewer.of();
  await viewer.kill(name);
  await viewer.call({ call: 'advance', seconds: 90 });
  await viewer.fault({ kind: 'power-on', machine: name });
  viewer.reset();
  expect((await viewer.recap()).outcome).toMatchObject({
    election: null,
    down: null,
    returned: [{ name, role, tasks: 0 }],
  });
  expect(viewer.phases).toEqual(['returning', 'rejoined', 'recap']);
  expect(viewer.unreadable).toEqual([]);
  expect(viewer.story?.steps).toEqual(['returns', 'rejoins', 'no-rebalance']);
});

test('a restarted daemon reads as a recovery, in which its tasks are replaced', async () => {
  const viewer = await Viewer.of();
  await viewer.fault({ kind: 'daemon-restart', machine: 'node4' });
  expect((await viewer.recap()).outcome).toMatchObject({
    returned: [{ name: 'node4', role: 'worker' }],
    problem: null,
  });
  expect(viewer.snapshot.services[0]?.running).toBe(6);
});

describe('a container is killed', () => {
  const killTask = (viewer: Viewer, service: string) => {
    const task = viewer.snapshot.tasks.find(
      (one) => one.serviceName === service && one.slot === 1 && one.state === 'running',
    )!;
    return viewer.run(`docker kill ${task.containerId}`, task.machine!);
  };

  test('its task is replaced after the restart delay, every time', async () => {
    const viewer = await Viewer.of();
    for (let round = 0; round < 2; round++) {
      await killTask(viewer, 'web');
      viewer.reset();
      expect(await viewer.recap()).toMatchObject({ outcome: { task: 'web.1', exitCode: 137, problem: null } });
      expect(viewer.phases).toEqual(['task-failed', 'restart-delay', 'recap']);
      expect(viewer.unreadable).toEqual([]);
    }
  });

  test('unless the restart policy forbids it', async () => {
    const viewer = await Viewer.of();
    await viewer.run('docker service create --name once --restart-condition none nginx:1.26');
    await killTask(viewer, 'once');
    expect((await viewer.recap()).outcome).toMatchObject({ node: null, problem: { reason: 'not-restarted' } });
  });
});

describe('a service', () => {
  test.each([
    ['docker service scale -d web=8', { name: 'web', from: 6, to: 8 }, 2],
    ['docker service create -d --name api --replicas 3 nginx:1.26', { name: 'api', from: null, to: 3 }, 3],
    ['docker service create -d --name agent --mode global nginx:1.26', { name: 'agent', from: null, to: null }, 5],
  ])('%s', async (command, change, started) => {
    const viewer = await Viewer.of();
    viewer.type(command);
    expect((await viewer.recap()).outcome).toMatchObject({ services: [change], started, problem: null });
    const verifying = change.from === null ? ['verifying'] : [];
    expect(viewer.phases).toEqual(['stored', 'created', 'scheduled', ...verifying, 'recap']);
    expect(viewer.unreadable).toEqual([]);
  });

  test('is scaled down', async () => {
    const viewer = await Viewer.of();
    await viewer.run('docker service scale -d web=4');
    await viewer.recap();
    expect(viewer.phases).toEqual(['stored', 'stopping', 'recap']);
  });

  test('can be scaled again during the slow motion', async () => {
    const viewer = await Viewer.of();
    await viewer.run('docker service scale -d web=7');
    expect(viewer.time.rate).toBeLessThan(0.01);
    const askedAt = viewer.wallMs;
    await viewer.run('docker service scale -d web=9');
    expect(viewer.wallMs - askedAt).toBeLessThan(1500);
    await viewer.recap();
    expect(viewer.snapshot.services[0]?.running).toBe(9);
  });

  test.each([
    [
      '--constraint node.labels.disk==ssd nginx:1.26',
      'unschedulable',
      /scheduling constraints not satisfied on 5 nodes/,
    ],
    ['nginx:nope', 'failing', /No such image/],
  ])('with %s ends with its error', async (rest, reason, error) => {
    const viewer = await Viewer.of();
    await viewer.run(`docker service create -d --name db ${rest}`);
    expect((await viewer.recap()).outcome).toMatchObject({
      started: 0,
      problem: { reason, error: expect.stringMatching(error) },
    });
  });

  test('is called deployed once it runs after all', async () => {
    const viewer = await Viewer.of(cluster(1, 0, { services: [] }));
    await viewer.run('docker service create -d --name files --mount type=bind,src=/srv/files,dst=/data nginx:1.26');
    expect((await viewer.recap()).outcome).toMatchObject({ problem: { reason: 'failing' } });
    await viewer.run('sudo mkdir -p /srv/files');
    await viewer.call({ call: 'advance', seconds: 30 });
    await viewer.frame();
    expect(viewer.story?.phase).toMatchObject({ blockedBy: null, outcome: { started: 1, problem: null } });
  });

  test('is told as removed', async () => {
    const viewer = await Viewer.of();
    await viewer.run('docker service scale -d web=7');
    await viewer.recap();
    await viewer.run('docker service ls');
    expect(viewer.story).not.toBeNull();
    await viewer.run('docker service rm web');
    expect(viewer.story?.phase).toMatchObject({ outcome: { changes: [{ is: 'removed', name: 'web' }] } });
  });
});

test.each([
  ['--image nginx:1.27', 'completed', ['update-started', 'updating', 'monitoring', 'recap']],
  ['--image nginx:nope', 'paused', ['update-started', 'updating', 'recap']],
  [
    '--image nginx:nope --update-failure-action rollback',
    'rolled-back',
    ['update-started', 'updating', 'rolling-back', 'recap'],
  ],
])('a rolling update with %s is %s', async (flags, result, phases) => {
  const viewer = await Viewer.of();
  await viewer.run(`docker service update -d ${flags} web`);
  const error = result === 'completed' ? '' : expect.stringMatching(/No such image/);
  expect((await viewer.recap()).outcome).toMatchObject({ result, error, ...(result === 'completed' && { done: 6 }) });
  expect(viewer.phases).toEqual(phases);
});

test('an update tells whether it kept the image, whatever ran before', async () => {
  const viewer = await Viewer.of();
  await viewer.run('docker service update -d --image nginx:1.27 web');
  expect((await viewer.recap()).outcome).toMatchObject({ keepsImage: false });
  await viewer.run('docker service update -d --env-add A=1 web');
  await viewer.call({ call: 'advance', seconds: 1 });
  expect((await viewer.recap()).outcome).toMatchObject({ keepsImage: true });
});

test('a node that is removed while it is off has not returned', async () => {
  const viewer = await Viewer.of(cluster(1, 2, { services: [] }));
  await viewer.kill('node3');
  await viewer.call({ call: 'advance', seconds: 60 });
  await viewer.run('docker node rm node3');
  await viewer.fault({ kind: 'daemon-restart', machine: 'node2' });
  await viewer.call({ call: 'advance', seconds: 30 });
  expect(viewer.story?.phase).toMatchObject({ outcome: { returned: [{ name: 'node2' }] } });
});

test('rebalancing is not mentioned in a swarm without tasks', async () => {
  const viewer = await Viewer.of(cluster(1, 2, { services: [] }));
  await viewer.kill('node3');
  await viewer.call({ call: 'advance', seconds: 90 });
  await viewer.fault({ kind: 'power-on', machine: 'node3' });
  viewer.reset();
  expect((await viewer.recap()).outcome).toMatchObject({ hasNoTasks: true });
  expect(viewer.story?.steps).toEqual(['returns', 'rejoins']);
});

describe('time', () => {
  test('a replay shows the same story at the same pace, without a branch', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    const recap = await viewer.recap();
    await viewer.call({ call: 'look', target: { before: viewer.story!.trigger } });
    expect(viewer.story).toBeNull();
    viewer.reset();
    viewer.setTime({ playing: true });
    expect(await viewer.recap()).toEqual(recap);
    expect(viewer.phases).toEqual(leaderPhases);
    expect(viewer.unreadable).toEqual([]);
    expect(viewer.branches).toBe(1);
  });

  test('a branch tells its own story, and the first branch keeps its own', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    const { startedAt } = viewer.story!;
    await viewer.call({ call: 'advance', seconds: 90 });
    const recap = await viewer.recap();
    await viewer.call({ call: 'look', target: { at: startedAt + 5e6 } });
    expect(viewer.story?.phase.is).toBe('timers');
    await viewer.kill('node2');
    expect(viewer.story).toMatchObject({ phase: { is: 'quorum-lost' } });
    await viewer.call({ call: 'branch', id: 1 });
    expect(viewer.story?.phase).toEqual(recap);
  });

  test('step-by-step mode pauses at every caption', async () => {
    const viewer = await Viewer.of();
    viewer.setTime({ stepByStep: true });
    await viewer.kill('node1');
    const pausedAt: string[] = [];
    for (;;) {
      await viewer.until(() => !viewer.time.playing || viewer.story?.phase.is === 'recap');
      pausedAt.push(viewer.story!.phase.is);
      if (viewer.time.playing) break;
      viewer.setTime({ playing: true });
      await viewer.frame();
    }
    expect(pausedAt).toEqual(leaderPhases);
  });

  test('stepping by decision pauses only at the decisions', async () => {
    const viewer = await Viewer.of();
    viewer.setTime({ stepByDecision: true });
    await viewer.kill('node1');
    const pausedAt: string[] = [];
    for (;;) {
      await viewer.until(() => !viewer.time.playing || viewer.story?.phase.is === 'recap');
      if (viewer.time.playing) break;
      pausedAt.push(viewer.story!.phase.is);
      viewer.setTime({ playing: true });
      await viewer.frame();
    }
    expect(pausedAt).toEqual(['election', 'majority', 'down', 'rescheduling']);
  });

  test('step-by-step mode pauses at the steps of both actions of a joint story', async () => {
    const viewer = await Viewer.of(undefined, { paused: true });
    await viewer.kill('node4');
    await viewer.call({ call: 'advance', seconds: 5 });
    await viewer.kill('node5');
    const pausedAt: string[] = [];
    viewer.setTime({ stepByStep: true });
    while (viewer.story?.phase.is !== 'recap') {
      viewer.setTime({ playing: true });
      await viewer.frame();
      await viewer.until(() => !viewer.time.playing || viewer.story?.phase.is === 'recap');
      const { nodes, phase } = currentOf(viewer.story!);
      pausedAt.push(`${nodes} ${phase.is}`);
    }
    expect(pausedAt).toEqual(expect.arrayContaining(['node4 down', 'node5 heartbeats', 'node5 down']));
  });

  test.each<[string, boolean, (viewer: Viewer) => unknown]>([
    ['its own pause', true, () => {}],
    ['a pause of the user', false, (viewer) => viewer.setTime({ playing: false })],
    ['a look at the past', false, (viewer) => viewer.call({ call: 'look', target: { at: 1 } })],
  ])('switching step-by-step mode off after %s plays on: %s', async (_name, plays, act) => {
    const viewer = await Viewer.of();
    viewer.setTime({ stepByStep: true });
    await viewer.kill('node1');
    await viewer.until(() => !viewer.time.playing);
    await act(viewer);
    viewer.setTime({ stepByStep: false });
    await viewer.frame();
    expect(viewer.time.playing, 'a setting that is only restored').toBe(false);
    viewer.setTime({ stepByStep: false, endsStepPause: true });
    await viewer.frame();
    expect(viewer.time.playing).toBe(plays);
  });

  test('a story that begins while the user has paused stays paused without step-by-step mode', async () => {
    const viewer = await Viewer.of();
    viewer.setTime({ stepByStep: true, playing: false });
    await viewer.kill('node1');
    viewer.setTime({ stepByStep: false, endsStepPause: true });
    await viewer.frame();
    expect(viewer.time.playing).toBe(false);
  });

  test('playing pauses once, exactly at the requested time', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    const pauseAt = viewer.snapshot.now + 1_234_567;
    viewer.setTime({ pauseAt });
    await viewer.until(() => !viewer.time.playing);
    expect(viewer.snapshot.now).toBe(pauseAt);
    viewer.setTime({ playing: true });
    await viewer.until(() => viewer.snapshot.now > pauseAt);
  });

  test.each([true, false])('a hidden page holds time, and afterwards playing is %s as before', async (playing) => {
    const viewer = await Viewer.of();
    viewer.setTime({ playing, hidden: true });
    await viewer.call({ call: 'load', start: cluster(1, 1), paused: !playing });
    const { now } = viewer.snapshot;
    for (let frame = 0; frame < 20; frame++) await viewer.frame();
    expect([viewer.time.playing, viewer.snapshot.now]).toEqual([false, now]);
    viewer.setTime({ hidden: false });
    await viewer.frame();
    expect(viewer.time.playing).toBe(playing);
  });

  test('with auto speed off, a story runs at the chosen speed', async () => {
    const viewer = await Viewer.of();
    viewer.setTime({ autoSlow: false, speed: 10 });
    await viewer.kill('node1');
    const rates = new Set<number>();
    await viewer.until(() => rates.add(viewer.time.rate) && viewer.story?.phase.is === 'recap');
    expect([...rates]).toEqual([10]);
  });

  test('a new cluster has no story, and each step in forming a swarm has one', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    await viewer.call({ call: 'load', start: cluster(2, 0, { managers: 0, services: [] }) });
    viewer.reset();
    await viewer.run('docker swarm init --advertise-addr 192.168.99.101');
    await viewer.run(
      'docker-machine ssh node2 docker swarm join --token $(docker swarm join-token -q manager) 192.168.99.101:2377',
    );
    expect(viewer.snapshot.quorum?.members).toHaveLength(2);
    expect(viewer.phases).toEqual(['membership', 'recap', 'membership', 'recap']);
    expect(viewer.time.rate).toBe(1);
  });
});

test('a drained node returns drained', async () => {
  const viewer = await Viewer.of();
  await viewer.run('docker node update --availability drain node5');
  await viewer.kill('node5');
  await viewer.call({ call: 'advance', seconds: 60 });
  await viewer.fault({ kind: 'power-on', machine: 'node5' });
  await viewer.phase('rejoined');
  expect(viewer.story?.phase).toMatchObject({ node: { name: 'node5', availability: 'drain' } });
});

test.each([
  [7, 1],
  [5, 0],
])('over slow links, the recap of scaling to %d waits for the orchestrator', async (replicas, started) => {
  const viewer = await Viewer.of();
  for (const peer of ['node2', 'node3'])
    await viewer.fault({ kind: 'link-quality', from: 'node1', to: peer, delayMs: 400, jitterMs: 0 });
  await viewer.run(`docker service scale -d web=${replicas}`);
  const { outcome, seconds } = await viewer.recap();
  expect(outcome).toMatchObject({ started, problem: null });
  expect(seconds).toBeGreaterThan(1);
  expect(viewer.snapshot.services[0]?.running).toBe(replicas);
});

describe('a large cluster, whose checkpoints freeze the picture,', () => {
  async function openLarge() {
    onTestFinished(() => void vi.restoreAllMocks());
    vi.spyOn(Cluster.prototype, 'isLarge', 'get').mockReturnValue(true);
    const viewer = await Viewer.of();
    return { viewer, checkpoint: vi.spyOn(Cluster.prototype, 'checkpoint') };
  }

  test('is copied only after the story that is playing', async () => {
    const { viewer, checkpoint } = await openLarge();
    await viewer.kill('node5');
    await viewer.phase('rescheduling');
    expect(checkpoint).not.toHaveBeenCalled();
    await viewer.recap();
    expect(checkpoint).toHaveBeenCalled();
  });

  test('is copied during a story that lasts for minutes', async () => {
    const { viewer, checkpoint } = await openLarge();
    await viewer.run('docker service update -d --force --update-delay 50s web');
    await viewer.phase('updating');
    checkpoint.mockClear();
    await viewer.until(() => checkpoint.mock.calls.length > 0);
    expect(viewer.story?.phase.is).toBe('updating');
  });
});

test.each([
  ['docker node promote node2 node3', 1, 2],
  ['docker node demote node2 node3', 3, 0],
])('a list that is typed in the slow motion of `%s` shows its end', async (command, managers, reachable) => {
  const viewer = await Viewer.of(cluster(managers, 3 - managers));
  viewer.type(command);
  await viewer.phase('membership');
  viewer.press('docker node ls\r');
  const askedAt = viewer.wallMs;
  await viewer.until(() => /node3 +Ready/.test(viewer.output));
  expect(viewer.output.match(/Reachable/g) ?? []).toHaveLength(reachable);
  expect(viewer.wallMs - askedAt).toBeLessThan(2500);
});
