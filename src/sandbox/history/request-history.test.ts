import { expect, test } from 'vitest';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { MAX_INTERVALS } from '../../engine/network/flows/request-history.ts';
import { createCluster } from '../../images/clusters.ts';
import { ambientOrder } from '../../protocol/network-call.ts';
import { TimeTravel } from './time-travel.ts';

const start = scenarioNamed(defaultScenario)!;
const SECOND = 1_000_000;

function underLoad(order) {
  const world = createCluster(start);
  world.startLoad(order);
  const count = (outcome) =>
    world.requestHistory.groups.reduce((sum, group) => sum + (group.outcome === outcome ? group.count : 0), 0);
  return { world, count, run: (seconds) => world.advance(world.now + seconds * SECOND) };
}

test('the history stays bounded and loses no request', () => {
  const { world, count, run } = underLoad(ambientOrder(10));
  world.fault({ kind: 'power-off', machine: 'node5' });
  run(600);
  expect(count('failed')).toBeGreaterThan(0);
  expect(world.snapshot().network!.loads).toMatchObject([
    { answered: count('answered') + count('slow'), slow: count('slow'), failed: count('failed') },
  ]);
  expect(world.requestHistory.groups.length).toBeLessThan(MAX_INTERVALS);
});

test('a request that is answered after a retransmission is slow', () => {
  const { world, count, run } = underLoad(ambientOrder(10));
  world.fault({ kind: 'cable-cut', machine: 'node5' });
  run(0.9);
  world.fault({ kind: 'cable-mend', machine: 'node5' });
  run(10);
  expect(count('slow')).toBeGreaterThan(0);
  expect(count('failed')).toBe(0);
});

test('any request can be replayed with its hops, which changes nothing that follows', () => {
  const { world, run } = underLoad(ambientOrder(2));
  world.fault({ kind: 'power-off', machine: 'node5' });
  const travel = new TimeTravel(start, world);
  run(14);
  for (const { first, outcome } of world.requestHistory.groups) {
    travel.look({ at: first.endedAt, request: first });
    const { shown } = travel;
    expect(shown.snapshot().network!.flows).toMatchObject([
      { id: first.flow, state: outcome === 'failed' ? 'failed' : 'done' },
    ]);
    travel.playPast(world.now);
    expect([shown.eventHash, shown.executed, shown.requestHistory]).toEqual([
      world.eventHash,
      world.executed,
      world.requestHistory,
    ]);
  }
  const { first } = world.requestHistory.groups[3]!;
  travel.look({ at: first.endedAt, request: first });
  expect(travel.fork().world.snapshot().network!.flows).toEqual([]);
});
