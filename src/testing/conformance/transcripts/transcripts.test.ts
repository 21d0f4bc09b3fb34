// @module-tag slow
/** Replays every recording of a real swarm. A known difference that has gone away must be removed from its list. */

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Transcript } from '../../../protocol/transcript.ts';
import { extraDraw } from '../../saved-work/perturbations.ts';
import { knownDifferences } from './known-differences.ts';
import { recordedCluster } from './recorded-images.ts';
import { findMatchingReplay, surprisesIn } from './seed-search.ts';

const folder = new URL('../../testdata/transcripts/', import.meta.url);
const names = readdirSync(folder).map((file) => file.replace(/\.json$/, ''));

/** Recordings that fewer than half of all seeds reproduce. */
const SEED_DEPENDENT = /^(06|08|10|18|27|30|40|55|58|60|62|66|67|80|81|84)-/;
const SLOW = /^(06|18|30|37|40|57|60|80|81|88)-/;

// `docker stack` imports these lazily. That takes real time, for which virtual time would not wait.
beforeAll(async () => {
  await import('../../../cli/docker/stack/deploy-stack.ts');
  await import('../../../cli/docker/stack/stack-files.ts');
});

async function expectMatch(name: string): Promise<void> {
  const recorded = JSON.parse(readFileSync(new URL(`${name}.json`, folder), 'utf8')) as Transcript;
  const knownSteps = Object.keys(knownDifferences[name] ?? {}).map(Number);
  const { comparison } = await findMatchingReplay(recorded, recordedCluster, { knownSteps });
  expect(surprisesIn(comparison, knownSteps)).toEqual({ unexpected: [], passing: [] });
}

test('every known difference belongs to a recording', () => {
  expect(names).toEqual(expect.arrayContaining(Object.keys(knownDifferences)));
});

describe('the simulator reproduces the recording', () => {
  for (const name of names) test(name, { tags: SLOW.test(name) ? ['long'] : [] }, () => expectMatch(name));
});

describe('with an extra draw from every random stream, it still reproduces', { tags: ['long'] }, () => {
  test.each(names.filter((name) => SEED_DEPENDENT.test(name)))('%s', (name) => {
    onTestFinished(extraDraw(/./)());
    return expectMatch(name);
  });
});
