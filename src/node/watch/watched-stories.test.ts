import { beforeEach, describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { describePhase } from '../../../ui/features/caption/phase-text.ts';
import { describeRecap } from '../../../ui/features/caption/recap-text.ts';
import { SnapshotHistory } from '../snapshot-history.ts';
import { readNode, readService, readTask } from '../swarm-rows.ts';
import { SwarmState } from '../swarm-state.ts';

const EPOCH = Date.UTC(2026, 0, 1);

let swarm: SwarmState;
let history: SnapshotHistory;
let seconds: number;
let tasks: Map<string, object>;

const timeAt = (at = seconds) => new Date(EPOCH + at * 1000).toISOString();

function putNode(name: string, state = 'ready'): void {
  swarm.putNode(readNode({ ID: name, Description: { Hostname: name }, Status: { State: state } })!);
}

function putService({ replicas = 2, tag = 'v1', env = [] as string[], status = undefined as object | undefined } = {}) {
  const TaskTemplate = { ContainerSpec: { Image: `shop/web:${tag}`, Env: env } };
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

function captionOf({ story }: Snapshot): string | null {
  if (!story) return null;
  const { lead, rest } = story.phase.is === 'recap' ? describeRecap(story.phase) : describePhase(story.phase, true);
  return `${lead} ${rest}`.trim().replaceAll('\u00a0', ' ');
}

/** Lets time pass, and returns the caption that a page would then show. */
function captionAfter(wait: number): string | null {
  for (let passed = 0; passed < wait; passed++) {
    swarm.setTime(EPOCH + ++seconds * 1000);
    history.add(swarm.takeDelta(), swarm.takeEvents());
  }
  return captionOf(history.at(history.now));
}

beforeEach(() => {
  swarm = new SwarmState(EPOCH);
  seconds = 0;
  tasks = new Map();
  for (const name of ['n1', 'n2', 'n3']) putNode(name);
  putService();
  putTask('a', 1, 'n1', 'running');
  putTask('b', 2, 'n2', 'running');
  swarm.firstReadingDone();
  history = new SnapshotHistory(swarm.snapshot());
  expect(captionAfter(1)).toBeNull();
});

describe('a node that is marked Down', () => {
  it('is followed until its tasks run elsewhere, and can be rewound', () => {
    putNode('n2', 'down');
    expect(captionAfter(1)).toBe('n2 is marked Down. Waiting for another node: web.2.');
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'ready', 'ready');
    expect(captionAfter(1)).toBe('n2 is marked Down. The scheduler places web.2 on n3.');
    putTask('c', 2, 'n3', 'running');
    expect(captionAfter(1)).toBe('n2 is marked Down. Running again: web.2 on n3.');
    expect(swarm.snapshot().story?.steps).toEqual(['down', 'rescheduled', 'started']);
    expect(captionAfter(15)).toBeNull();
    expect(captionOf(history.at(2_000_000))).toBe('n2 is marked Down. Waiting for another node: web.2.');
  });

  it('ends with the reason why a task has no node', () => {
    putNode('n2', 'down');
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, null, 'pending', 'ready', 'no suitable node');
    expect(captionAfter(9)).toBe('n2 is marked Down. Not replaced: web.2. Scheduler: no suitable node.');
  });

  it('gives way to the failures of a replacement that cannot start', () => {
    putNode('n2', 'down');
    captionAfter(1);
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'preparing');
    captionAfter(1);
    putTask('c', 2, 'n3', 'rejected', 'shutdown', 'No such image');
    putTask('d', 2, 'n3', 'ready', 'ready');
    expect(captionAfter(1)).toContain('No such image');
  });

  it('shares its story with a second one', () => {
    putNode('n1', 'down');
    captionAfter(1);
    putNode('n2', 'down');
    expect(captionAfter(1)).toBe('n1 and n2 are marked Down. Waiting for another node: web.1 and web.2.');
  });

  it('returns without its replaced tasks counting as crashes', () => {
    putNode('n2', 'down');
    putTask('b', 2, 'n2', 'running', 'shutdown');
    putTask('c', 2, 'n3', 'running');
    captionAfter(30);
    putNode('n2');
    putTask('b', 2, 'n2', 'failed', 'shutdown', 'No such container');
    expect(captionAfter(1)).toMatch(/^n2 is Ready again\. Nothing is rebalanced/);
    expect(captionAfter(15)).toBeNull();
  });
});

describe('a change of a service', () => {
  it('tells scaling until the tasks match', () => {
    putService({ replicas: 3 });
    expect(captionAfter(1)).toBe('web changed: replicas 2 to 3. Running tasks: 2 of 3.');
    putTask('c', 3, 'n3', 'running');
    expect(captionAfter(1)).toBe('web changed: replicas 2 to 3. Running tasks: 3 of 3.');
    expect(swarm.snapshot().story?.phase.is).toBe('recap');
  });

  it('tells a rolling update slot by slot, with the duration that Docker reports', () => {
    putService({ tag: 'v2' });
    expect(captionAfter(1)).toMatch(/^web changed: image v1 to v2\./);
    const StartedAt = timeAt();
    putService({ tag: 'v2', status: { State: 'updating', StartedAt } });
    putTask('a', 1, 'n1', 'shutdown', 'shutdown');
    putTask('c', 1, 'n1', 'starting');
    expect(captionAfter(1)).toBe('Updating web: 0 of 2 done. Changes: image v1 to v2. Now replacing web.1.');
    putTask('c', 1, 'n1', 'running');
    expect(captionAfter(1)).toBe('Updating web: 1 of 2 done. Changes: image v1 to v2.');
    putService({ tag: 'v2', status: { State: 'completed', StartedAt, CompletedAt: timeAt(14) } });
    expect(captionAfter(1)).toBe('web was updated in 12 s. Changes: image v1 to v2.');
  });

  it('tells why an update is paused', () => {
    const StartedAt = timeAt();
    putService({ tag: 'v2', status: { State: 'updating', StartedAt } });
    putTask('c', 1, 'n1', 'rejected', 'shutdown', 'No such image');
    putService({ tag: 'v2', status: { State: 'paused', StartedAt } });
    expect(captionAfter(1)).toBe(
      'The update of web is paused. Changes: image v1 to v2. A new task failed: No such image.',
    );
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
    expect(captionAfter(1)).toBe(
      'web is rolling back to its previous version. Changes: image v2 to v1. A new task failed: No such image.',
    );
    expect(swarm.snapshot().story?.trigger).toBe(trigger);
  });

  it('names variables, and shows none of their values', () => {
    putService({ env: ['MODE=first-value', 'OLD=second-value'] });
    captionAfter(1);
    putService({ env: ['MODE=third-value', 'NEW=fourth-value'] });
    expect(captionAfter(1)).toMatch(/^web changed: environment \(NEW added; MODE changed; OLD removed\)\./);
    expect(JSON.stringify([history.events({}), swarm.snapshot()])).not.toContain('-value');
  });
});

describe('a task that ends by itself', () => {
  const crash = (id: string, next: string) => {
    putTask(id, 1, 'n1', 'failed', 'shutdown', 'task: non-zero exit (1)');
    putTask(next, 1, 'n1', 'ready', 'ready');
  };

  it('is a crash loop from the third time, and is over when a task keeps running', () => {
    crash('a', 'c');
    expect(captionAfter(6)).toBe(
      'web.1 on n1 has ended. Last error: task: non-zero exit (1). A new task on n1 waits for the restart delay.',
    );
    crash('c', 'd');
    expect(captionAfter(6)).toMatch(/^web\.1 has ended again\./);
    crash('d', 'e');
    expect(captionAfter(6)).toMatch(/^web\.1 is in a crash loop: it ended 3 times in 12 s\./);
    putTask('e', 1, 'n1', 'running');
    expect(captionAfter(5)).toMatch(/crash loop.* A new task is running on n1\.$/);
    expect(captionAfter(6)).toMatch(/^web\.1 is running again, as a new task on n1\./);
  });

  it('could not be started if it is rejected, however often', () => {
    const reject = (id: string, next: string) => {
      putTask(id, 1, 'n1', 'rejected', 'shutdown', 'No such image');
      putTask(next, 1, 'n1', 'ready', 'ready');
      return captionAfter(6);
    };
    expect(reject('a', 'c')).toMatch(/^web\.1 could not be started\. Last error: No such image\./);
    reject('c', 'd');
    expect(reject('d', 'e')).toMatch(/^web\.1 could not be started: 3 attempts failed in 12 s\./);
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
    expect(captionAfter(6)).toMatch(/No new task has replaced it\.$/);
  });
});

it('tells no story about an outage of the connection, but picks up an update that is still running', () => {
  putService({ replicas: 3 });
  captionAfter(1);
  swarm.setStale({ cause: 'unreachable', reason: 'connect ECONNREFUSED', lastGoodAt: 0, manager: 'n1' });
  expect(captionAfter(1)).toBeNull();
  putNode('n2', 'down');
  putService({ tag: 'v2', status: { State: 'updating', StartedAt: timeAt() } });
  swarm.setStale(null);
  expect(captionAfter(1)).toBe('Updating web: 0 of 2 done.');
});
