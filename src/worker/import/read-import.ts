/**
 * Turns pasted text into a scenario and tries it on a separate cluster, so that the running one is replaced only by
 * something that works, and every difference can be named beforehand.
 */
import { t } from '@lingui/core/macro';
import { composeText } from '../../content/import/compose-text.ts';
import { problemsInCopy } from '../../content/import/problems-in-copy.ts';
import { readDockerOutput } from '../../content/import/read-docker-output.ts';
import { scenarioFromDocker } from '../../content/import/scenario-from-docker.ts';
import { hostsNamed } from '../../content/scenarios/scenarios.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import type { ImportPlan } from '../../protocol/worker-messages.ts';
import { CallError, type SessionPlatform } from '../platform.ts';
import type { World } from '../simulation/world.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { CommandRunner } from '../terminals/command-runner.ts';
import { DEPLOY_COMMAND, withComposeFile } from './scenario-from-compose.ts';

const MAX_COMPOSE_FILE = 500_000;
const DEPLOY_SECONDS = 60;
const SETTLING_TIME = 15_000_000;
/** Wide enough that no message of the deployment is wrapped. */
const COLUMNS = 2000;

/** Throws a `CallError` with the cause if the text cannot be imported. */
export async function readImport({ text = '' }: ImportRequest, platform: SessionPlatform): Promise<ImportPlan> {
  const notes: string[] = [];
  const compose = composeText(text);
  if (!compose) {
    const start = describedSwarm(text, notes);
    notes.push(...problemsIn(platform.createWorld(start)));
    return { start, notes };
  }
  if (compose.file.length > MAX_COMPOSE_FILE)
    throw new CallError(t`The Compose file is longer than ${MAX_COMPOSE_FILE} characters.`);
  const swarm = readDockerOutput(compose.rest).ok ? describedSwarm(compose.rest, notes) : defaultSwarm();
  const start = withComposeFile(swarm, compose.file, notes);
  const world = platform.createWorld(start);
  const driver = new WorldDriver(world, { turn: () => platform.turn() });
  const runner = new CommandRunner(driver, start.hosts, start.files);
  const { exit, screen } = await runner.run(start.hosts[0]!.name, DEPLOY_COMMAND, COLUMNS, DEPLOY_SECONDS);
  const messages = screen.filter((line) => !/^(Creating |Since --detach=false |In a future release|$)/.test(line));
  if (exit !== 0) {
    const reason = messages.join('\n').replace(/\bline (\d+)/g, (_, line) => `line ${Number(line) + compose.offset}`);
    throw new CallError(t`Docker cannot deploy this Compose file: ${reason}`);
  }
  await driver.advance(world.now + SETTLING_TIME);
  return { start, command: DEPLOY_COMMAND, notes: [...notes, ...messages, ...problemsIn(world)] };
}

function defaultSwarm(): Start {
  return {
    name: 'pasted',
    title: t`Imported stack`,
    seed: 41,
    profile: 'docker',
    hosts: hostsNamed(5),
    managers: 3,
    workers: 2,
    services: [],
  };
}

function describedSwarm(text: string, notes: string[]): Start {
  const read = readDockerOutput(text);
  if (!read.ok) throw new CallError(read.message);
  notes.push(...read.notes);
  let { nodes } = read.objects;
  if (nodes.length === 0) {
    notes.push(t`No nodes were described, so the services run on three managers and two workers.`);
    nodes = hostsNamed(5).map(({ name }, index) => ({
      Spec: { Role: index < 3 ? 'manager' : 'worker' },
      Description: { Hostname: name },
    }));
  }
  const result = scenarioFromDocker({ ...read.objects, nodes });
  if (!result.ok) throw new CallError(result.message);
  notes.push(...result.notes);
  return result.start;
}

const problemsIn = (world: World): string[] => problemsInCopy(world.events(), world.snapshot());
