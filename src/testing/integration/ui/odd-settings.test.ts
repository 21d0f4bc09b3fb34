// @module-tag slow
/** Gives a service unusual settings, breaks things, and checks the narration invariants and the caption's form throughout. */

import { test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { seeds } from '../../fixtures/seeds.ts';
import { CaptionReader, captionOf } from '../../fixtures/ui/caption-reader.ts';
import { NarrationChecker } from '../../invariants/narration/narration-checker.ts';

const OPTIONS = [
  '--restart-delay 2m',
  '--restart-max-attempts 1 --restart-window 3s',
  '--update-delay 90s',
  '--update-monitor 3m',
  '--update-failure-action rollback --rollback-delay 2m',
  '--update-failure-action continue',
  '--update-max-failure-ratio 0.7',
  '--stop-grace-period 2m',
  '--health-cmd true --health-interval 50s',
  '--placement-pref spread=node.labels.zone',
];

const MOVES = [
  'node3: docker service update -d --force app',
  `node3: docker service update -d --args "sh -c 'sleep 1; exit 1'" app`,
  `node3: docker service update -d --args "sh -c 'sleep 12; exit 1'" app`,
  'node3: docker service update -d --replicas-max-per-node 1 app',
  'node3: docker service scale -d app=7',
  'node3: docker node update --availability drain node4',
  '!power-off node5',
  '!power-off node1',
];

test.each(seeds(4))('seed %i: what is said about waits and decisions is true', async (seed: number) => {
  const rng = new Random(seedStream(seed, 'odd settings'));
  const options = rng.shuffle([...OPTIONS]).slice(0, 3);
  const moves = [
    'node3: docker node update --label-add zone=a node2',
    `node3: docker service create -d --name app --replicas 3 ${options.join(' ')} alpine sleep 1d`,
    ...rng.shuffle([...MOVES]).slice(0, 3),
  ];
  const reader = await CaptionReader.of(scenarioNamed('first-swarm')!);
  const { player } = reader;
  const checker = new NarrationChecker(player.world);
  for (const move of moves) {
    await player.play(parseMove(move));
    for (let step = 0; step < 20; step++) {
      await player.pass(3);
      checker.look();
      captionOf({ ...player.world.snapshot(), ...reader.verdict });
    }
  }
});
