// @module-tag slow
/** Replays runs of the profile `by-hand` as the page does. */
import { expect, it } from 'vitest';
import { createCluster } from '../../images/clusters.ts';
import { Replayer } from '../../sandbox/simulation/recording.ts';
import { waitedFor } from '../../worker/playback/idle-wait.ts';
import { LiveInvariants } from '../../worker/playback/live-invariants.ts';
import { limitsIn } from '../../worker/playback/pace-limit.ts';
import { optionsOfSeed } from '../simulation/options.ts';
import { simulate } from './run-seeds.ts';

it('during a hold, the page reports no violation and slows time only for a message', () => {
  let withTwoLeaders = 0;
  // The page cannot replay the seeds that send entries one by one.
  for (const seed of [1, 2, 3, 8]) {
    const { start, inputs } = simulate(optionsOfSeed(seed, 'by-hand'));
    const replayer = new Replayer(createCluster(start), inputs);
    const checks = new LiveInvariants();
    for (const at of new Set(inputs.map((input) => input.at))) {
      replayer.playTo(at);
      const snapshot = replayer.world.snapshot();
      expect(checks.look(snapshot).filter(({ state }) => state === 'broken')).toEqual([]);
      const limits = limitsIn(snapshot, { shownMessages: 'raft' });
      if (snapshot.raftHold)
        expect([waitedFor(snapshot), limits.filter(({ highlight }) => !highlight)]).toEqual([null, []]);
      if (snapshot.machines.filter(({ raft }) => raft?.role === 'leader').length > 1) withTwoLeaders++;
    }
  }
  expect(withTwoLeaders).toBeGreaterThan(0);
});
