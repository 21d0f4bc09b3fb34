import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { describePhase, describeRecap } from '../../../diagnosis/stories/story-words.ts';
import { createCluster } from '../../../images/clusters.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { READER } from '../../../testing/fixtures/ui/caption-reader.ts';
import { staleView } from '../../../testing/fixtures/ui/watched.ts';
import { waitedFor } from '../../../worker/playback/idle-wait.ts';
import { captionOf } from './caption-text.ts';
import { describeCluster } from './idle-caption.ts';
import { ageText } from './watched-caption.tsx';

const read = ({ lead, rest }) => `${lead} ${rest}`.trim().replaceAll('\u00a0', ' ');

/** The default cluster some seconds after these nodes were powered off. */
function snapshotAfter(seconds, ...killed) {
  const cluster = createCluster(scenarioNamed('first-swarm'));
  cluster.startLoad(ambientOrder(2));
  for (const machine of killed) cluster.fault({ kind: 'power-off', machine });
  cluster.advance(cluster.now + seconds * 1e6);
  return cluster.snapshot();
}

describe('at rest', () => {
  const healthy = snapshotAfter(0);

  test('a swarm whose workers are nameless tiles says how to kill one', () => {
    const workers = Array.from({ length: 195 }, (_, n) => ({ ...healthy.nodes[4], machine: `node${n + 6}` }));
    const large = { ...healthy, nodes: [...healthy.nodes, ...workers] };
    expect(describeCluster(large, 'cluster', true).rest).toMatch(
      /^To kill a worker, run `docker-machine kill node200`\./,
    );
    expect(describeCluster(large, 'cluster', false).rest).toBe('');
  });

  test.each([
    [
      'cluster',
      'A swarm of 5 nodes runs the web service. The leader keeps 6 tasks (containers) running, but what happens when it fails?',
    ],
    ['raft', /^node1 is the leader in term 2\. .* 2 of 3 managers, so one may fail\.$/],
    ['network', /^Every node accepts port 80\./],
    ['orchestration', /^6 tasks are running, and none is pending\./],
    ['application', /^The application has one service\./],
  ])('the caption suits the view %s', (view, text) => {
    expect(read(describeCluster(healthy, view, true))).toMatch(text);
  });

  test('a port is called open only if its service has a task', () => {
    const empty = { ...healthy.services[0], id: 'empty', running: 0, desired: 0 };
    const other = { ...healthy.services[0], name: 'api', ports: [{ ...empty.ports[0], published: 81 }] };
    const textOf = (...services) => read(describeCluster({ ...healthy, services }, 'network', true));
    expect(textOf(empty)).toBe(
      'web publishes port 80, but has no running task. No node accepts that port until one runs.',
    );
    expect(textOf(empty, other)).toMatch(/^Every node accepts port 81\./);
  });

  test('two managers have not had a failure before the one that costs the quorum', () => {
    const pair = createCluster(scenarioNamed('2+1')).snapshot();
    expect(describeCluster(pair, 'raft', true).rest).toMatch(/ 2 of 2 managers, so none may fail\.$/);
  });

  test('a swarm whose nodes are all drained has none to filter', () => {
    const nodes = healthy.nodes.map((node) => ({ ...node, availability: 'drain' }));
    expect(describeCluster({ ...healthy, nodes }, 'orchestration', true).rest).toBe(
      'No node is available for new tasks.',
    );
  });

  test('the session decides whether arrows are called connections', () => {
    const masked = { ...healthy, machines: healthy.machines.map((machine) => ({ ...machine, known: 'node' })) };
    expect(describeCluster(masked, 'application', true).rest).toMatch(/^Each arrow is a connection/);
    expect(describeCluster(masked, 'application', true, true).rest).toMatch(/^Services on the same network/);
  });

  test('a lesson gets no invitation', () => {
    expect(describeCluster(healthy, 'cluster', false).rest).toBe('');
  });

  test('a wait is skipped despite the background clients, but not without a leader', () => {
    expect(waitedFor(snapshotAfter(1, 'node4'))).toBe('The leader waits before it gives up on node4.');
    expect(waitedFor(snapshotAfter(1, 'node2', 'node3'))).toBeNull();
    expect(waitedFor(healthy)).toBeNull();
  });
});

test('a moving story has its second sentence only while time is paused, and a recap always', () => {
  const told = (phase, isPlaying) =>
    captionOf(
      { now: 1, story: { phase: { ...phase, endedAt: 1 }, steps: [], findings: [] } },
      { ...READER, isPlaying },
    );
  const phase = { is: 'heartbeats', node: 'node1', seconds: 20, running: 4, counted: 6 };
  expect(told(phase, true)).toMatchObject({ lead: 'The leader waits before it gives up on node1.', rest: '' });
  expect(told(phase, false).rest).toBe('Missing heartbeats do not show whether a node will come back.');
  expect(told({ is: 'recap', outcome: { is: 'new-cluster', leader: 'node1' } }, true).rest).toMatch(/^It has kept/);
});

test('long lists are counted', () => {
  const tasks = Array.from({ length: 40 }, (_, index) => `web.${index + 1}`);
  expect(describePhase({ is: 'created', tasks }).lead).toBe(
    'The orchestrator creates web.1, web.2, web.3 and 37 more.',
  );
});

test.each([
  ['active', 'It is Ready and can take new tasks.'],
  ['drain', 'It is Ready, but gets no tasks while it is drained.'],
  ['pause', 'It is Ready, but gets no new tasks while it is paused.'],
])('a worker rejoins with the availability %s', (availability, text) => {
  const node = { name: 'node4', role: 'worker', tasks: 0, availability };
  expect(describePhase({ is: 'rejoined', node }).rest).toBe(text);
});

test('without a published port, the Network view is about calls between containers', () => {
  const cluster = snapshotAfter(0);
  const services = cluster.services.map((service) => ({
    ...service,
    ports: [],
    networks: [{ id: 'back', aliases: [] }],
  }));
  expect(read(describeCluster({ ...cluster, services }, 'network', true))).toBe(
    'Containers on the same overlay network can call each other by name. That needs no published port.',
  );
});

test.each([
  [
    {
      is: 'update',
      service: 'db',
      image: 'postgres:15',
      result: 'completed',
      done: 1,
      total: 1,
      keepsImage: true,
      changes: {},
      error: '',
    },
    /^db was updated in 2 s\.$/,
  ],
  [
    { is: 'service', services: [{ name: 'web', from: 2, to: 0 }], started: 0, nodes: 0, problem: null },
    'web was scaled from 2 to 0 replicas. The service still exists, but wants no tasks.',
  ],
  [
    { is: 'quorum', quorum: { reachable: 1, total: 3, needed: 2 }, containers: 0 },
    'With 1 of 3 managers in contact, the swarm accepts no changes. It recovers once the quorum of 2 is back.',
  ],
  [
    { is: 'nodes', moved: [], returned: [{ name: 'node2', role: 'worker', tasks: 0 }], hasNoTasks: true },
    /^node2 [^.]*\.$/,
  ],
])('a recap claims nothing that did not happen: %j', (outcome, text) => {
  expect(read(describeRecap({ is: 'recap', outcome, seconds: 2, requests: null }))).toMatch(text);
});

test('a manager that forces a new cluster may never have led before', () => {
  const phase = { is: 'majority', leader: 'node2', term: 5, votes: 1, total: 1 };
  expect(describePhase(phase).lead).toBe('node2 is the leader.');
});

test('the age of a stale picture counts from the last answer, not from when it was noticed', () => {
  const stale = { ...staleView('stalled'), lastGoodAt: 10e6, since: 30e6 };
  expect(ageText(stale, 45.6e6)).toMatch(/, 35 s ago$/);
  expect(ageText(stale, 135e6)).toMatch(/, 2 min 5 s ago$/);
  expect(ageText({ ...stale, lastGoodAt: null }, 45e6)).toBe('The swarm has not been read yet.');
});
