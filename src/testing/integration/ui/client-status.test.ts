// @module-tag slow
import { expect, it } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { diagnose } from '../../../sandbox/simulation/world-diagnosis.ts';
import { clientStatus, shareText } from '../../../ui/views/overview/sidebar/client-status.ts';
import { recentWaits } from '../../../ui/views/overview/sidebar/recent-waits.ts';
import { Visited } from '../../fixtures/visited.ts';

function firstSwarm(perSecond: number) {
  const user = new Visited('first-swarm');
  const { world } = user;
  world.startLoad(ambientOrder(perSecond));
  const said = (snapshot: Snapshot = world.snapshot()): string => clientStatus(snapshot, world.requestHistory).text;
  return { user, world, said };
}

it.each([
  [0.01, '1 in 100 requests fails'],
  [0.2, '1 in 5 requests fails'],
  [0.3, '1 in 3 requests fails'],
  [0.4, '2 in 5 requests fail'],
  [0.5, '1 in 2 requests fails'],
  [0.85, '4 in 5 requests fail'],
  [0.99, 'Most requests fail'],
  [1, 'Every request fails'],
])('words a share of %d', (share, text) => {
  expect(shareText(share)).toBe(text);
});

it('gives no share of failures above a lesson step that has counted none', async () => {
  const { user, world } = firstSwarm(2);
  await user.ok('node1', 'docker-machine kill node5');
  await user.wait(14);
  const said = (failedInStep) => clientStatus(world.snapshot(), world.requestHistory, failedInStep).text;
  expect(said(1)).toMatch(/^\d in \d+ requests fails?$/);
  expect(said(0)).toBe('Requests failed just now');
});

it('follows a dead node, and says the same of each moment afterwards', async () => {
  const { user, world, said } = firstSwarm(2);
  const frames: [Snapshot, string][] = [];
  const after = async (seconds: number): Promise<string> => {
    await user.wait(seconds);
    frames.push([world.snapshot(), said()]);
    return said();
  };
  expect(await after(6)).toBe('No request fails');
  await user.ok('node1', 'docker-machine kill node5');
  expect(await after(5)).toBe('Some requests hang');
  expect(await after(9)).toMatch(/^1 in \d+ requests fails$/);
  expect(await after(60)).toBe('No request fails now');
  for (const [snapshot, text] of frames) expect(said(snapshot)).toBe(text);
});

it('says that every request fails without a task, and gives no share after a long run', async () => {
  const { user, world, said } = firstSwarm(2);
  await user.ok('node1', 'docker service scale web=0');
  await user.wait(20);
  expect(said()).toBe('Every request fails');
  expect(clientStatus(world.snapshot(), { interval: 64e6, groups: [] }).text).toBe('Requests fail');
});

it('has the wait and its curve from the first cost on, through an overload and after it', async () => {
  const { user, world, said } = firstSwarm(36);
  const waitsAfter = async (cost: string, seconds: number): Promise<number[]> => {
    await user.run('node1', `docker service update -d --label-add swarmscope.cpu=${cost} web`);
    await user.wait(seconds);
    return recentWaits(world.requestHistory, world.snapshot().now);
  };
  expect(await waitsAfter('0', 5)).toEqual([]);
  const before = world.snapshot().now;

  const wait = (await waitsAfter('200ms', 10)).at(-1)!;
  expect(wait).toBeGreaterThan(1_500_000);
  expect(wait).toBeLessThan(3_000_000);
  expect(said()).toMatch(/^Requests wait [12] s$/);
  expect(recentWaits(world.requestHistory, before)).toEqual([]);

  expect((await waitsAfter('0', 10)).at(-1)).toBeLessThan(10_000);
  expect(said()).toBe('No request fails');
});

it.each([
  ['voting-app', 'docker service scale -d db=0', 'Internal requests fail'],
  ['first-swarm', 'docker-machine kill node1 node2 node3', 'Requests failed just now'],
])('never denies the failures that the caption reports in %s after %s', async (scenario, command, text) => {
  const user = new Visited(scenario);
  const { world } = user;
  await user.wait(6);
  await user.run('node1', command);
  const said = new Set<string>();
  for (let second = 0; second < 40; second++) {
    await user.wait(1);
    const { findings, story } = diagnose(world, world.snapshot());
    const isReported =
      findings.some(({ code, severity }) => code === 'requests-failing' && severity === 'problem') ||
      JSON.stringify(story ?? null).includes('failsRequests');
    if (isReported) said.add(clientStatus({ ...world.snapshot(), findings, story }, world.requestHistory).text);
  }
  expect([...said]).toContain(text);
  expect([...said]).not.toContain('No request fails');
});
