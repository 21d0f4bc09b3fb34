/**
 * Tests of the tests, above Raft: with a bug planted in the managers' loops, the agents or the network the simulation must find it, by
 * the invariant named; on the same seeds it has nothing to say about the true engine. `npm run simulate -- --planted` searches from
 * the first seed on.
 */
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { simulate } from '../runner/run-seeds.ts';
import { findBug, optionsFor } from './find-planted.ts';
import { swarmBugs } from './swarm-bugs.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const TIMEOUT = 240_000;

describe('a planted bug of the swarm is found, and the true engine passes the same seed', () => {
  /** Runs of the true engine: many bugs show in the same seed. */
  const passed = new Set<string>();

  it.each(swarmBugs.map((bug) => [bug.name, bug] as const))('%s', { timeout: TIMEOUT }, async (_, bug) => {
    const found = await findBug(bug, root, true);
    expect(found, 'nothing was found within the budget of seeds').not.toBeNull();
    expect(bug.invariants, found!.violation!.message).toContain(found!.violation!.invariant);
    const options = optionsFor(bug, found!.seed);
    if (!passed.has(JSON.stringify(options))) expect(simulate(options).violation).toBeNull();
    passed.add(JSON.stringify(options));
  });
});
