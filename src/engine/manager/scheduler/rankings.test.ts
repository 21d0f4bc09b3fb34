// @module-tag slow
import { afterEach, expect, test, vi } from 'vitest';
import { TestLeader } from '../../../testing/fixtures/manager/test-leader.ts';
import {
  type ServiceOptions,
  testNode,
  testService,
  testTask,
} from '../../../testing/fixtures/manager/test-objects.ts';
import { Random, seedStream } from '../../kernel/random.ts';
import { seconds } from '../../kernel/time.ts';
import { type Node, type Service, type Task, TaskState } from '../../store/objects.ts';
import { Pipeline } from './pipeline.ts';
import { Ranking, Rankings } from './rankings.ts';

const NODES = 150;
const SERVICES = 500;

afterEach(() => void vi.restoreAllMocks());

function randomNode(name: string, random: Random): Node {
  return testNode(name, {
    labels: { zone: `z${random.int(3)}` },
    state: random.chance(0.05) ? 'down' : 'ready',
    availability: random.chance(0.05) ? 'pause' : 'active',
    architecture: random.chance(0.3) ? 'aarch64' : 'x86_64',
    resources: { memoryBytes: random.between(1, 4) * 1e9 },
  });
}

function randomService(name: string, random: Random): Service {
  const kinds: ServiceOptions[] = [
    {},
    {},
    { reservations: { memoryBytes: random.between(1, 3) * 1e9 } },
    { reservations: { nanoCpus: random.between(1, 100) * 1e7 } },
    { placement: { constraints: [`node.labels.zone==z${random.int(4)}`] } },
    { placement: { platforms: [{ architecture: 'arm64', os: 'linux' }] } },
    { placement: { maxReplicas: 1 } },
    { placement: { preferences: ['node.labels.zone'] } },
    { ports: [{ publishMode: 'host', publishedPort: 80 + random.int(2) }] },
  ];
  return testService(name, kinds[random.int(kinds.length)]);
}

/** Schedules three rounds of mostly single tasks, with failures and node changes between them. */
function schedule(seed: number): unknown {
  const random = new Random(seedStream(seed, 'rankings'));
  const leader = new TestLeader({ seed, only: ['scheduler'], agents: false });
  leader.put(...Array.from({ length: NODES }, (_, i) => randomNode(`n${i}`, random)));
  const services = Array.from({ length: SERVICES }, (_, i) => randomService(`s${i}`, random));
  leader.put(...services);
  let made = 0;
  const taskOf = (service: Service, changes: Partial<Task> = {}): Task => {
    const { endpoint: spec } = service.spec;
    const endpoint = spec && { spec, ports: spec.ports, virtualIps: [] };
    return testTask(`t${++made}`, service, { slot: made, endpoint, ...changes });
  };
  const failRepeatedly = (service: Service): void => {
    const nodeId = `n${random.int(NODES)}`;
    for (let i = 0; i < 5; i++) {
      const task = taskOf(service, { nodeId });
      leader.put({ ...task, status: { ...task.status, state: TaskState.running } }).report(task.id, TaskState.failed);
    }
  };
  const events: unknown[] = [];
  for (let round = 0; round < 3; round++) {
    const tasks = services.flatMap((one) => (random.chance(0.05) ? [taskOf(one), taskOf(one)] : [taskOf(one)]));
    leader.put(...tasks).run(seconds(2));
    events.push(leader.events('scheduler.decision'), leader.events('scheduler.unfit'));
    for (const service of services) if (random.chance(0.3)) failRepeatedly(service);
    for (let i = 0; i < 10; i++) leader.put(randomNode(`n${random.int(NODES + 5)}`, random));
  }
  const placements = [...leader.store.all('task')].map(({ id, nodeId, status }) => [id, nodeId, status.err]);
  return JSON.stringify({ placements, events, ties: leader.kernel.random('scheduler.ties').state }, null, 1);
}

test.each([1, 2])('kept rankings give the placements, draws and explanations of a full search (seed %i)', (seed) => {
  const best = vi.spyOn(Ranking.prototype, 'best');
  const kept = schedule(seed);
  expect(best.mock.calls.length).toBeGreaterThan(SERVICES);
  vi.spyOn(Rankings.prototype, 'of').mockReturnValue(null);
  expect(kept).toBe(schedule(seed));
});

test('one more single task filters one more node, not all of them', () => {
  const filtered = (tasks: number): number => {
    const spies = [vi.spyOn(Pipeline.prototype, 'process'), vi.spyOn(Pipeline.prototype, 'firstRejection')];
    const leader = new TestLeader({ only: ['scheduler'], agents: false });
    const services = Array.from({ length: tasks }, (_, i) => testService(`s${i}`));
    leader.put(...Array.from({ length: 400 }, (_, i) => testNode(`n${i}`)), ...services);
    leader.put(...services.map((service) => testTask(`${service.id}.1`, service))).run(seconds(1));
    const calls = spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
    vi.restoreAllMocks();
    return calls;
  };
  expect(filtered(300) - filtered(100)).toBe(200);
});
