// @module-tag slow
/** Checks the inspector's tables for a scheduling decision, an election and a rolling update against real runs. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { electionOf } from '../../../diagnosis/why/elections.ts';
import { updateOf } from '../../../diagnosis/why/updates.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { createCluster } from '../../../images/clusters.ts';
import { placementOf } from '../../../ui/views/scheduler/placement.ts';

const SECOND = 1_000_000;

function swarm(): Cluster {
  const world = createCluster(scenarioNamed('first-swarm')!);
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

const readDecision = (event) => placementOf(event, null, 'web');

describe('a decision', () => {
  test('lists the requirements, the rejected nodes and the chosen one', () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 25 * SECOND);
    create(world, 'small', { Constraints: ['node.role==worker'] }, { Reservations: { MemoryBytes: 64 * 2 ** 20 } });
    const decision = readDecision(last(world, 'scheduler.decision'));
    expect(decision).toMatchObject({
      requirements: ['64 MiB', 'node.role==worker'],
      chosen: 'node4',
      eligible: 1,
      total: 5,
    });
    const rejected = (name) => decision.rejected.find(({ node }) => node === name);
    expect(rejected('node5')).toMatchObject({ filter: 'Availability', reason: 'Its status is Down.' });
    expect(rejected('node1')).toMatchObject({
      filter: 'Constraints',
      reason: "The task requires node.role==worker, but the node's value is manager.",
    });
    expect(decision.ranked.map(({ node }) => node)).toEqual(['node4']);
  });

  test('ranks the chosen node first, and says when a tie was broken at random', () => {
    const decisions = [...swarm().events()]
      .filter(({ kind }) => kind === 'scheduler.decision')
      .map((event) => readDecision(event));
    expect(decisions[0]).toMatchObject({ decidedBy: 'tie' });
    expect(decisions.map(({ ranked }) => ranked[0].node)).toEqual(decisions.map(({ chosen }) => chosen));
  });

  test("without an eligible node has Docker's error and the nodes that it counts", () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node5' });
    world.advance(world.now + 25 * SECOND);
    create(world, 'big', { Constraints: ['node.labels.zone==b'] });
    const read = readDecision(last(world, 'scheduler.unfit'))!;
    expect(read.error).toBe(
      'no suitable node (scheduling constraints not satisfied on 4 nodes; 1 node not available for new tasks)',
    );
    const rejectedBy = (name) =>
      read.rejected
        .filter(({ filter }) => filter === name)
        .map(({ node }) => node)
        .sort();
    expect(rejectedBy('Constraints')).toEqual(['node1', 'node2', 'node3', 'node4']);
    expect(rejectedBy('Availability')).toEqual(['node5']);
    const task = world.snapshot().tasks.find(({ serviceName }) => serviceName === 'big')!;
    expect(task.err).toBe(read.error);
  });
});

describe('an election', () => {
  test('has the answer of every manager, and why there was none', () => {
    const world = swarm();
    world.fault({ kind: 'power-off', machine: 'node1' });
    world.advance(world.now + 25 * SECOND);
    const won = last(world, 'raft.leader');
    const election = electionOf(won, [...world.events()], world.snapshot())!;
    const { leader } = world.snapshot().quorum!;
    expect(election).toMatchObject({ term: 3, winner: leader, needed: 2, candidates: [leader] });
    const answers = Object.fromEntries(election.ballots.map(({ voter, answer, reason }) => [voter, [answer, reason]]));
    expect(answers.node1).toEqual(['none', 'At that time: node1 is powered off.']);
    expect(answers[leader!]).toEqual(['yes', 'A candidate votes for itself.']);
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
    expect(election.ballots.find(({ answer }) => answer === 'no')!.reason).toMatch(/^The candidate's log is behind: /);
  });
});

test('an update is listed slot by slot', async () => {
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
  const slots = updateOf(own);
  expect(slots.map(({ slot }) => slot).sort()).toEqual([1, 2, 3, 4, 5, 6]);
  for (const { created, running, machine, state } of slots) {
    expect(state).toBe('running');
    expect(running! - created).toBeGreaterThan(0);
    expect(machine).toMatch(/^node\d$/);
  }
});
