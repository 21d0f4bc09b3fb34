/**
 * Turns pasted text or chosen files into a scenario and tries it on a separate cluster, so that the running one is
 * replaced only by something that works, and every difference can be named beforehand.
 */

import { t } from '@lingui/core/macro';
import { isIgnoredOption } from '../../cli/compose/property-notes.ts';
import { hostsNamed } from '../../content/scenarios/scenarios.ts';
import { CallError } from '../../protocol/call-error.ts';
import { ASSUMPTION_KINDS, type ImportRequest, isOverrideName } from '../../protocol/import.ts';
import { MAX_HOSTS, type Start } from '../../protocol/start.ts';
import type { ImportPlan } from '../../protocol/worker-messages.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { sandboxOf } from '../../sandbox/copy/sandbox.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { withDependencies } from '../dependencies/with-dependencies.ts';
import { problemsInCopy } from '../docker-output/problems-in-copy.ts';
import { readDockerOutput } from '../docker-output/read-docker-output.ts';
import { scenarioFromDocker } from '../docker-output/scenario-from-docker.ts';
import { maskingRefusals } from '../masking/masks.ts';
import { type CompletedProject, completeProject, withStackFile } from './complete/complete-project.ts';
import { stackDeployCommand } from './deploy/folder-stack.ts';
import { publishCommands, tryBuilds, withOwnCode } from './deploy/own-code.ts';
import { loginsFor } from './deploy/plan-project.ts';
import { type Project, readProject } from './project.ts';
import { MAX_FILE } from './project-files.ts';
import { isDockerfile } from './project-marks.ts';
import { refusalAt } from './refusal.ts';
import { importedSource, scenarioForStack } from './scenario-for-stack.ts';
import { serviceLines } from './service-lines.ts';

const DEPLOY_SECONDS = 60;
const MOST_ALTERNATIVES = 12;
const SETTLING_MICROS = 15_000_000;
/** Wide enough that no message of the deployment is wrapped. */
const COLUMNS = 2000;
/** The lines that every deployment prints. */
export const PROGRESS_LINE = /^(Creating |Since --detach=false |In a future release|$)/;

/** A plan, and the cluster on which it was tried. A stack has been deployed there for at least 15 seconds. */
export interface ImportTrial {
  plan: ImportPlan;
  world: World;
  /** Its `driver` advances `world`. */
  runner: CommandRunner;
}

/** Throws a `CallError` with the cause if the request cannot be imported. */
export async function tryImport(given: ImportRequest, platform: SandboxPlatform): Promise<ImportTrial> {
  checkChoices(given);
  checkName(given);
  const { request, changes } = given.buildsCode ? withStackFile(given) : { request: given, changes: [] };
  const project = readProject(request);
  const privateSources = { files: [...(project?.files ?? [])], choices: request.choices };
  const complete = (one: Project | null): CompletedProject | null =>
    // Pasted text is refused as Docker would refuse it, with the line.
    request.buildsCode && one && one.offset === undefined ? completeProject(one, request) : null;
  const masked = <T>(step: () => Promise<T>): Promise<T> => maskingRefusals(privateSources, step);
  if (!project || !request.buildsCode || request.stackFiles || project.candidates.length === 0)
    return masked(() => tryProject(project, complete(project), request, platform, changes));

  // No faulty stack file blocks the others, and one with the project's own code goes before one without.
  const alternatives = alternativesOf(project);
  const hasCode = [...project.files].some(([key, text]) => isDockerfile(key, text));
  const refusals = new Map<readonly string[], CallError>();
  for (const needsBuild of hasCode ? [true, false] : [false])
    for (const stackFiles of alternatives.filter((one) => !refusals.has(one))) {
      try {
        const trial = await masked(async () => {
          const completed = complete(readProject({ ...request, stackFiles }))!;
          return needsBuild && !completed.isBuilt
            ? null
            : tryProject(completed.project, completed, request, platform, changes);
        });
        if (!trial) continue;
        const passedOver = alternatives
          .slice(0, alternatives.indexOf(stackFiles))
          .filter(([file]) => file !== stackFiles[0]);
        trial.plan.changes!.push(...new Set(passedOver.flatMap((one) => refusalText(refusals.get(one)))));
        return trial;
      } catch (error) {
        if (!(error instanceof CallError)) throw error;
        refusals.set(stackFiles, error);
      }
    }
  // If the likeliest stack fails with its override file too, that error is shown.
  throw refusals.get(alternatives.findLast(([file]) => file === project.stackFiles[0])!);
}

/** Lists the stacks to try in turn. A stack file may be incomplete without its override file. */
function alternativesOf({ stackFiles, candidates }: Project): (readonly string[])[] {
  const plain = (files: readonly string[]): string[] => files.filter((file, at) => at === 0 || !isOverrideName(file));
  const all = [stackFiles, ...candidates.flatMap((files) => [plain(files), files])];
  return [...new Map(all.map((files) => [files.join(), files])).values()].slice(0, MOST_ALTERNATIVES);
}

function refusalText(refusal: CallError | undefined): string[] {
  const reason = refusal?.message.split('\n')[0];
  return reason ? [t`Another stack file is refused: ${reason}`] : [];
}

/** Builds the swarm on a new cluster and deploys the stack there. Without a project, only the swarm is copied. */
async function tryProject(
  given: Project | null,
  completed: CompletedProject | null,
  request: ImportRequest,
  platform: SandboxPlatform,
  changes: readonly string[],
): Promise<ImportTrial> {
  const notes: string[] = [];
  const project = completed?.project ?? given;
  // The nodes come from pasted output of Docker, if there is any. With a stack, a chosen node count overrides it.
  const description = project ? project.swarm : (request.text ?? '');
  const usesDescription = !project || (description !== '' && !request.nodes);
  const base = usesDescription ? describedSwarm(description, notes) : defaultSwarm(request);
  const swarm = { ...base, seed: request.seed ?? base.seed };
  const form = (start: Start) => {
    const world = platform.createWorld(start);
    return { start, world, runner: sandboxOf(world, start, {}, platform).runner };
  };
  if (!project) {
    const { world, runner } = form(swarm);
    return { plan: { start: swarm, notes: [...notes, ...problemsIn(world)] }, world, runner };
  }
  const stack = scenarioForStack(swarm, project, request, usesDescription && describesNodes(description));
  const { command, leftOut, needsName, builds } = stack;
  const { name } = stack.start.imported!;
  const host = stack.start.hosts[0]!.name;

  const supplied = withDependencies(stack.start, request.dependencies);
  let trial = form(request.buildsCode ? withOwnCode(supplied, builds, new Map()) : supplied);
  const failed = await tryBuilds(trial.runner, host, builds);
  const sound = builds.filter(({ image }) => !failed.has(image));
  if (failed.size > 0) {
    // The nodes get stand-ins for these images, so that the other services can run.
    trial = form(withOwnCode(supplied, builds, failed));
    await tryBuilds(trial.runner, host, sound);
  }
  const { start, world, runner } = trial;
  const deploy = stackDeployCommand(importedSource(start), loginsFor(sound).length > 0);
  const { exit, messages } = await runDeployment(runner, start, builds.length > 0 ? deploy : command);
  if (exit !== 0) throw deploymentError(project, name, messages.at(-1) ?? '');
  await runner.driver.advance(world.now + SETTLING_MICROS);
  // The page lists the notes as differences, and shows Docker's own warnings in its terminal.
  const warnings = messages.filter((line) => !request.buildsCode || !isIgnoredOption(line));
  // The problems of the user's own code are no differences, and the checklist shows them.
  notes.push(...stack.notes, ...(builds.length > 0 ? [] : [...warnings, ...problemsIn(world)]));
  const { candidates } = project;
  return {
    plan: {
      start,
      command,
      ...(builds.length > 0 && { buildCommands: [...publishCommands(sound), deploy] }),
      ...(request.buildsCode && {
        services: await serviceLines(runner, name, builds, failed),
        dockerfiles: completed?.dockerfiles ?? [],
        changes: [...changes, ...(completed?.changes ?? []), ...stack.changes],
      }),
      notes,
      ...(needsName && { needsName }),
      ...(leftOut && { leftOut }),
      ...(candidates.flat().length > 1 && { candidates }),
    },
    world,
    runner,
  };
}

export async function runDeployment(
  runner: CommandRunner,
  { hosts }: Start,
  command: string,
): Promise<{ exit: number | null; messages: string[] }> {
  const { exit, screen } = await runner.run(hosts[0]!.name, command, COLUMNS, DEPLOY_SECONDS);
  return { exit, messages: screen.filter((line) => !PROGRESS_LINE.test(line)) };
}

/** Validates the ids and sizes of the choices. An unused one is allowed, as one choice can make another unnecessary. */
function checkChoices({ choices = {} }: ImportRequest): void {
  for (const [id, value] of Object.entries(choices)) {
    if (!ASSUMPTION_KINDS.some((kind) => id.startsWith(`${kind}:`)))
      throw new CallError(t`"${id}" is not the id of an assumption, such as "variable:TAG".`);
    if (value.length > MAX_FILE) throw new CallError(t`The value for ${id} is longer than ${MAX_FILE} characters.`);
  }
}

/** Validates the stack's name, which Docker prefixes to all other names. The deployment checks their length. */
function checkName({ stackName: name }: ImportRequest): void {
  if (name === undefined || /^[a-z\d]+([-_]+[a-z\d]+)*$/i.test(name)) return;
  throw new CallError(t`"${name}" cannot be a stack's name. Use letters and digits, with - or _ between them.`);
}

/** Returns the error at the line of the stack file that defines the object which Docker's message names. */
export function deploymentError(project: Project, stack: string, message: string): CallError {
  const [, kind, name = ''] = /\b(service|network|secret|config) "?([\w.-]+)/.exec(message) ?? [];
  const key = name.startsWith(`${stack}_`) ? name.slice(stack.length + 1) : name;
  return refusalAt(project, kind ? [`${kind}s`, key] : [], message);
}

function defaultSwarm({ nodes = { managers: 3, workers: 2 } }: ImportRequest): Start {
  const { managers, workers } = nodes;
  if (![managers, workers].every(Number.isInteger) || managers < 1 || workers < 0 || managers + workers > MAX_HOSTS)
    throw new CallError(t`A swarm needs at least one manager, and can have at most ${MAX_HOSTS} nodes here.`);
  const hosts = hostsNamed(managers + workers);
  return {
    name: 'pasted',
    title: t`Imported stack`,
    seed: 41,
    profile: 'docker',
    hosts,
    managers,
    workers,
    services: [],
  };
}

function describesNodes(text: string): boolean {
  const read = readDockerOutput(text);
  return read.ok && read.objects.nodes.length > 0;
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
  notes.push(...result.notes);
  return result.start;
}

const problemsIn = (world: World): string[] => problemsInCopy(world.events(), world.snapshot());
