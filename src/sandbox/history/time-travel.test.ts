import { describe, expect, test } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { Start } from '../../protocol/start.ts';
import type { World } from '../simulation/world.ts';
import { Checkpoints, MAX_HISTORY_BYTES } from './checkpoints.ts';
import { TimeTravel } from './time-travel.ts';

const start: Start = {
  name: 'test',
  title: 'Three managers',
  seed: 7,
  profile: 'docker',
  hosts: [1, 2, 3].map((number) => ({ name: `node${number}`, address: `192.168.99.10${number}` })),
  managers: 3,
  workers: 0,
  services: [{ name: 'web', image: 'nginx:1.26', replicas: 3 }],
};

const SECOND = 1_000_000;

/** Summarises the snapshot and the history, briefly enough for a readable diff. */
function picture(world: World): string {
  const text = JSON.stringify(world.snapshot());
  let sum = 0;
  for (let i = 0; i < text.length; i++) sum = (sum * 31 + text.charCodeAt(i)) | 0;
  return `${world.eventHash} ${world.lastEventId} ${text.length} ${sum}`;
}

/** A simulation whose state is noted every second. */
class Course {
  readonly world: World = createCluster(start);
  readonly travel = new TimeTravel(start, this.world);
  readonly pictures = new Map<number, string>();

  fault(fault: Fault): void {
    const { world, recording } = this.travel.branch;
    expect(world.fault(fault)).toEqual({ ok: true });
    recording.note(world, { kind: 'fault', fault });
    this.pictures.set(world.now, picture(world));
  }

  pass(seconds: number): this {
    const { world } = this.travel.branch;
    for (let i = 0; i < seconds; i++) {
      world.advance(world.now + SECOND);
      world.takeReplies();
      this.travel.saveCheckpoint(() => 0);
      this.pictures.set(world.now, picture(world));
    }
    return this;
  }
}

/** Runs a minute in which a manager is powered off and on again. */
function eventful(): Course {
  const course = new Course().pass(11);
  course.fault({ kind: 'power-off', machine: 'node2' });
  course.pass(30);
  course.fault({ kind: 'power-on', machine: 'node2' });
  return course.pass(20);
}

describe('rewinding', () => {
  test('shows every earlier state exactly, in any order', () => {
    const { travel, pictures } = eventful();
    const moments = [...pictures.keys()];
    for (const at of [...moments, ...moments.reverse(), ...moments.filter((_, index) => index % 7 === 3)]) {
      travel.look({ at });
      expect(picture(travel.shown), `at ${at / SECOND} s`).toBe(pictures.get(at));
    }
  });

  test('leaves the live simulation unchanged', () => {
    const course = eventful();
    const { travel, world } = course;
    const hash = world.eventHash;
    travel.look({ at: world.now - 30 * SECOND });
    expect(travel.isPast).toBe(true);
    travel.lookNow();
    expect(travel.shown).toBe(world);
    expect(world.eventHash).toBe(hash);
  });

  test('seeks to just after an event and to just before it', () => {
    const { travel, world } = eventful();
    const events = [...world.events()];
    const off = events.find(({ kind, data }) => kind === 'input.fault' && data?.kind === 'power-off')!;
    travel.look({ event: off.id });
    expect(travel.shown.snapshot().machines[1]!.power).toBe(false);
    travel.look({ before: off.id });
    expect(travel.shown.snapshot().machines[1]!.power).toBe(true);
    expect(travel.shown.lastEventId).toBe(off.id - 1);
    expect(travel.shown.now).toBe(off.at);
  });

  test('steps back event by event to the start, and always moves', () => {
    const { travel, world } = eventful();
    let steps = 0;
    for (let last = world.lastEventId; steps < 60; steps++) {
      travel.look({ before: last });
      expect(travel.shown.lastEventId).toBeLessThan(last);
      last = travel.shown.lastEventId;
    }
  });

  test('clamps times before the start and after the end', () => {
    const { travel, world } = new Course().pass(3);
    travel.look({ at: 0 });
    const first = travel.shown.now;
    travel.look({ before: 1 });
    expect(travel.shown.now).toBe(first);
    travel.look({ at: world.now + SECOND });
    expect(travel.isPast).toBe(false);
  });

  test('replays the past and arrives at the live state', () => {
    const { travel, world, pictures } = eventful();
    travel.look({ at: world.now - 40 * SECOND });
    for (let at = travel.shown.now + SECOND; at < world.now; at += SECOND) {
      travel.playPast(at);
      expect(picture(travel.shown)).toBe(pictures.get(at));
    }
    travel.playPast(world.now + SECOND);
    expect(travel.shown).toBe(world);
  });
});

describe('branches', () => {
  test('an input in the past starts a branch and keeps the original', () => {
    const course = eventful();
    const { travel, world, pictures } = course;
    const end = world.now;
    const hash = world.eventHash;
    travel.look({ at: end - 40 * SECOND });
    const { now } = travel.shown;
    travel.fork();
    expect(travel.views()).toEqual([
      { id: 1, from: null, end },
      { id: 2, from: { branch: 1, at: now }, end: now },
    ]);
    course.fault({ kind: 'power-off', machine: 'node3' });
    course.pass(60);
    travel.look({ at: end - 45 * SECOND });
    expect(picture(travel.shown)).toBe(pictures.get(end - 45 * SECOND));
    travel.look({ at: now + 30 * SECOND });
    expect(travel.shown.snapshot().machines[2]!.power).toBe(false);
    expect(travel.switchTo(1)!.world.eventHash).toBe(hash);
    expect(travel.shown.snapshot().machines[2]!.power).toBe(true);
  });

  test('know their last common event', () => {
    const course = new Course().pass(20);
    const { travel } = course;
    const first = travel.branch;
    travel.look({ at: first.world.now - 10 * SECOND });
    const common = travel.shown.lastEventId;
    const second = travel.fork();
    course.pass(20);
    travel.look({ at: second.world.now - 5 * SECOND });
    const later = travel.shown.lastEventId;
    const third = travel.fork();
    expect(travel.lastCommonEvent(first, second)).toBe(common);
    expect(travel.lastCommonEvent(first, third)).toBe(common);
    expect(travel.lastCommonEvent(third, second)).toBe(later);
  });
});

describe('checkpoints', () => {
  test('cover a day within the memory budget, and the last minutes densely', () => {
    let serial = 0;
    // All checkpoints share 50 MB, and each has 100 KB of its own.
    const checkpoint = () => ({ serial: ++serial, bytes: new Map([[0, 5e7]]).set(serial, 100_000) });
    const world = { now: 0, executed: 0, lastEventId: 0, checkpoint };
    const history = new Checkpoints();
    for (let second = 0; second < 86_400; second += 5) {
      world.now = second * SECOND;
      history.saveCheckpoint(world as unknown as World, 0, () => 0);
    }
    expect(history.size).toBe(MAX_HISTORY_BYTES / 100_000 + 1);
    expect(history.bytes).toBe(MAX_HISTORY_BYTES);
    for (const [ago, within] of [
      [20, 30],
      [600, 120],
      [3600, 600],
      [80_000, 8000],
    ] as const) {
      const at = world.now - ago * SECOND;
      expect(at - history.before(at).at, `${ago} s ago`).toBeLessThanOrEqual(within * SECOND);
    }
  });

  test.each([
    ['a small share of wall time', 0, 0.02, 0.04],
    ['a greater share in a burst, but not most of the time', 5000, 0.15, 0.25],
  ])('take %s', (_, events, least, most) => {
    const world = {
      now: 0,
      executed: 0,
      lastEventId: 0,
      size: 100,
      checkpoint: () => ({ serial: 0, bytes: new Map() }),
    };
    const history = new Checkpoints();
    let wall = 0;
    world.checkpoint = () => {
      wall += 100;
      return { serial: 0, bytes: new Map() };
    };
    let spent = 0;
    for (let i = 0; i < 10_000; i++) {
      world.now += 10 * SECOND;
      world.lastEventId += events;
      wall += 10;
      const before = wall;
      history.saveCheckpoint(world as unknown as World, 0, () => wall);
      spent += wall - before;
    }
    expect(spent / wall).toBeGreaterThan(least);
    expect(spent / wall).toBeLessThan(most);
  });
});
