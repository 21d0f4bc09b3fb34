import { expect, test, vi } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { outcomeOf, quickOutcomeOf } from '../saved/outcome.ts';
import { TimeTravel } from './time-travel.ts';

const SECOND = 1_000_000;

/** A small cluster that claims to be large. */
function open() {
  const start = scenarioOfSize(5, 10);
  const world = createCluster(start);
  vi.spyOn(world, 'isLarge', 'get').mockReturnValue(true);
  const checkpoint = vi.spyOn(world, 'checkpoint');
  return { world, checkpoint, travel: new TimeTravel(start, world) };
}

test('a large cluster is copied once it is shown and then only after enough work, and rewinds to the same states', () => {
  const { world, checkpoint, travel } = open();
  vi.spyOn(world, 'size', 'get').mockReturnValue(5000);
  const { executed } = world;
  expect(checkpoint).not.toHaveBeenCalled();
  const hashes = new Map([[world.now, world.eventHash]]);
  for (let turn = 1; turn <= 20; turn++) {
    travel.saveCheckpoint(() => 0);
    world.advance(world.now + 30 * SECOND);
    const fault = { kind: turn % 2 ? 'power-off' : 'power-on', machine: world.machines[4]!.name } as const;
    world.fault(fault);
    travel.branch.recording.note(world, { kind: 'fault', fault });
    world.advance(world.now + SECOND);
    hashes.set(world.now, world.eventHash);
  }
  expect(checkpoint.mock.calls.length).toBeGreaterThan(1);
  expect(checkpoint.mock.calls.length).toBeLessThanOrEqual(1 + (world.executed - executed) / 5000);
  const times = [...hashes.keys()];
  for (const at of [18, 17, 0, 3].map((turn) => times[turn]!)) {
    travel.look({ at });
    expect(travel.shown.eventHash).toBe(hashes.get(at));
    expect(travel.branch.checkpoints.before(at).checkpoint.start).toBeUndefined();
  }
});

test("a large cluster's autosave keeps the decisions without taking a snapshot", () => {
  const { world } = open();
  const { summary, ...steering } = outcomeOf(world, []);
  const snapshot = vi.spyOn(world, 'snapshot');
  expect(summary).toBeDefined();
  expect(quickOutcomeOf(world, [])).toEqual(steering);
  expect(snapshot).not.toHaveBeenCalled();
});

test("a resting cluster's next checkpoint adds a fraction of the first", () => {
  const world = createCluster(scenarioOfSize(5, 100));
  const first = world.checkpoint();
  world.advance(world.now + 60 * SECOND);
  const { bytes, serial } = world.checkpoint();
  expect(bytes.get(serial)).toBeLessThan(bytes.get(first.serial)! / 5);
});
