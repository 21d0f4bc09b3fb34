// @module-tag slow
import { beforeEach, describe, expect, it } from 'vitest';
import { captionOf } from '../../testing/fixtures/ui/caption-reader.ts';
import { SnapshotHistory } from './snapshot-history.ts';
import { readNode, readService, readTask } from './swarm-rows.ts';
import { SwarmState } from './swarm-state.ts';

const HEALTHY = /^All nodes are Ready, and no service lacks a task\./;
const DOWN = 'n2 is marked Down. To get back to the desired count, the leader replaces web.2.';
const LOOP = 'web.1 keeps exiting. Last error: “task: non-zero exit (1)”.';
const EPOCH = Date.UTC(2026, 0, 1);

let swarm: SwarmState;
let history: SnapshotHistory;
let seconds: number;
let tasks: Map<string, object>;

const timeAt = (at = seconds) => new Date(EPOCH + at * 1000).toISOString();

function putNode(name: string, state = 'ready', manager?: { Leader?: boolean; Reachability: string }): void {
  const Spec = { Role: manager ? 'manager' : 'worker', Availability: 'active' };
  const node = {
    ID: name,
    Spec,
    Description: { Hostname: name },
    Status: { State: state },
    ...(manager && { ManagerStatus: manager }),
  };
  swarm.putNode(readNode(node)!);
}

function putService({
  replicas = 2,
  tag = 'v1',
  env = [] as string[],
  mounts = [] as object[],
  status = undefined as object | undefined,
} = {}) {
  const TaskTemplate = { ContainerSpec: { Image: `shop/web:${tag}`, Env: env, Mounts: mounts } };
  const Spec = { Name: 'web', TaskTemplate, Mode: { Replicated: { Replicas: replicas } } };
  swarm.putService(readService({ ID: 'web', Spec, UpdateStatus: status })!);
}

/** Creates or changes a task. */
function putTask(id: string, slot: number, node: string | null, state: string, desired = 'running', error = ''): void {
  tasks.set(id, {
    CreatedAt: timeAt(),
    ...tasks.get(id),
    ID: id,
    ServiceID: 'web',
    Slot: slot,
    NodeID: node,
    DesiredState: desired,
    Status: { State: state, Err: error, Timestamp: timeAt() },
  });
  swarm.setTasks(
    'web',
    [...tasks.values()].map((task) => readTask(task, EPOCH)!),
  );
}

/** Lets time pass, and returns the caption that a page would then show. */
function captionAfter(wait: number): string | null {
  for (let passed = 0; passed < wait; passed++) {
    swarm.setTime(EPOCH + ++seconds * 1000);
    history.add(swarm.takeDelta(), swarm.takeEvents());
  }
  return captionOf(history.at(history.now));
}

const problems = () =>
  swarm
    .snapshot()
    .findings.filter(({ severity }) => severity === 'problem')
    .map(({ code, subject }) => `${code} ${subject.name}`)
    .sort();

beforeEach(() => {
  swarm = new SwarmState(EPOCH);
  seconds = 0;
  tasks = new Map();
  putNode('m1', 'ready', { Leader: true, Reachability: 'reachable' });
  for (const name of ['n1', 'n2', 'n3']) putNode(name);
  putService();
  putTask('a', 1, 'n1', 'running');
  putTask('b', 2, 'n2', 'running');
  swarm.firstReadingDone();
  history = new SnapshotHistory(swarm.snapshot());
  expect(captionAfter(1)).toMatch(HEALTHY);
});

describe('a node that is marked Down', () => {
  it('is followed until its tasks run elsewhere, and can be rewound', () => {
    putNode('n2', 'down');
    expect(captionAfter(1)).toBe(DOWN);
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'ready', 'ready');
    expect(captionAfter(1)).toBe('The scheduler places web.2 on n3. New tasks wait for the restart delay.');
    putTask('c', 2, 'n3', 'running');
    expect(captionAfter(1)).toBe('The swarm carries on without n2. The old tasks may still run there.');
    expect(swarm.snapshot().story?.steps).toEqual(['down', 'rescheduled']);
    expect(captionAfter(16)).toBe('n2 is marked Down. The old tasks may still run there.');
    expect(captionOf(history.at(2_000_000))).toBe(DOWN);
  });

  const loseN2 = () => {
    putNode('n2', 'down', { Reachability: 'unreachable' });
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'running');
  };

  it.each([
    [{}, true],
    [{ VolumeOptions: { DriverConfig: { Name: 'local', Options: { type: 'none', o: 'bind', device: '/a' } } } }, true],
    [{ VolumeOptions: { DriverConfig: { Options: { type: 'nfs4' } } } }, false],
    [{ VolumeOptions: { DriverConfig: { Name: 'rexray/ebs' } } }, false],
    [{ ReadOnly: true }, false],
  ])('may keep a volume with %j: %s', (options, isNamed) => {
    for (const name of ['n1', 'n2']) putNode(name, 'ready', { Reachability: 'reachable' });
    putService({ mounts: [{ Type: 'volume', Source: 'orders', Target: '/data', ...options }] });
    captionAfter(60);
    loseN2();
    for (const caption of [captionAfter(1), captionAfter(60)]) {
      expect(caption?.includes('orders'), caption!).toBe(isNamed);
      expect(caption).not.toMatch(/run normally|new leader/);
    }
  });

  it('has its successor named if it was the leader', () => {
    for (const name of ['m1', 'n1', 'n2']) putNode(name, 'ready', { Leader: name === 'n2', Reachability: 'reachable' });
    captionAfter(60);
    swarm.setStale({ cause: 'stalled', reason: '', lastGoodAt: 0, manager: 'n1' });
    putNode('n2', 'unknown', { Reachability: 'unreachable' });
    putNode('n1', 'ready', { Leader: true, Reachability: 'reachable' });
    swarm.setStale(null);
    captionAfter(30);
    loseN2();
    for (const wait of [1, 600]) expect(captionAfter(wait)).toMatch(/^(?=.*may still run there).*n1 is the new leader/);
  });

  it('ends with the reason why a task has no node', () => {
    putNode('n2', 'down');
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, null, 'pending', 'ready', 'no suitable node');
    expect(captionAfter(9)).toBe('web.2 stays Pending, because no node suits it. Scheduler: “no suitable node”.');
  });

  it('gives way to the failures of a replacement that cannot start', () => {
    putNode('n2', 'down');
    captionAfter(1);
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'preparing');
    captionAfter(1);
    putTask('c', 2, 'n3', 'rejected', 'shutdown', 'No such image');
    putTask('d', 2, 'n3', 'preparing', 'ready');
    expect(captionAfter(1)).toContain('cannot pull its image');
  });

  it('is told together with a later one while its tasks are replaced', () => {
    putNode('n1', 'down');
    captionAfter(1);
    putNode('n2', 'down');
    expect(captionAfter(1)).toBe(DOWN.replace('n2 is', 'n1 and n2 are'));
    expect(problems()).toEqual(['node-down n1', 'node-down n2']);
  });

  it('returns without its replaced tasks counting as crashes', () => {
    putNode('n2', 'down');
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'running');
    captionAfter(30);
    putNode('n2');
    putTask('b', 2, 'n2', 'failed', 'shutdown', 'No such container');
    expect(captionAfter(6)).toMatch(/^n2 has rejoined as a worker\. Nothing is rebalanced/);
    expect(captionAfter(15)).toMatch(HEALTHY);
  });
});

describe('a change of a service', () => {
  it('tells scaling until the tasks match', () => {
    putService({ replicas: 3 });
    expect(captionAfter(1)).toBe('The desired state is stored. web should have 3 replicas.');
    putTask('c', 3, 'n3', 'running');
    expect(captionAfter(1)).toBe('web was scaled from 2 to 3 replicas. One new task started.');
    expect(swarm.snapshot().story?.phase.is).toBe('recap');
  });

  it('tells a rolling update slot by slot, with the duration that Docker reports', () => {
    putService({ tag: 'v2' });
    captionAfter(1);
    const StartedAt = timeAt();
    putService({ tag: 'v2', status: { State: 'updating', StartedAt } });
    putTask('a', 1, 'n1', 'shutdown', 'shutdown');
    putTask('c', 1, 'n1', 'starting');
    expect(captionAfter(1)).toBe('Updating web: 0 of 2 done. Changes: image v1 to v2.');
    putTask('c', 1, 'n1', 'running');
    expect(captionAfter(1)).toBe('Updating web: 1 of 2 done. Changes: image v1 to v2.');
    putTask('b', 2, 'n2', 'shutdown', 'shutdown');
    putTask('d', 2, 'n2', 'running');
    putService({ tag: 'v2', status: { State: 'completed', StartedAt, CompletedAt: timeAt(14) } });
    expect(captionAfter(1)).toMatch(/^web was updated in 12 s\. Changes: image v1 to v2\.$/);
  });

  it('tells why an update is paused', () => {
    const StartedAt = timeAt();
    putService({ tag: 'v2', status: { State: 'updating', StartedAt } });
    putTask('c', 1, 'n1', 'rejected', 'shutdown', 'No such image');
    putService({ tag: 'v2', status: { State: 'paused', StartedAt } });
    expect(captionAfter(1)).toBe('The update of web is paused. A new task failed: “No such image”.');
  });

  it('continues with a rollback, and remembers the failure', () => {
    const StartedAt = timeAt();
    putService({ tag: 'v2', status: { State: 'updating', StartedAt } });
    putTask('c', 1, 'n1', 'rejected', 'shutdown', 'No such image');
    captionAfter(1);
    const { trigger } = swarm.snapshot().story!;
    tasks.delete('c');
    putTask('d', 1, 'n1', 'starting');
    putService({ status: { State: 'rollback_started', StartedAt } });
    expect(captionAfter(1)).toBe('web is rolling back its latest change. A new task failed: “No such image”.');
    expect(swarm.snapshot().story?.trigger).toBe(trigger);
  });

  it('names variables, and shows none of their values', () => {
    putService({ env: ['MODE=first-value', 'OLD=second-value'] });
    captionAfter(1);
    putService({ env: ['MODE=third-value', 'NEW=fourth-value'] });
    expect(captionAfter(5)).toMatch(/^web changed: environment \(NEW added; MODE changed; OLD removed\)\./);
    expect(JSON.stringify([history.events({}), swarm.snapshot()])).not.toContain('-value');
  });
});

describe('a task that ends by itself', () => {
  const crash = (id: string, next: string) => {
    putTask(id, 1, 'n1', 'failed', 'shutdown', 'task: non-zero exit (1)');
    putTask(next, 1, 'n1', 'ready', 'ready');
  };

  it('is a crash loop from the second time, and is over when a task keeps running', () => {
    crash('a', 'c');
    expect(captionAfter(6)).toBe('A new web.1 is assigned to n1. New tasks wait for the restart delay.');
    crash('c', 'd');
    expect(captionAfter(6)).toBe(LOOP);
    crash('d', 'e');
    expect(captionAfter(6)).toBe(LOOP);
    putTask('e', 1, 'n1', 'running');
    expect(captionAfter(5)).toBe(LOOP);
    expect(captionAfter(6)).toMatch(/^web\.1 is running again, as a new task on n1\./);
  });

  it('could not be started if it is rejected, however often', () => {
    const reject = (id: string, next: string) => {
      putTask(id, 1, 'n1', 'rejected', 'shutdown', 'No such image');
      putTask(next, 1, 'n1', 'preparing', 'ready');
      return captionAfter(6);
    };
    expect(reject('a', 'c')).toMatch(/^web\.1 cannot be started\. The node cannot pull its image/);
    reject('c', 'd');
    expect(reject('d', 'e')).toMatch(/^web\.1 cannot be started\./);
  });

  it.each([
    [
      'failed to resolve reference "docker.io/library/nginx:9": docker.io/library/nginx:9: not found',
      /cannot pull its image/,
    ],
    ['manifest for nginx:9 not found: manifest unknown: manifest unknown', /cannot pull its image/],
    ["pull access denied for web, repository does not exist or may require 'docker login'", /cannot pull its image/],
    ['Head "https://r.test/v2/web/manifests/1": no basic auth credentials', /requires a login/],
    ['error from registry: unauthorized', /requires a login/],
    ['unauthorized: incorrect username or password', /rejected the login/],
    ['no matching manifest for linux/arm64/v8 in the manifest list entries', /architecture|platform/],
    ['failed to resolve reference "r.test/web:1": dial tcp: lookup r.test: no such host', /started\. Last error/],
  ])('is explained by the error of its pull: %s', (error, caption) => {
    putTask('a', 1, 'n1', 'rejected', 'shutdown', error);
    putTask('c', 1, 'n1', 'preparing', 'ready');
    expect(captionAfter(6)).toMatch(caption);
  });

  it('counts against its service only until a later task has run', () => {
    crash('a', 'c');
    captionAfter(6);
    expect(swarm.snapshot().services[0]?.failed).toBe(1);
    putTask('c', 1, 'n1', 'running', 'shutdown');
    const { failed, left } = swarm.snapshot().services[0]!;
    expect([failed, left]).toEqual([undefined, undefined]);
  });

  it('may have no replacement', () => {
    putTask('a', 1, 'n1', 'failed', 'shutdown', 'task: non-zero exit (1)');
    expect(captionAfter(6)).toMatch(/^web\.1 is not restarted\./);
    expect(problems()).toEqual(['not-restarted web']);
  });

  it('is no problem if it has finished and is not meant to run again', () => {
    putTask('a', 1, 'n1', 'complete', 'shutdown');
    expect(captionAfter(1)).toMatch(/^A task of web has finished with code 0\./);
    expect(problems()).toEqual([]);
    expect(captionAfter(60)).toMatch(HEALTHY);
  });
});

it('tells no story about an outage of the connection, but finds what has happened meanwhile', () => {
  putService({ replicas: 3 });
  captionAfter(1);
  swarm.setStale({ cause: 'unreachable', reason: 'connect ECONNREFUSED', lastGoodAt: 0, manager: 'n1' });
  expect(captionAfter(1)).toMatch(/^No response from n1\./);
  putNode('n2', 'down');
  putService({ tag: 'v2', status: { State: 'updating', StartedAt: timeAt() } });
  swarm.setStale(null);
  expect(captionAfter(1)).toBe('web is being updated.');
  const { story, findings } = swarm.snapshot();
  expect(story).toBeNull();
  expect(findings.map(({ code }) => code)).toContain('update-running');
});

it('does not call the swarm healthy while a dead leader is not Down yet', () => {
  for (const name of ['n1', 'n2']) putNode(name, 'ready', { Reachability: 'reachable' });
  expect(captionAfter(1)).toMatch(HEALTHY);
  putNode('n1', 'unknown', { Reachability: 'unreachable' });
  expect(captionAfter(1)).toBe('The managers do not hear from n1. It is not marked Down yet.');
  expect(problems()).toEqual(['node-silent n1']);
});

it.each([
  ['lost-quorum', /^The leader has lost its quorum\. Last reported unreachable: n1\./],
  ['no-leader', /^The manager at tcp:\/\/m1:2376 knows of no leader\. The managers may be electing/],
  ['stalled', /^The swarm does not respond\./],
  ['unreachable', /^No response from tcp:\/\/m1:2376\./],
  ['refused', /^The swarm cannot be read from tcp:\/\/m1:2376\./],
])('says only why the swarm is stale: %s', (cause, caption) => {
  putNode('n1', 'down', { Reachability: 'unreachable' });
  swarm.setStale({ cause, reason: 'refused', lastGoodAt: 0, manager: 'tcp://m1:2376' });
  expect(captionAfter(1)).toMatch(caption);
  expect(problems()).toHaveLength(1);
});

it('finds a crash loop and a finished task that were there before it began to watch', () => {
  swarm = new SwarmState(EPOCH);
  tasks = new Map();
  putNode('n1', 'ready', { Leader: true, Reachability: 'reachable' });
  putService();
  putTask('once', 2, 'n1', 'complete', 'shutdown');
  for (const id of ['a', 'b', 'c']) {
    seconds += 6;
    swarm.setTime(EPOCH + seconds * 1000);
    putTask(id, 1, 'n1', 'failed', 'shutdown', 'task: non-zero exit (1)');
  }
  seconds++;
  putTask('d', 1, 'n1', 'ready', 'ready');
  swarm.firstReadingDone();
  history = new SnapshotHistory(swarm.snapshot());
  expect(captionAfter(1)).toBe(LOOP);
  expect(swarm.snapshot().findings.map(({ code }) => code)).toEqual(['crash-loop', 'service-finished']);
});
