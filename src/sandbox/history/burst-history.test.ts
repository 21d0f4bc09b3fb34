// @module-tag slow
import { expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { Cluster } from '../../engine/cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import { TimeTravel } from './time-travel.ts';

const SECOND = 1_000_000;

/** Creates services at the pace of `docker stack deploy`, and lets them start. */
function deploy(services: number, replicas: number, slice = SECOND) {
  const start = scenarioNamed('3+2')!;
  const world = createCluster(start);
  const travel = new TimeTravel(start, world);
  const snapshot = vi.spyOn(world, 'snapshot');
  for (let index = 0; index < services; index++) {
    const body = {
      Name: `s${index}`,
      TaskTemplate: { ContainerSpec: { Image: 'nginx:1.27' } },
      Mode: { Replicated: { Replicas: replicas } },
    };
    const request = { method: 'POST', path: '/services/create', body } as const;
    travel.branch.recording.apply(world, { kind: 'request', id: index, host: 'node1', request });
    world.advance(world.now + 20_000);
  }
  for (const end = world.now + 15 * SECOND; world.now < end;) world.advance(Math.min(end, world.now + slice));
  return { world, travel, samples: snapshot.mock.calls.length };
}

test('a burst of requests is sampled less than twice for each, and gives the same beats at any pace', () => {
  const { travel, samples } = deploy(100, 1);
  expect(samples).toBeLessThan(200);
  const { beats } = travel.branch.beatLog;
  expect(beats.map(({ story }) => story?.step)).toEqual(expect.arrayContaining(['stored', 'scheduled', 'started']));
  expect(beats.at(-1)?.story).toBeNull();
  expect(deploy(100, 1, 7001).travel.branch.beatLog.beats).toEqual(beats);
});

test('going back event by event replays a burst only once', () => {
  const { world, travel } = deploy(1, 200);
  const advance = vi.spyOn(Cluster.prototype, 'advance');
  const positions = [1, 2, 3, 4].map(() => {
    const before = travel.shown.lastEventId;
    travel.look({ before });
    expect(travel.shown.lastEventId).toBeLessThan(before);
    return [travel.position, travel.shown.eventHash] as const;
  });
  const replayed = advance.mock.results.reduce((sum, { value }) => sum + value, 0);
  advance.mockRestore();
  expect(replayed).toBeLessThan(3 * (world.executed - travel.branch.checkpoints.first.executed));
  for (const [position, hash] of positions) {
    travel.look({ position });
    expect(travel.shown.eventHash).toBe(hash);
  }
});
