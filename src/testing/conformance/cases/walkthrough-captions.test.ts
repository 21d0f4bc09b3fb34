// @module-tag slow
import { expect, test } from 'vitest';
import { chooseCaption } from '../../../diagnosis/caption/caption-choice.ts';
import { createSwarm } from '../../../node/library/index.ts';
import { captionOf } from '../../fixtures/ui/caption-reader.ts';
import walkthroughs from '../../testdata/cases/walkthroughs.json';
import { playStep } from './terminal-case.ts';

const CHANGES =
  /docker (swarm (init|join|leave)|\w+ (create|update|scale|rm|deploy|promote|demote)|kill)( |$)|docker-machine (kill|start)|^\$\(.*join-token/;

test.each(walkthroughs)('no change of the swarm in $id leaves the idle caption', async ({ start, steps }) => {
  const swarm = await createSwarm({ start });
  const idle = [];
  let count = 0;
  for (const step of steps) {
    expect(await playStep(swarm, step)).toBeNull();
    if (!CHANGES.test(step.run ?? '') || step.exit || step.run.includes('--help')) continue;
    count++;
    for (const seconds of [0.01, 1]) {
      await swarm.time.advance(seconds);
      const snapshot = await swarm.snapshot();
      if (chooseCaption(snapshot).topic.is === 'healthy') idle.push(`${step.run}: ${captionOf(snapshot)}`);
    }
  }
  expect(count).toBeGreaterThan(1);
  expect(idle).toEqual([]);
});
