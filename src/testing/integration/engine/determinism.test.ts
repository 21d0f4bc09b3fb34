// @module-tag slow
/**
 * The same seed and timed inputs give the same events: on a second run, however time is sliced, and across a checkpoint
 * taken mid-operation. Every event's chain of causes ends in an input or in the start.
 */

import { describe, expect, it, vi } from 'vitest';
import { hostsNamed } from '../../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import type { EventId, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Start } from '../../../protocol/start.ts';
import { applyInput, drawInputs, type TimedInput } from '../../fixtures/timed-inputs.ts';

vi.setConfig({ testTimeout: 60_000 });

const SECOND = 1_000_000;
const SECONDS = 90;

function startOf(seed: number): Start {
  return {
    name: `seed-${seed}`,
    title: 'determinism',
    seed,
    profile: 'docker',
    hosts: hostsNamed(5),
    managers: 3,
    workers: 2,
    services: [{ name: 'web', image: 'nginx:1.26', replicas: 4 }],
  };
}

/** Advances a cluster to a time, in steps of its own choice. */
type Slicing = (cluster: Cluster, until: Micros) => void;

const atOnce: Slicing = (cluster, until) => {
  cluster.advance(until);
};

const inSlicesOf =
  (length: Micros): Slicing =>
  (cluster, until) => {
    while (cluster.now < until) {
      cluster.advance(Math.min(until, cluster.now + length));
      cluster.takeEvents();
    }
  };

const inRandomSlices =
  (seed: number): Slicing =>
  (cluster, until) => {
    const rng = new Random(seedStream(seed, 'slices'));
    while (cluster.now < until) {
      cluster.advance(Math.min(until, cluster.now + rng.int(rng.chance(0.5) ? 3_000 : 3 * SECOND)));
      if (rng.chance(0.3)) cluster.snapshot();
    }
  };

/** Stops at each response, like a client that acts on it at once. */
const stoppingAtReplies: Slicing = (cluster, until) => {
  cluster.takeReplies();
  do cluster.advance(until, { stopOnReply: true });
  while (cluster.takeReplies().length > 0);
};

/** Applies the remaining inputs, then runs to the end. */
function play(cluster: Cluster, inputs: readonly TimedInput[], end: Micros, slicing: Slicing): Cluster {
  for (const input of inputs) {
    if (input.at < cluster.now) continue;
    slicing(cluster, input.at);
    applyInput(cluster, input);
  }
  slicing(cluster, end);
  return cluster;
}

/** Returns a cluster factory, its inputs and the end time. */
function session(seed: number): { fresh: () => Cluster; inputs: TimedInput[]; end: Micros } {
  const start = startOf(seed);
  const formed = createCluster(start).checkpoint();
  const from = restoreCluster(formed).now;
  return {
    fresh: () => restoreCluster(formed),
    inputs: drawInputs(start, from, SECONDS),
    end: from + SECONDS * SECOND,
  };
}

/**
 * The event hash and final snapshot, which must match. A task's last event is left out because the snapshot builder
 * tracks it, not the cluster.
 */
const outcome = (cluster: Cluster) => {
  const picture = cluster.snapshot();
  return {
    hash: cluster.eventHash,
    picture: { ...picture, tasks: picture.tasks.map(({ lastEvent, ...task }) => task) },
  };
};

describe('same seed and inputs, same events', () => {
  it('when the cluster is created and played twice', () => {
    const inputs = drawInputs(startOf(1), createCluster(startOf(1)).now, SECONDS);
    const run = () => {
      const cluster = createCluster(startOf(1));
      return outcome(play(cluster, inputs, cluster.now + SECONDS * SECOND, atOnce));
    };
    expect(run()).toEqual(run());
  });

  it('but another seed gives different events', () => {
    expect(createCluster(startOf(1)).eventHash).not.toBe(createCluster(startOf(2)).eventHash);
  });

  const slicings: [string, Slicing][] = [
    ['a thousand slices', inSlicesOf((SECONDS * SECOND) / 1000)],
    ['random slices, with pictures taken in between', inRandomSlices(7)],
    ['slices that end at each answer', stoppingAtReplies],
  ];
  for (const seed of [1, 2, 3]) {
    const { fresh, inputs, end } = session(seed);
    const expected = outcome(play(fresh(), inputs, end, atOnce));
    it.each(slicings)(`in %s (seed ${seed})`, (_, slicing) => {
      expect(outcome(play(fresh(), inputs, end, slicing))).toEqual(expected);
    });
  }
});

/** Operations that may be in progress at a checkpoint, and that it must preserve. */
const UNDER_WAY: Readonly<Record<string, (cluster: Cluster) => boolean>> = {
  messages: ({ hardware }) => [...hardware.state.inFlight.values()].some(({ dropped }) => !dropped),
  'disk syncs': ({ machines }) => machines.some(({ hardwareState }) => hardwareState.disk.covered > 0),
  pulls: ({ kernel }) => kernel.state.queue.later.some(({ kind }) => kind === 'runtime.pulled'),
  requests: ({ machines }) => machines.some(({ state }) => state.dockerd.calls.size > 0),
  proposals: ({ machines }) => machines.some(({ swarm }) => swarm.manager?.state.inFlight),
  elections: ({ machines }) => machines.some(({ swarm }) => swarm.manager?.raftNode.raft.state.role === 'candidate'),
};

/** All state that a cluster keeps between events. */
const stateOf = ({ kernel, hardware, machines }: Cluster): unknown[] => [
  kernel.state,
  hardware.state,
  machines.map(({ state }) => state),
];

/** Every object that can be reached from `root`. */
function reachable(root: unknown): Set<object> {
  const found = new Set<object>();
  const open = [root];
  for (let value = open.pop(); value !== undefined; value = open.pop()) {
    if (typeof value !== 'object' || value === null || found.has(value)) continue;
    found.add(value);
    if (value instanceof Map) open.push(...value.keys(), ...value.values());
    else if (value instanceof Set) open.push(...value);
    else open.push(...Object.values(value).filter((part) => part !== undefined));
  }
  return found;
}

describe('checkpoint and restore', () => {
  it.each([4, 5, 6])('at 40 points in time do not change the outcome (seed %i)', (seed) => {
    const { fresh, inputs, end } = session(seed);
    const expected = outcome(play(fresh(), inputs, end, atOnce));
    let cluster = fresh();
    const rng = new Random(seedStream(seed, 'checkpoints'));
    const moments = Array.from({ length: 40 }, () => cluster.now + rng.int(SECONDS * SECOND)).sort((a, b) => a - b);
    for (const moment of moments) {
      const due = inputs.filter(({ at }) => at >= cluster.now && at < moment);
      cluster = restoreCluster(play(cluster, due, moment, atOnce).checkpoint());
    }
    expect(outcome(play(cluster, inputs, end, atOnce))).toEqual(expected);
  });

  it('hold the whole state, although they skip the machines where nothing has happened', () => {
    const { fresh, inputs, end } = session(11);
    const tasksOf = ({ machines }: Cluster): unknown[] =>
      machines.map(({ state }) => [state.runtime, state.executor, state.network.sandboxes, state.swarm.agent?.tasks]);
    play(fresh(), inputs, end, (cluster, until) => {
      while (cluster.now < until) {
        cluster.advance(Math.min(until, cluster.now + SECOND));
        expect(tasksOf(restoreCluster(cluster.checkpoint()))).toEqual(tasksOf(cluster));
      }
    });
  });

  it('while messages, disk syncs, pulls, requests, proposals and elections are under way', () => {
    const { fresh, inputs, end } = session(16);
    const expected = outcome(play(fresh(), inputs, end, atOnce));
    const missing = new Set(Object.keys(UNDER_WAY));
    const cluster = fresh();
    const slicing: Slicing = (world, until) => {
      while (world.kernel.runNext(until)) {
        const found = [...missing].filter((thing) => UNDER_WAY[thing]!(world));
        if (found.length === 0) continue;
        for (const thing of found) missing.delete(thing);
        const { now } = world;
        const due = inputs.filter((input) => input.at > now || (input.at === now && !played.has(input)));
        const twin = restoreCluster(world.checkpoint());
        expect(outcome(play(twin, due, end, atOnce)), `restored with ${found}`).toEqual(expected);
      }
      world.kernel.passTo(until);
    };
    const played = new Set<TimedInput>();
    for (const input of inputs) {
      slicing(cluster, input.at);
      played.add(input);
      applyInput(cluster, input);
    }
    slicing(cluster, end);
    expect([...missing]).toEqual([]);
    expect(outcome(cluster)).toEqual(expected);
  });

  it('share only immutable data, so one cluster never affects another or the checkpoint', () => {
    const { fresh, inputs, end } = session(9);
    const original = play(fresh(), inputs, end - 30 * SECOND, atOnce);
    const checkpoint = original.checkpoint();
    const [before, hash] = [JSON.stringify(original.snapshot()), original.eventHash];
    const twin = restoreCluster(checkpoint);
    // Any write to a frozen object throws.
    const frozen = reachable(checkpoint.shared);
    for (const part of frozen) Object.freeze(part);
    const parts = reachable(stateOf(original));
    expect([...reachable(stateOf(twin))].filter((part) => parts.has(part) && !frozen.has(part))).toEqual([]);
    const { name } = twin.machines[0]!;
    twin.fault({ kind: 'power-off', machine: name });
    twin.advance(end);
    play(restoreCluster(checkpoint), inputs, end, atOnce);
    expect(JSON.stringify(original.snapshot())).toBe(before);
    expect(original.eventHash).toBe(hash);
    expect(restoreCluster(checkpoint).eventHash).toBe(hash);
  });

  it('use plain data that survives structured cloning', () => {
    const { fresh, inputs, end } = session(10);
    const cluster = play(fresh(), inputs, end - 30 * SECOND, atOnce);
    const sent = structuredClone(cluster.checkpoint());
    expect(outcome(play(restoreCluster(sent), inputs, end, atOnce))).toEqual(
      outcome(play(cluster, inputs, end, atOnce)),
    );
  });
});

/**
 * Reads emit no event (`Cluster.request`), so a read that is lost on its way to the leader has no cause to point to.
 */
function isLostQuestion({ kind, data }: TraceEvent): boolean {
  return kind === 'net.dropped' && /^(control|logs)\./.test(String(data?.message));
}

describe('every event has a cause', () => {
  it.each([11, 12, 13])('that came before it and ends in an input or in the start (seed %i)', (seed) => {
    const cluster = createCluster(startOf(seed));
    const events = new Map<EventId, TraceEvent>();
    for (const event of cluster.events()) events.set(event.id, event);
    const started = cluster.kernel.state.trace.lastId;
    cluster.kernel.onEvent((event) => events.set(event.id, event));
    const end = cluster.now + SECONDS * SECOND;
    play(cluster, drawInputs(cluster.start, cluster.now, SECONDS), end, atOnce);
    const roots = new Set<string>();
    for (const event of events.values()) {
      let at = event;
      while (at.cause !== 0) {
        expect(at.cause, `cause of ${at.id} ${at.kind}`).toBeLessThan(at.id);
        const cause = events.get(at.cause);
        if (!cause) throw new Error(`${at.kind} is caused by ${at.cause}, which never was`);
        expect(cause.at, `cause of ${at.id} ${at.kind}`).toBeLessThanOrEqual(at.at);
        at = cause;
      }
      if (isLostQuestion(at)) continue;
      if (at.id > started) roots.add(at.kind);
      else roots.add(`start: ${at.kind}`);
    }
    expect([...roots].sort()).toEqual([
      'input.fault',
      'input.request',
      'start: input.request',
      'start: machine.power-on',
    ]);
    expect(events.size).toBeGreaterThan(started + 200);
  });
});
