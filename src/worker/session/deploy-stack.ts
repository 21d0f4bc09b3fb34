/**
 * Deploys a stack for the scripting API. Host names, hardware and drivers are fixed when a cluster forms, so an
 * untouched cluster is formed again to suit the stack. Any other gets only what can be added while it runs. An
 * assumption is something that the stack needs and the import has supplied, such as a variable or a node label.
 */

import { t } from '@lingui/core/macro';
import { writeDotEnv } from '../../cli/compose/project/dot-env.ts';
import type { Node } from '../../docker/engine-api.ts';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { CallError } from '../../protocol/call-error.ts';
import { isWithin } from '../../protocol/host-files.ts';
import type { Assumption, Deployment, DeployRequest } from '../../protocol/import.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start, StartHost } from '../../protocol/start.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { CancelSource } from '../../shell/os/cancel.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import { Capture, nowhere, TextInput } from '../../shell/os/streams.ts';
import type { FileSystem } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';
import { type Project, readProject } from '../../stacks/import/project.ts';
import { folderOf, keyOf, keyOfGiven } from '../../stacks/import/project-files.ts';
import { deploymentError, PROGRESS_LINE } from '../../stacks/import/read-import.ts';
import { type StackScenario, scenarioForStack } from '../../stacks/import/scenario-for-stack.ts';
import { maskingRefusals } from '../../stacks/masking/masks.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { SessionContext } from './session-context.ts';

const ALREADY_EXISTS = 409;
const DAEMON_TIMEOUT_MICROS = 120_000_000;
/** The managers create the tasks and begin the updates within this time. */
const ORCHESTRATION_MICROS = 1_000_000;

/** Must run in `context.exclusive`. `reload` replaces the cluster. */
export async function deployStack(
  context: SessionContext,
  request: DeployRequest,
  reload: (start: Start) => Promise<void>,
): Promise<Deployment> {
  let { loaded } = context.current();
  let runner = await loaded.commands();
  const before = loaded.travel.shown.snapshot();
  // A `start` is the scenario from which a cluster was formed.
  const isUntouched = loaded.travel.branch.recording.inputs.length === 0 && !runner.hasRun && !loaded.start.imported;
  let host = managerOf(before);
  const disk = runner.host(host)!.files;
  const project = request.local ? localProject(request) : projectOnHost(request.paths, disk, host);
  const base = isUntouched ? loaded.start : { ...loaded.start, hosts: hostsOf(before), ...sizeOf(before) };
  const material = {
    files: [...project.files],
    stackFiles: project.stackFiles,
    env: request.env,
    choices: request.choices,
  };
  const stack = await maskingRefusals(material, async () => planStack(base, project, request));
  const { name, assumptions } = stack.start.imported!;
  const files = { ...loaded.start.files, ...stack.start.files };
  const notes = [...stack.notes];
  const earlier = loaded.start.imported?.assumptions ?? [];
  let applied = assumptions;
  if (isUntouched) {
    await reload({ ...stack.start, files });
    ({ loaded } = context.current());
    runner = await loaded.commands();
    await loaded.driver.advance(before.now);
    host = stack.start.hosts[0]!.name;
  } else {
    loaded.beforeInput();
    loaded.actions.announce({ kind: 'command', host, command: `docker stack deploy ${name}` });
    const supplied = await supplyWhileRunning(loaded, runner, host, base, stack.start, notes);
    // A placeholder from an earlier deployment is still an assumption.
    const find = (among: readonly Assumption[], id: string): Assumption | undefined =>
      among.find((one) => one.id === id);
    applied = assumptions.flatMap(({ id }) => find(supplied, id) ?? find(earlier, id) ?? []);
  }
  notes.push(...(await maskingRefusals(material, () => runDeployment(runner, host, stack, project))));
  // The failure test covers earlier stacks too, so it lists their assumptions as well.
  const all = new Map([...earlier, ...applied].map((assumption) => [assumption.id, assumption]));
  loaded.start = { ...loaded.start, files, imported: { ...stack.start.imported!, assumptions: [...all.values()] } };
  await loaded.driver.advance(loaded.driver.world.now + ORCHESTRATION_MICROS);
  return { name, assumptions: applied, notes };
}

function managerOf({ machines }: Snapshot): string {
  const managers = machines.filter(({ role, power, daemon }) => role === 'manager' && power && daemon === 'running');
  const manager = managers.find(({ isLeader }) => isLeader) ?? managers[0];
  if (!manager) throw new CallError(t`No manager is running, so there is no swarm to deploy on.`);
  return manager.name;
}

function localProject({ local, paths }: DeployRequest): Project {
  const project = readProject(local!);
  if (project?.swarm !== '') throw new CallError(t`${paths.join(', ')}: not a stack file`);
  return project;
}

/** The project is the host's home directory and the folders of the stack files. */
function projectOnHost(paths: readonly string[], disk: FileSystem, host: string): Project {
  const stackFiles = paths.map(keyOfGiven);
  const missing = stackFiles.find((key) => disk.read(resolvePath(HOME, key)) === null);
  if (missing !== undefined) throw new CallError(t`${missing}: no such file on ${host}`);
  const files = new Map<string, string>();
  const collect = (path: string): void => {
    const text = disk.read(path);
    if (text !== null) files.set(keyOf(path), text);
    else for (const name of disk.list(path) ?? []) collect(resolvePath(path, name));
  };
  for (const folder of [HOME, ...stackFiles.map(folderOf)]) collect(folder);
  return { files, stackFiles, source: stackFiles[0]!, swarm: '', candidates: [] };
}

function planStack(
  base: Start,
  project: Project,
  { name, env = {}, choices = {}, local }: DeployRequest,
): StackScenario {
  const dotEnv = keyOf(`${folderOf(project.stackFiles[0]!)}/.env`);
  const files = new Map(project.files);
  const lines = writeDotEnv(Object.entries(env));
  if (lines.length > 0) files.set(dotEnv, `${files.get(dotEnv) ?? ''}\n${lines}`);
  const source = name ?? project.source;
  const stack = scenarioForStack(base, { ...project, files, source }, { choices, asWritten: true }, false);
  const { imported } = stack.start;
  if (name !== undefined && imported!.name !== name)
    throw new CallError(t`"${name}" cannot be the name of this stack. Use "${imported!.name}".`);
  const unknown = Object.keys(choices).find((id) => !imported!.assumptions.some((one) => one.id === id));
  const ids = imported!.assumptions.map(({ id }) => id).join(', ');
  if (unknown !== undefined) throw new CallError(t`"${unknown}" is not among the assumptions of this stack: [${ids}]`);
  // `env` must not outlast this deployment, and the files of one host must not spread to the others.
  const isWritten = ([key]: [string, string]): boolean =>
    key !== dotEnv && (local !== undefined || !project.files.has(key) || project.stackFiles.includes(key));
  const written = Object.entries(stack.start.files!).filter(isWritten);
  if (local && project.files.has(dotEnv)) written.push([dotEnv, project.files.get(dotEnv)!]);
  return { ...stack, start: { ...stack.start, files: Object.fromEntries(written) } };
}

const managersFirst = ({ nodes }: Snapshot): Snapshot['nodes'] => [
  ...nodes.filter(({ role }) => role === 'manager'),
  ...nodes.filter(({ role }) => role === 'worker'),
];

function sizeOf({ nodes }: Snapshot): Pick<Start, 'managers' | 'workers'> {
  const managers = nodes.filter(({ role }) => role === 'manager').length;
  return { managers, workers: nodes.length - managers };
}

function hostsOf(snapshot: Snapshot): StartHost[] {
  return managersFirst(snapshot).map(({ machine: name, address, availability, labels, engineLabels }) => {
    const machine = snapshot.machines.find((one) => one.name === name);
    const { cpus, memoryBytes, architecture } = machine ?? {};
    const hardware = {
      ...(cpus && { cpus }),
      ...(memoryBytes && { memoryBytes }),
      ...(architecture && { architecture }),
    };
    return { name, address, availability, labels, ...(engineLabels && { engineLabels }), ...hardware };
  });
}

/** Adds files, folders, external objects and node labels. Returns the assumptions that now hold. */
async function supplyWhileRunning(
  { driver }: LoadedWorld,
  runner: CommandRunner,
  host: string,
  base: Start,
  wanted: Start,
  notes: string[],
): Promise<Assumption[]> {
  const snapshot = driver.world.snapshot();
  const callApi = async (request: ApiRequest): Promise<ApiResponse> => {
    const answer = driver.client(host).request(request);
    const isAnswered = await driver.settle(answer, driver.world.now + DAEMON_TIMEOUT_MICROS);
    if (!isAnswered) throw new CallError(t`the daemon does not answer`);
    const response = await answer.catch((error: Error) => Promise.reject(new CallError(error.message)));
    if (response.status >= 400 && response.status !== ALREADY_EXISTS)
      throw new CallError((response.body as { message: string }).message);
    return response;
  };
  const { assumptions } = wanted.imported!;
  // Create the external objects. One that exists needs no assumption, whose id is such as `external:secret db`.
  const unneeded = new Set<string>();
  for (const { method, path, body } of wanted.requests?.slice(base.requests?.length ?? 0) ?? [])
    if ((await callApi({ method, path, body })).status === ALREADY_EXISTS)
      unneeded.add(`external:${path.split('/')[1]!.slice(0, -1)} ${(body as { Name: string }).Name}`);
  // Add the node labels that are missing.
  for (const [index, { id, labels }] of managersFirst(snapshot).entries()) {
    const added = Object.entries(wanted.hosts[index]?.labels ?? {}).filter(([key]) => !Object.hasOwn(labels, key));
    if (added.length === 0) continue;
    const { Spec, Version } = (await callApi({ method: 'GET', path: `/nodes/${id}` })).body as Node;
    const body = { ...Spec, Labels: { ...labels, ...Object.fromEntries(added) } };
    await callApi({ method: 'POST', path: `/nodes/${id}/update`, query: { version: String(Version?.Index) }, body });
  }
  // Write the files and bind-mount paths to every host. A placeholder never replaces a real file.
  const placeholders = new Set(assumptions.filter(({ kind }) => kind === 'file').map(({ name }) => name));
  for (const key of placeholders)
    if (runner.host(host)!.files.read(resolvePath(HOME, key)) !== null) unneeded.add(`file:${key}`);
  const { paths = {}, sharedPaths = [] } = wanted.provisions ?? {};
  const isShared = (path: string): boolean => sharedPaths.some((folder) => isWithin(path, folder));
  for (const { name } of snapshot.machines) {
    const disk = runner.host(name)!.files;
    for (const [key, text] of Object.entries(wanted.files ?? {}))
      if (!unneeded.has(`file:${key}`)) overwriteFile(disk, resolvePath(HOME, key), text);
    const missing = Object.entries(paths).filter(([path]) => !isShared(path) && disk.modifiedAt?.(path) === null);
    for (const [path, text] of missing)
      if (text === null) disk.makeDirectory(path);
      else overwriteFile(disk, path, text);
  }
  // Some assumptions, such as shared storage, need a new cluster. Each of those gets a note.
  const changesVolume = (name: string, value: string): boolean =>
    name.startsWith('volume ') &&
    (value === 'shared') !== (base.provisions?.sharedVolumes ?? []).some((one) => name === `volume ${one}`);
  const canSupplyWhileRunning = ({ kind, name, value }: Assumption): boolean =>
    ['override', 'variable', 'file'].includes(kind) ||
    (kind === 'external' && !changesVolume(name, value)) ||
    (kind === 'label' && name.startsWith('node.')) ||
    (kind === 'bind' && value !== 'shared');
  const earlier = new Set(base.imported?.assumptions.map(({ id }) => id));
  for (const { id } of assumptions.filter((one) => !canSupplyWhileRunning(one) && !earlier.has(one.id)))
    notes.push(t`${id} was not supplied, because the swarm is already in use. Deploy this stack first.`);
  return assumptions.filter((one) => canSupplyWhileRunning(one) && !unneeded.has(one.id));
}

function overwriteFile(disk: FileSystem, path: string, text: string): void {
  if (disk.read(path) === text) return;
  for (let folder = parentOf(path); !disk.isDirectory(folder); folder = parentOf(folder)) disk.remove(folder);
  if (disk.isDirectory(path)) disk.remove(path);
  disk.write(path, text);
}

/** Deploys in a new shell, isolated from the script's variables and directory. Returns Docker's warnings. */
async function runDeployment(
  runner: CommandRunner,
  host: string,
  { command, start }: StackScenario,
  project: Project,
): Promise<string[]> {
  const { driver } = runner;
  const stderr = new Capture();
  const source = new CancelSource();
  const io = { stdin: new TextInput(''), stdout: nowhere, stderr, signal: source.signal };
  const ended = runner.createShell(host)!.execute(command, io);
  if (!(await driver.settle(ended, driver.world.now + DAEMON_TIMEOUT_MICROS))) {
    source.abort();
    throw new CallError(t`the daemon does not answer`);
  }
  const messages = stderr.text.split('\n').filter((line) => !PROGRESS_LINE.test(line));
  if ((await ended) !== 0) throw deploymentError(project, start.imported!.name, messages.at(-1) ?? '');
  return messages;
}
