/** A request to a dead node fails 10 s after it was sent. Nothing may blame what happens meanwhile. */
import { expect, test } from 'vitest';
import { defaultScenario, scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { StepWatch } from '../../../course/goals/step-watch.ts';
import { createCluster } from '../../../images/clusters.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { intervalOf } from '../../../protocol/request-history.ts';

function swarm(timeoutMs?: number) {
  const world = createCluster(scenarioNamed(defaultScenario)!);
  world.startLoad(ambientOrder(10, timeoutMs));
  const run = (seconds) => world.advance(world.now + seconds * 1e6);
  run(5);
  return {
    world,
    run,
    kill: () => world.fault({ kind: 'power-off', machine: 'node5' }),
    clients: () => world.snapshot().network!.loads[0]!,
    beginStep(rules = []) {
      const goals = [{ say: '', check: { failedRequests: 0 } }];
      const watch = new StepWatch({ title: '', text: [], goals }, world.snapshot(), undefined, rules);
      return () => watch.observe(world.snapshot(), []);
    },
  };
}

test('requests count as waiting until they end, and stand in the history where they were sent', () => {
  const { world, run, kill, clients } = swarm();
  expect(clients().waiting).toBeUndefined();
  kill();
  run(3);
  expect(clients().waiting).toBeGreaterThan(5);
  run(40);
  expect(clients().waiting).toBeUndefined();
  const { groups, interval } = world.requestHistory;
  const places = groups.map((group) => intervalOf(group, interval));
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  const last = groups.findLastIndex(({ outcome }) => outcome === 'failed');
  expect(places[last]).toBe(Math.floor(clients().failedBetween!.to / interval));
});

test('a step does not inherit the lost requests of the one before', () => {
  const { run, kill, clients, beginStep } = swarm();
  kill();
  run(18);
  const [look, { failed }] = [beginStep(), clients()];
  expect(look().done).toBe(true);
  run(15);
  expect(clients().failed).toBeGreaterThan(failed);
  expect(look()).toMatchObject({ done: true, failedRequests: 0 });
});

test('a step waits for its own requests, even across a change of rate', () => {
  const { world, run, kill, beginStep } = swarm();
  const look = beginStep();
  kill();
  run(3);
  expect(look()).toMatchObject({ done: false, broken: [false] });
  world.startLoad(ambientOrder(2));
  expect(look().done).toBe(false);
  run(9);
  expect(look()).toMatchObject({ failedRequests: 4, broken: [true] });
});

test('the clients of earlier releases are judged as they were, but only in their recordings', () => {
  const { run, kill, beginStep } = swarm(1000);
  const [asRecorded, today] = [beginStep(['countsOnFailure']), beginStep()];
  kill();
  run(0.9);
  expect([asRecorded().done, today().done]).toEqual([true, false]);
});
