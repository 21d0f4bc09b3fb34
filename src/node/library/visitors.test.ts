// @module-tag slow
import { expect, test } from 'vitest';
import { createSwarm } from './index.ts';

test('a script has visitors only while it asks for them', async () => {
  const swarm = await createSwarm({ start: 'voting-app' });
  await swarm.visitors(false);
  expect((await swarm.snapshot()).network.loads).toEqual([]);
  await swarm.visitors(true);
  await swarm.time.advance(20);
  expect((await swarm.snapshot()).visitors.applications[0].tallies[0].counted).toBeGreaterThan(5);
  await swarm.visitors(false);
  expect((await swarm.snapshot()).visitors.mode).toBe('available');
  await expect(swarm.visitors('off')).rejects.toThrow('give true or false, not "off"');
});

test.each(['voting-app', 'blog'])('the failure test of %s has the same verdicts with visitors', async (start) => {
  const verdicts = async (hasVisitors) => {
    const swarm = await createSwarm({ start });
    await swarm.visitors(hasVisitors);
    await swarm.time.advance(30);
    const { experiments, problems } = await swarm.failureTest();
    expect((await swarm.snapshot()).visitors.mode).toBe(hasVisitors ? 'visiting' : 'available');
    return [
      experiments.map(({ id, passed }) => `${id} ${passed}`),
      problems.map(({ id, severity }) => `${id} ${severity}`),
    ];
  };
  expect(await verdicts(true)).toEqual(await verdicts(false));
});
