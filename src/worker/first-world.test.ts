import { expect, test } from 'vitest';
import { defaultScenario, scenarioNamed } from '../content/scenarios/scenarios.ts';
import { createCluster } from '../images/clusters.ts';
import { unpackEvents } from '../protocol/first-world.ts';
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../protocol/network-call.ts';
import { makeFirstWorld } from './first-world.ts';

test("the first snapshot in the built page equals the engine's for the default scenario", async () => {
  const carried = JSON.parse(JSON.stringify(await makeFirstWorld()));
  const world = createCluster(scenarioNamed(defaultScenario)!);
  world.startLoad(ambientOrder(DEFAULT_CLIENT_RATE));
  expect(carried.world.snapshot).toEqual({
    ...JSON.parse(JSON.stringify(world.snapshot())),
    ...world.recentTraffic(0),
    story: null,
    lastAction: null,
    findings: [],
    earlyCalls: [],
    surprises: [],
  });
  expect(unpackEvents(carried.events)).toEqual(JSON.parse(JSON.stringify([...world.events()])));
  expect(carried.world.time).toMatchObject({ now: world.now, playing: true, rate: 1 });
});
