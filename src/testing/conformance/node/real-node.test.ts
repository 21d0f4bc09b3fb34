// @module-tag slow
import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import realNames from '../../../images/node/guest/real-names.json' with { type: 'json' };
import { freePorts } from '../../free-ports.ts';
import { inSimulator } from './in-simulator.ts';
import { onRealNode } from './on-real-node.ts';
import { canRunDatabases, type Databases, startDatabases } from './real-databases.ts';
import { needsDatabase, readSamples } from './sample-program.ts';

const samples = readSamples();

async function compare(sample, addresses = {}) {
  const port = await freePorts(2);
  const variables = { PORT: String(port), CLOSED_PORT: String(port + 1) };
  const real = await onRealNode(sample, { ...variables, ...addresses });
  expect(real.stdout + real.errors).not.toBe('');
  expect(await inSimulator(sample, variables)).toEqual(real);
}

describe.skipIf(process.platform !== 'linux')('a program behaves as on real Node.js', () => {
  it.each(samples.filter((sample) => !needsDatabase(sample)))('$name', (sample) => compare(sample));

  describe.skipIf(!canRunDatabases())('with real databases', () => {
    let databases: Databases;
    beforeAll(async () => {
      databases = await startDatabases();
    }, 600_000);
    afterAll(() => databases?.stop());

    it.each(samples.filter(needsDatabase))('$name', (sample) => compare(sample, databases.variables));
  });
});

it.each(['crypto', 'fs', 'fs/promises', 'http', 'os', 'path', 'util'])(
  'knows every name of node:%s, so that a missing one is reported as our gap',
  (name) => {
    const real = Object.entries(createRequire(import.meta.url)(name)).filter(([key, value]) => key[0] !== '_' && value);
    expect(realNames[name].split(' ')).toEqual(expect.arrayContaining(real.map(([key]) => key)));
  },
);
