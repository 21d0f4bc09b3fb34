// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { CaptionReader } from '../../testing/fixtures/ui/caption-reader.ts';

const SECOND = 1_000_000;
const seeded = (seed: number) => ({ ...scenarioNamed('first-swarm')!, seed });

test('a manager that has ignored a candidate is not awaited', async () => {
  const { transcript } = await CaptionReader.of(seeded(20), 'wait 2', '!power-off node1', 'wait 14');
  expect(transcript).not.toMatch(/still waits for/);
  expect(transcript).toMatch(/node2 ignored the request for a vote in term 3\. .*heard from a leader/);
});

test('the lesson promises the time that an election takes', () => {
  const lesson = readFileSync('src/content/lessons/course/en/leader-dies.md', 'utf8');
  const promise = /How long will the swarm have no leader\?[\s\S]*?say: (.*\n\s*right: true\n.*)/.exec(lesson)![1]!;
  const times = promise.match(/\d+/g)!.map(Number);
  for (let seed = 11; seed <= 30; seed++) {
    const world = createCluster(seeded(seed));
    world.advance(world.now + 2 * SECOND);
    const from = world.now;
    world.fault({ kind: 'power-off', machine: world.snapshot().quorum!.leader! });
    world.advance(from + 120 * SECOND, { stopOn: ({ kind }) => kind === 'raft.leader' });
    const seconds = Math.round((world.now - from) / SECOND);
    expect(seconds, `seed ${seed}`).toBeGreaterThanOrEqual(Math.min(...times));
    expect(seconds, `seed ${seed}`).toBeLessThanOrEqual(Math.max(...times));
  }
});
