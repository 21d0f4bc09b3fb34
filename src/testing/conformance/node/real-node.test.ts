// @module-tag slow
import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import realNames from '../../../images/node/guest/real-names.json' with { type: 'json' };
import { freePorts } from '../../free-ports.ts';
import { inSimulator } from './in-simulator.ts';
import { onRealNode } from './on-real-node.ts';
import { canRunDatabases, type Databases, startDatabases } from './real-databases.ts';
import { RealServer } from './real-server.ts';
import { databasesOf, needsDatabase, readOutages, readSamples } from './sample-program.ts';

const samples = readSamples();
const SIDE_BY_SIDE = 6;

async function compare(sample, addresses = {}) {
  const port = await freePorts(2);
  const variables = { PORT: String(port), CLOSED_PORT: String(port + 1) };
  const real = await onRealNode(sample, { ...variables, ...addresses });
  expect(real.stdout + real.errors).not.toBe('');
  expect(await inSimulator(sample, variables)).toEqual(real);
}

/** Runs a program beside a real server of its own. */
async function realOutage(sample, databases, PORT) {
  const [kind] = databasesOf(sample);
  const command = {
    argv: [process.execPath, '-e', sample.files['server.js']],
    options: { env: { PORT } },
    ready: 'ready',
  };
  const server = kind ? await databases.startAnother(kind, PORT) : new RealServer(command);
  try {
    if (!kind) await server.act('start');
    return await onRealNode(sample, { PORT }, undefined, server);
  } finally {
    await server.act('stop');
  }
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

    describe('whose server stops, restarts or falls silent', () => {
      const outages = readOutages();
      const results = new Map();
      // The real programs mostly wait, so several run side by side.
      beforeAll(async () => {
        const first = await freePorts(outages.length);
        const waiting = outages.entries();
        const work = async () => {
          for (const [index, sample] of waiting) {
            const PORT = String(first + index);
            results.set(sample, { PORT, real: await realOutage(sample, databases, PORT) });
          }
        };
        await Promise.all(Array.from({ length: SIDE_BY_SIDE }, work));
      }, 600_000);

      it.each(outages)('$name', async (sample) => {
        const { PORT, real } = results.get(sample);
        expect(real.stdout).toMatch(/^server: /m);
        // The harness kills a real program that hangs.
        expect(real.exitCode).toBeLessThan(128);
        expect(await inSimulator(sample, { PORT })).toEqual(real);
      });
    });
  });
});

it.each(['crypto', 'fs', 'fs/promises', 'http', 'os', 'path', 'util'])(
  'knows every name of node:%s, so that a missing one is reported as our gap',
  (name) => {
    const real = Object.entries(createRequire(import.meta.url)(name)).filter(([key, value]) => key[0] !== '_' && value);
    expect(realNames[name].split(' ')).toEqual(expect.arrayContaining(real.map(([key]) => key)));
  },
);
