// @module-tag slow
/**
 * Compares the real docker client with ours on more than 1,300 command lines and the help of every command. If no
 * docker client is installed, the test says so.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import { skipUnless } from '../../requirements.ts';
import { type Difference, playScenario, type ScenarioResult } from './compare-clients.ts';
import { commandsOf } from './help-text.ts';
import { missingForClient, RealClient } from './real-client.ts';
import { parseScenario, type Scenario } from './scenario.ts';

const folder = new URL('../../testdata/both-ways/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8');
const scenarios = readdirSync(folder)
  .filter((name) => /^\d/.test(name))
  .map((name) => parseScenario(name.replace('.txt', ''), read(name)));

/** The known differences, as `SCENARIO: COMMAND`. */
const known = read('differences.txt')
  .split('\n')
  .filter((line) => line !== '' && !/^[# ]/.test(line));

const nameOf = ({ scenario, command }: Difference): string => `${scenario}: ${command}`;
const lineCount = (all: readonly Scenario[]): number =>
  all.reduce((sum, { steps }) => sum + steps.filter((step) => 'command' in step).length, 0);

/** Returns the new differences, and the known ones that have disappeared. */
function surprises(
  { name }: Scenario,
  { differences }: ScenarioResult,
): { unexpected: Difference[]; solved: string[] } {
  const found = differences.map(nameOf);
  return {
    unexpected: differences.filter((difference) => !known.includes(nameOf(difference))),
    solved: known.filter((line) => line.startsWith(`${name}:`) && !found.includes(line)),
  };
}

function isAsKnown(scenario: Scenario, result: ScenarioResult): boolean {
  const { unexpected, solved } = surprises(scenario, result);
  return unexpected.length + solved.length === 0;
}

const missing = missingForClient();

test('the scenarios have at least 400 command lines', () => {
  expect(lineCount(scenarios)).toBeGreaterThanOrEqual(400);
});

/** The real client depends on wall time and on the order of Go's maps, so a difference counts only if it repeats. */
async function playWithRetries(scenario: Scenario): Promise<ScenarioResult> {
  let result = await playScenario(scenario);
  for (let again = 0; again < 4 && !isAsKnown(scenario, result); again++) result = await playScenario(scenario);
  return result;
}

const needClient = (context) => skipUnless(context, missing === null, missing);

describe('the real client and ours', () => {
  beforeEach(needClient);
  const results: ScenarioResult[] = [];

  describe.concurrent('print the same output and make the same changes', () => {
    for (const scenario of scenarios)
      test(scenario.name, async () => {
        const result = await playWithRetries(scenario);
        results.push(result);
        expect(surprises(scenario, result)).toEqual({ unexpected: [], solved: [] });
      }, 1_800_000);
  });

  test('agree on 98 % of all lines', () => {
    const lines = results.reduce((sum, result) => sum + result.lines, 0);
    const different = results.reduce((sum, result) => sum + result.differences.length, 0);
    expect(lines).toBe(lineCount(scenarios));
    expect(1 - different / lines).toBeGreaterThanOrEqual(0.98);
  });

  test('print the same help for every command: flags, types, defaults, layout', async () => {
    const paths = await everyCommand();
    expect(paths.length).toBeGreaterThan(150);
    const steps = paths.map((path, i) => ({ line: i, on: 'node1', command: `${path} --help`, anyOrder: false }));
    const { differences } = await playScenario({ name: 'help', start: '1+2', files: {}, steps });
    expect(differences).toEqual([]);
  });
});

/** Returns all commands that the real client's help lists on a manager. */
async function everyCommand(): Promise<string[]> {
  const start = scenarioNamed('1+2')!;
  const client = await RealClient.open(
    start.hosts.map(({ name }) => name),
    {},
  );
  const world = createCluster(start).checkpoint();
  const paths: string[] = [];
  const walk = async (path: string): Promise<void> => {
    paths.push(path);
    const { screen } = await client.run(restoreCluster(world), 'node1', `${path} --help`);
    for (const name of commandsOf(screen)) await walk(`${path} ${name}`);
  };
  try {
    await walk('docker');
    return paths;
  } finally {
    client.close();
  }
}
