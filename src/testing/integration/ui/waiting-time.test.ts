import { expect, it } from 'vitest';
import { MAX_INTERVALS } from '../../../engine/network/flows/request-history.ts';
import { waitAt, waitCurve } from '../../../ui/features/timeline/waiting-time.ts';
import { Visited } from '../../fixtures/visited.ts';

it('plots the waiting time from the first cost on, through an overload and after it', async () => {
  const user = new Visited('first-swarm', { perSecond: 36 });
  const { world } = user;
  const curveAfter = async (cost: string, seconds: number) => {
    await user.run('node1', `docker service update -d --label-add swarmscope.cpu=${cost} web`);
    await user.wait(seconds);
    return waitCurve(world.requestHistory, world.snapshot().now);
  };
  expect(await curveAfter('0', 5)).toEqual([]);

  const { at, wait } = (await curveAfter('200ms', 10)).at(-1)!;
  expect(wait).toBeGreaterThan(1_500_000);
  expect(wait).toBeLessThan(3_000_000);

  await curveAfter('2s', 45);
  const turnedAway = world.snapshot().network!.requests.filter(({ failure, server }) => failure && !server);
  expect(turnedAway.length).toBeGreaterThan(0);
  expect(turnedAway.filter(({ overloaded }) => !overloaded)).toEqual([]);

  const curve = await curveAfter('0', 240);
  expect(curve.at(-1)!.wait).toBeLessThan(10_000);
  expect(curve.length).toBeLessThanOrEqual(MAX_INTERVALS);
  expect(waitAt(world.requestHistory, at) / wait).toBeCloseTo(1, 0);
});
