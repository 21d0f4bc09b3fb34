/** Receipts over the events of a real run: a decision's beats, docker's error clause by clause, an election's votes, an update slot by slot. */
import { describe, expect, test } from 'vitest';
import { Cluster } from '../engine/cluster.ts';
import { startNamed } from '../scenarios/starts.ts';
import { electionOf } from '../ui/features/inspector/elections.ts';
import { updateOf } from '../ui/features/inspector/updates.ts';
import { readDecision } from '../ui/narration/read-decision.ts';
import { beatsOf } from '../ui/views/scheduler/beats.ts';

const SECOND = 1_000_000;

function swarm(): Cluster {
  const world = Cluster.create(startNamed('first-swarm')!);
  world.advance(world.now + 5 * SECOND);
  return world;
}

function create(world: Cluster, name: string, placement: object, resources: object = {}): void {
  const body = {
    Name: name,
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.26' }, Placement: placement, Resources: resources },
    Mode: { Replicated: { Replicas: 1 } },
  };
  world.request('node1', { method: 'POST', path: '/services/create', body });
  world.advance(world.now + 4 * SECOND);
}

const last = (world: Cluster, kind: string) => [...world.events()].findLast((event) => event.kind === kind)!;

describe('a decision', () => {
  test('has four beats: the tray, the gates, the podium, and where it goes', () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 25 * SECOND);
    create(world, 'small', { Constraints: ['node.role==worker'] }, { Reservations: { MemoryBytes: 64 * 2 ** 20 } });
    const beats = beatsOf(last(world, 'scheduler.decision'), world.snapshot())!;
    expect(beats).toMatchObject({ task: 'small.1', demands: ['64 MiB', 'node.role==worker'], chosen: 'node4' });
    const row = (node: string) => beats.rows.find((one) => one.node === node)!;
    expect(row('node4').states.filter((state) => state !== 'none')).toEqual(['passed', 'passed', 'passed']);
    expect(row('node5').words).toBe('the node is down');
    expect(row('node5').states[0]).toBe('failed');
    expect(row('node1').words).toBe('node.role==worker, it is manager');
    expect(row('node1').states[0]).toBe('passed');
    expect(row('node1').states[3]).toBe('failed');
    expect(beats.podium).toMatchObject([{ node: 'node4', rank: 0 }]);
    expect(beats.receipt).toMatch(/^0:\d\d\.\d\d on node1 · 5 nodes: refused .* · only node4 was left$/);
  });

  test('says which digit decided, and what a tie is', () => {
    const world = swarm();
    const decisions = [...world.events()].filter(({ kind }) => kind === 'scheduler.decision');
    const beats = decisions.map((event) => beatsOf(event, world.snapshot())!);
    expect(beats[0]!.tie).toBe(true);
    expect(beats[0]!.receipt).toContain('by chance, of 5 equals');
    expect(beats.every(({ podium, chosen }) => podium.some(({ node, rank }) => node === chosen && rank === 0))).toBe(
      true,
    );
  });

  test("that finds nothing has the error in docker's words, each clause with the nodes it counts", () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 25 * SECOND);
    create(world, 'big', { Constraints: ['node.labels.zone==b'] });
    const read = readDecision(last(world, 'scheduler.unfit'))!;
    expect(read.error).toBe(
      'no suitable node (scheduling constraints not satisfied on 4 nodes; 1 node not available for new tasks)',
    );
    expect(read.clauses).toEqual([
      { text: 'scheduling constraints not satisfied on 4 nodes', nodes: ['node1', 'node2', 'node3', 'node4'] },
      { text: '1 node not available for new tasks', nodes: ['node5'] },
    ]);
    const task = world.snapshot().tasks.find(({ serviceName }) => serviceName === 'big')!;
    expect(task.err).toBe(read.error);
  });
});

describe('an election', () => {
  test('has the answer of every manager, and why there was none', () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 25 * SECOND);
    const won =
      [...world.events()].findLast(({ kind, data, machine }) => kind === 'raft.leader' && data?.leader === machine) ??
      last(world, 'raft.leader');
    const election = electionOf(won, [...world.events()], world.snapshot())!;
    const { leader } = world.snapshot().quorum!;
    expect(election).toMatchObject({ term: 3, winner: leader, needed: 2, candidates: [leader] });
    const answers = Object.fromEntries(election.ballots.map(({ voter, answer, reason }) => [voter, [answer, reason]]));
    expect(answers.node1).toEqual(['no answer', 'node1 has no power']);
    expect(answers[leader!]).toEqual(['yes', 'its own']);
    expect(answers[leader === 'node2' ? 'node3' : 'node2']![0]).toBe('yes');
  });

  test('has the reason of a refusal', () => {
    const world = swarm();
    world.fault({ kind: 'cable-cut', machine: 'node3' });
    world.advance(world.now + 26 * SECOND);
    world.fault({ kind: 'cable-mend', machine: 'node3' });
    world.advance(world.now + 40 * SECOND);
    const refused = [...world.events()].find(({ kind, data }) => kind === 'raft.vote' && data?.granted === false)!;
    const election = electionOf(refused, [...world.events()], world.snapshot())!;
    expect(election.ballots.find(({ answer }) => answer === 'no')!.reason).toMatch(/^log behind: /);
  });
});

test('an update is told slot by slot', async () => {
  const world = swarm();
  const service = world.snapshot().services[0]!;
  world.request('node1', { method: 'GET', path: `/services/${service.id}` });
  world.advance(world.now + SECOND);
  const reply = world.takeReplies().findLast((one) => one.type === 'response');
  const found =
    reply?.type === 'response' ? (reply.response.body as { Version: { Index: number }; Spec: object }) : null;
  const spec = structuredClone(found!.Spec) as { TaskTemplate: { ContainerSpec: { Image: string } } };
  spec.TaskTemplate.ContainerSpec.Image = 'nginx:1.27';
  world.request('node1', {
    method: 'POST',
    path: `/services/${service.id}/update`,
    query: { version: String(found!.Version.Index) },
    body: spec,
  });
  world.advance(world.now + 60 * SECOND);
  const own = [...world.events()].filter(({ objects }) => objects.includes(`service:${service.id}`));
  const slots = updateOf(world.snapshot().services[0]!, own);
  expect(slots.map(({ slot }) => slot).sort()).toEqual([1, 2, 3, 4, 5, 6]);
  for (const { created, running, machine, state } of slots) {
    expect(state).toBe('running');
    expect(running! - created).toBeGreaterThan(0);
    expect(machine).toMatch(/^node\d$/);
  }
});
