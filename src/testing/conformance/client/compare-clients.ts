/**
 * Runs each command line of a scenario through the real docker client and through ours, on two forks of one cluster.
 * Their output, exit codes and changes to the cluster must match. The scenario then continues on our client's fork.
 */

import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { Checkpoint } from '../../../engine/checkpoint.ts';
import type { Cluster } from '../../../engine/cluster.ts';
import { createCluster, restoreCluster } from '../../../images/clusters.ts';
import type { ApiRequest } from '../../../protocol/api.ts';
import { CommandRunner } from '../../../sandbox/commands/command-runner.ts';
import { WorldDriver } from '../../../sandbox/simulation/world-driver.ts';
import type { FileSystem } from '../../../shell/process.ts';
import { HOME } from '../../../shell/shell.ts';
import { helpShape, isHelp } from './help-text.ts';
import { COLUMNS, type CommandResult, RealClient } from './real-client.ts';
import type { Scenario } from './scenario.ts';

/** A command line on which the two clients differ. */
export interface Difference {
  scenario: string;
  line: number;
  command: string;
  why: string;
}

export interface ScenarioResult {
  lines: number;
  differences: Difference[];
}

/** A command gets Ctrl-C if it has not ended after this many virtual seconds. */
const COMMAND_SECONDS = 600;

/** The real client uses wall time, so an age in seconds may tick over between the two runs. */
const TRIES = 3;

/** The usual time from a client's start to its first output. The next constant is the longest. */
const CLIENT_START_MS = 60;
const LONGEST_START_MS = 900;

const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

/** Runs a scenario through both clients. */
export async function playScenario(scenario: Scenario): Promise<ScenarioResult> {
  const start = scenarioNamed(scenario.start);
  if (!start) throw new Error(`${scenario.name}: there is no start named ${scenario.start}`);
  const client = await RealClient.open(
    start.hosts.map(({ name }) => name),
    scenario.files,
  );
  try {
    let world = createCluster(start);
    // The client has one home, whichever daemon it talks to.
    const files = new Map(Object.entries(scenario.files));
    const result: ScenarioResult = { lines: 0, differences: [] };
    for (const step of scenario.steps) {
      if ('wait' in step) {
        world.advance(world.now + step.wait * 1_000_000);
        continue;
      }
      result.lines++;
      let why: string | null = null;
      const before = world.checkpoint();
      for (let attempt = 0; attempt < TRIES; attempt++) {
        const unixNow = Date.now();
        const theirs = forkAt(before, unixNow);
        const want = await client.run(theirs, step.on, step.command);
        // Set our fork's clock to the time at which the real client printed.
        const ours = forkAt(before, unixNow, Math.min(want.tookMs, LONGEST_START_MS));
        const got = await runOurs(ours, files, step.on, step.command);
        world = ours;
        why = differenceOf(want, got, client.home, step.anyOrder || hasRandomOrder(step.command));
        if (why === null) break;
      }
      if (why !== null)
        result.differences.push({ scenario: scenario.name, line: step.line, command: step.command, why });
    }
    return result;
  } finally {
    client.close();
  }
}

/** Forks the cluster with its clocks at `unixNow`, then lets the client's startup time pass. */
function forkAt(checkpoint: Checkpoint, unixNow: number, startMs = CLIENT_START_MS): Cluster {
  const world = restoreCluster(checkpoint);
  world.epochMs = Math.round(unixNow - world.now / 1000);
  world.advance(world.now + Math.round(startMs * 1000));
  return world;
}

async function runOurs(
  world: Cluster,
  home: Map<string, string>,
  host: string,
  command: string,
): Promise<CommandResult> {
  const requests: CommandResult['requests'] = [];
  const driver = new WorldDriver(world, {
    turn,
    onInput: (input) => {
      if (input.kind === 'request') requests.push({ host: input.host, request: input.request });
    },
  });
  const runner = new CommandRunner(driver, world.start.hosts);
  const { files } = runner.host(host)!;
  for (const [path, text] of home) {
    files.makeDirectory(`${HOME}/${path}`.replace(/\/[^/]*$/, ''));
    files.write(`${HOME}/${path}`, text);
  }
  const { exit, screen } = await runner.run(host, command, COLUMNS, COMMAND_SECONDS);
  for (const path of filesBelow(files, HOME)) home.set(path.slice(HOME.length + 1), files.read(path)!);
  return { exit, screen, requests, tookMs: 0 };
}

function filesBelow(files: FileSystem, folder: string): string[] {
  return (files.list(folder) ?? []).flatMap((name) => {
    const path = `${folder}/${name}`;
    return files.isDirectory(path) ? filesBelow(files, path) : [path];
  });
}

/** The real client deploys a stack's networks and services in random order, because it iterates over a Go map. */
function hasRandomOrder(command: string): boolean {
  return /\bdocker stack (deploy|up|rm|remove|down)\b/.test(command);
}

function differenceOf(want: CommandResult, got: CommandResult, home: string, anyOrder: boolean): string | null {
  const hasNewIds = createsObject(want);
  const [wanted, shown] = [linesOf(want, home), linesOf(got, home)];
  if (anyOrder) for (const lines of [wanted, shown]) lines.sort();
  for (let i = 0; i < Math.max(wanted.length, shown.length); i++)
    if (!isSameLine(wanted[i], shown[i], hasNewIds))
      return `line ${i + 1}\n  docker: ${wanted[i] ?? '-'}\n  ours:   ${shown[i] ?? '-'}`;
  if (want.exit !== got.exit) return `exit code ${got.exit}, docker's is ${want.exit}`;
  // The real client sends requests for several objects concurrently.
  const [asked, sent] = [changesOf(want).sort(), changesOf(got).sort()];
  for (let i = 0; i < Math.max(asked.length, sent.length); i++)
    if (!isSameLine(asked[i], sent[i], hasNewIds))
      return `request ${i + 1}\n  docker: ${asked[i] ?? '-'}\n  ours:   ${sent[i] ?? '-'}`;
  return null;
}

/** The clients run at different times, so ages may differ by this many seconds. */
const AGE_TOLERANCE = 2;

const AGE = /Less than a second|About a minute|\b\d+ seconds?\b/g;

/** Go pointer values. */
const ADDRESS = /\b0xc[0-9a-f]{9}\b/g;

/** Full and short ids, and the digest in a join token. */
const ID = /\b(?:[0-9a-z]{50}|[0-9a-z]{25}|[0-9a-f]{64}|(?=[0-9a-z]*\d)[0-9a-z]{12})\b/g;

/**
 * Compares two lines, ignoring small differences in ages and the padding around them. It also ignores the ids of new
 * objects, which depend on the exact time of the request.
 */
function isSameLine(a: string | undefined, b: string | undefined, hasNewIds: boolean): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined) return false;
  const plain = (line: string): string => {
    const ageless = line.replace(AGE, 'AGE').replace(ADDRESS, 'ADDRESS').replace(/ {2,}/g, '  ');
    return hasNewIds ? ageless.replace(ID, 'ID') : ageless;
  };
  if (plain(a) !== plain(b)) return false;
  const [agesA, agesB] = [agesOf(a), agesOf(b)];
  return agesA.every((age, i) => Math.abs(age - agesB[i]!) <= AGE_TOLERANCE);
}

/** Returns true if the command created an object. */
function createsObject({ requests }: CommandResult): boolean {
  return requests.some(({ request: { method, path } }) => method === 'POST' && /\/(create|init|build)$/.test(path));
}

function agesOf(line: string): number[] {
  return (line.match(AGE) ?? []).map((age) =>
    /^\d/.test(age) ? Number.parseInt(age, 10) : age.startsWith('L') ? 0 : 60,
  );
}

/** Returns the screen's lines without trailing spaces and help descriptions, which we word ourselves. */
function linesOf({ screen }: CommandResult, home: string): string[] {
  const lines = screen.map((line) => line.trimEnd().replaceAll(home, HOME));
  while (lines.at(-1) === '') lines.pop();
  return isHelp(lines) ? helpShape(lines) : lines;
}

/** Returns each write request as one line. */
function changesOf({ requests }: CommandResult): string[] {
  return requests
    .filter(({ request }) => !LOOKS.has(request.method))
    .map(({ host, request }) => `${host} ${textOf(request)}`);
}

const LOOKS: ReadonlySet<string> = new Set(['GET', 'HEAD']);

/** Leaves out `version`, because the object may have changed between the two clients' reads. */
function textOf({ method, path, query, body }: ApiRequest): string {
  const { version, ...rest } = query ?? {};
  const asked = inOrder({ ...rest, ...(version !== undefined && { version: 'as read' }) });
  const sent = JSON.stringify(inOrder(body ?? null), path.startsWith('/services/') ? withSortedVariables : undefined);
  return `${method} ${path} ${JSON.stringify(asked)} ${sent}`;
}

/** Sorts environment variables, which the real client takes from a Go map in random order when it updates a service. */
function withSortedVariables(key: string, value: unknown): unknown {
  return key === 'Env' && Array.isArray(value) ? value.toSorted() : value;
}

/** Sorts keys and drops null, false, zero and empty values, which Go reads the same as absent ones. */
function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value)
    .map(([key, inner]): [string, unknown] => [key, inOrder(inner)])
    .filter(([, inner]) => !isNothing(inner));
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

function isNothing(value: unknown): boolean {
  if (value === null || value === false || value === 0 || value === '') return true;
  return typeof value === 'object' && Object.keys(value as object).length === 0;
}
