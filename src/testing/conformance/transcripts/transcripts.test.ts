// @module-tag slow
/** Replays every recording of a real swarm. A known difference that has gone away must be removed from its list. */

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Transcript } from '../../../protocol/transcript.ts';
import { knownDifferences } from './known-differences.ts';
import { recordedCluster } from './recorded-images.ts';
import { findMatchingReplay, surprisesIn } from './seed-search.ts';

const folder = new URL('../../testdata/transcripts/', import.meta.url);
const names = readdirSync(folder).map((file) => file.replace(/\.json$/, ''));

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
  test.each(names)('%s', expectMatch);
});
