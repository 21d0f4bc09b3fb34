/** Each presentation scene behaves as its notes say when its steps are played. */
import { expect, test } from 'vitest';
import { lectureScenes, type SceneMove } from '../../../content/scenarios/lecture-scenes.ts';
import { Cluster } from '../../../engine/cluster.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { WorldDriver } from '../../../worker/simulation/world-driver.ts';
import { CommandRunner } from '../../../worker/terminals/command-runner.ts';

/** Plays a scene and returns its state after each step. */
async function played(id: string) {
  const { start, steps } = lectureScenes.find((show) => show.id === id)!;
  const world = Cluster.create(start);
  const driver = new WorldDriver(world, { turn: () => new Promise((resolve) => void setImmediate(resolve)) });
  const runner = new CommandRunner(driver, start.hosts);
  const act = async (move: SceneMove): Promise<void> => {
    if (move.kind === 'wait') await driver.advance(world.now + Math.round(move.seconds * 1e6));
    else if (move.kind === 'type') void runner.start(move.host, move.command, 120);
    else expect(world.fault(move.fault)).toEqual({ ok: true });
  };
  const after: { leader: string | null; web: number; running: TaskView[]; events: TraceEvent[] }[] = [];
  for (const { moves } of steps) {
    world.takeEvents();
    for (const move of moves) await act(move);
    const { quorum, services, tasks } = world.snapshot();
    const web = services.find(({ name }) => name === 'web')?.desired ?? 0;
    const running = tasks.filter(({ state, desiredState }) => state === 'running' && desiredState === 'running');
    after.push({ leader: quorum?.leader ?? null, web, running, events: world.takeEvents() });
  }
  return after;
}

const elections = (events: readonly TraceEvent[]): number =>
  events.filter(({ kind }) => kind === 'raft.election.started').length;

test('the leader dies: another manager becomes leader and stays leader', async () => {
  const [begun, dead, elected, back] = await played('leader-dies');
  expect(begun!.leader).toBe('node1');
  expect(dead).toBeDefined();
  expect(elected!.leader).toMatch(/node[23]/);
  expect(back!.leader).toBe(elected!.leader);
});

test('split vote: the first election has no winner', async () => {
  const [, , voted] = await played('split-vote');
  const asked = voted!.events.filter(({ kind }) => kind === 'raft.election.started');
  expect(asked.map(({ machine }) => machine)).toEqual(['node3', 'node2', 'node3']);
  // Both campaign before the other's vote request can arrive.
  expect(asked[1]!.at - asked[0]!.at).toBeLessThan(20_000);
  expect(voted!.leader).toMatch(/node[23]/);
});

test('the leader is cut off: the others elect a new one, and the old one cannot commit', async () => {
  const [, elected, typed, mended] = await played('leader-isolated');
  expect(elections(elected!.events)).toBeGreaterThan(0);
  expect(typed!.web).toBe(4);
  expect(mended!.leader).toMatch(/node[23]/);
  expect(mended!.web).toBe(4);
});

test('the leader dies mid-commit: an entry on a majority survives', async () => {
  const [, dead, elected] = await played('dies-mid-commit');
  expect(dead!.web).toBe(4);
  expect(elected!.leader).toMatch(/node[23]/);
  expect(elected!.web).toBe(6);
});

test('a follower is far behind and catches up', async () => {
  const [, changed, back] = await played('far-behind');
  expect(changed!.events.filter(({ kind }) => kind.includes('commit')).length).toBeGreaterThanOrEqual(40);
  expect(back!.leader).toBe('node1');
});

test('quorum lost: nothing can be changed until a new cluster is forced', async () => {
  const [lost, typed, forced] = await played('quorum-lost');
  expect(lost!.leader).toBeNull();
  expect(typed!.web).toBe(4);
  expect(forced!.leader).toBe('node1');
});

test('a service scales up: every node has one or two tasks', async () => {
  const [, scaled] = await played('scale-up');
  expect(scaled!.running).toHaveLength(7);
  expect(new Set(scaled!.running.map(({ machine }) => machine)).size).toBe(5);
});

test('a worker fails: its task is replaced, and it stays empty when it returns', async () => {
  const [dead, replaced, back] = await played('worker-dies');
  const onWorker = ({ running }) => running.filter(({ machine }) => machine === 'node5').length;
  expect([dead, replaced, back].map(onWorker)).toEqual([1, 0, 0]);
  expect(back!.running).toHaveLength(5);
});

test('a rolling update replaces all four tasks', async () => {
  const [begun, updated] = await played('rolling-update');
  expect(updated!.running).toHaveLength(4);
  expect(updated!.running.filter(({ id }) => begun!.running.some((old) => old.id === id))).toEqual([]);
});
