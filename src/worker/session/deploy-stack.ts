/**
 * Deploys a Compose stack on the session's cluster for the scripting API. Unlike a plain `docker stack deploy`, it
 * first supplies what the stack needs and its files lack, such as a variable, an external secret or a node label. Each
 * of those is an "assumption", with an id such as `external:secret db`.
 *
 * The stack is planned as a `Start`: a scenario that describes hosts and files. Host names, hardware and drivers are
 * fixed when a cluster forms, so a cluster that nobody has used yet is replaced by one formed from that plan. A cluster
 * in use gets only what can be added while it runs, and the result has a note for each assumption that is left out.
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
import { loadImage } from './load-images.ts';
import type { SessionContext } from './session-context.ts';

const ALREADY_EXISTS = 409;
const DAEMON_TIMEOUT_MICROS = 120_000_000;
/** The managers create the tasks and begin the updates within this time. */
const ORCHESTRATION_MICROS = 1_000_000;

/** Must run in `context.exclusive`. `reload` replaces the cluster with a new one. Throws `CallError` on a refusal. */
export async function deployStack(
  context: SessionContext,
  request: DeployRequest,
  reload: (start: Start) => Promise<void>,
): Promise<Deployment> {
  let { loaded } = context.current();
  let runner = await loaded.commands();
  const before = loaded.travel.shown.snapshot();
  const hasInputs = loaded.travel.branch.recording.inputs.some(({ kind }) => kind !== 'note');
  const isUntouched = !hasInputs && !runner.hasRun && !loaded.start.imported;
  let host = managerOf(before);
  const disk = runner.host(host)!.files;
  const project = request.local ? localProject(request) : projectOnHost(request.paths, disk, host);

  // 1. Plan the stack: for the cluster's original scenario, or if it is in use, for the nodes that it has now.
  const base = isUntouched ? loaded.start : { ...loaded.start, hosts: hostsOf(before), ...sizeOf(before) };
  // Errors may quote private values, so `maskingRefusals` removes from them those that it finds in these inputs.
  const userInput = {
    files: [...project.files],
    env: request.env,
    choices: request.choices,
  };
  const stack = await maskingRefusals(userInput, async () => planStack(base, project, request));
  const { name, assumptions } = stack.start.imported!;
  const files = { ...loaded.start.files, ...stack.start.files };
  const notes = [...stack.notes];
  const earlierAssumptions = loaded.start.imported?.assumptions ?? [];

  // 2. Supply the assumptions. A new cluster gets all of them, and is advanced to the time of the one it replaces.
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
    // An assumption that an earlier deployment applied is reported again, because the stack still depends on it.
    applied = assumptions.flatMap(({ id }) => withId(supplied, id) ?? withId(earlierAssumptions, id) ?? []);
  }

  // 3. Run `docker stack deploy`.
  notes.push(...(await maskingRefusals(userInput, () => runDeployment(runner, host, stack, project))));

  // 4. Record the stack in the scenario. Earlier stacks' assumptions stay, because the failure test covers those too.
  const byId = new Map([...earlierAssumptions, ...applied].map((assumption) => [assumption.id, assumption]));
  loaded.start = { ...loaded.start, files, imported: { ...stack.start.imported!, assumptions: [...byId.values()] } };
  await loaded.driver.advance(loaded.driver.world.now + ORCHESTRATION_MICROS);
  return { name, assumptions: applied, notes };
}

const withId = (assumptions: readonly Assumption[], id: string): Assumption | undefined =>
  assumptions.find((assumption) => assumption.id === id);

/** Returns the host of a running manager, preferably the leader. */
function managerOf({ machines }: Snapshot): string {
  const managers = machines.filter(({ role, power, daemon }) => role === 'manager' && power && daemon === 'running');
  const manager = managers.find(({ isLeader }) => isLeader) ?? managers[0];
  if (!manager) throw new CallError(t`No manager is running, so there is no swarm to deploy on.`);
  return manager.name;
}

/** Reads the project (the stack files and the files around them) that the script has sent from its own disk. */
function localProject({ local, paths }: DeployRequest): Project {
  const project = readProject(local!);
  // `swarm` is not empty if the input holds Docker's output about a swarm, which cannot be deployed.
  if (project?.swarm !== '') throw new CallError(t`${paths.join(', ')}: not a stack file`);
  return project;
}

/** Reads the project from a simulated host: all files below its home directory and the stack files' folders. */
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

/**
 * Returns `base` with the stack and its assumptions added, and the deploy command. The cluster is not changed. A file's
 * "key" is its path, relative if it is below the home directory.
 */
function planStack(
  base: Start,
  project: Project,
  { name, env = {}, choices = {}, local }: DeployRequest,
): StackScenario {
  // The request's variables are appended to a copy of `.env`, so that they override the ones in it.
  const dotEnv = keyOf(`${folderOf(project.stackFiles[0]!)}/.env`);
  const files = new Map(project.files);
  const envLines = writeDotEnv(Object.entries(env));
  if (envLines.length > 0) files.set(dotEnv, `${files.get(dotEnv) ?? ''}\n${envLines}`);
  const source = name ?? project.source;
  const stack = scenarioForStack(
    base,
    { ...project, files, source },
    { choices, ...(local?.stackFiles && { stackFiles: local.stackFiles }), asWritten: true },
    false,
  );
  const { imported } = stack.start;
  if (name !== undefined && imported!.name !== name)
    throw new CallError(t`"${name}" cannot be the name of this stack. Use "${imported!.name}".`);
  const unknown = Object.keys(choices).find((id) => !withId(imported!.assumptions, id));
  const ids = imported!.assumptions.map(({ id }) => id).join(', ');
  if (unknown !== undefined) throw new CallError(t`"${unknown}" is not among the assumptions of this stack: [${ids}]`);
  // The plan's files are written to every host. That excludes the extended `.env`, which is for this deployment only,
  // and the files that were read from one host, except the stack files. A local project gets its original `.env`.
  const isCopiedFromHost = (key: string): boolean => local === undefined && project.files.has(key);
  const isWritten = ([key]: [string, string]): boolean =>
    key !== dotEnv && (!isCopiedFromHost(key) || project.stackFiles.includes(key));
  const written = Object.entries(stack.start.files!).filter(isWritten);
  if (local && project.files.has(dotEnv)) written.push([dotEnv, project.files.get(dotEnv)!]);
  return { ...stack, start: { ...stack.start, files: Object.fromEntries(written) } };
}

/** Orders the nodes as `Start.hosts` lists them, so that the two lists can be matched by index. */
const managersFirst = ({ nodes }: Snapshot): Snapshot['nodes'] => [
  ...nodes.filter(({ role }) => role === 'manager'),
  ...nodes.filter(({ role }) => role === 'worker'),
];

function sizeOf({ nodes }: Snapshot): Pick<Start, 'managers' | 'workers'> {
  const managers = nodes.filter(({ role }) => role === 'manager').length;
  return { managers, workers: nodes.length - managers };
}

/** Describes the running swarm's nodes as the hosts of a scenario. */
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

/**
 * Adds to a running cluster what the scenario `planned` has beyond `base`. Returns the assumptions it has supplied,
 * and appends a note to `notes` for each new one that it cannot supply.
 */
async function supplyWhileRunning(
  loaded: LoadedWorld,
  runner: CommandRunner,
  host: string,
  base: Start,
  planned: Start,
  notes: string[],
): Promise<Assumption[]> {
  const { driver } = loaded;
  const snapshot = driver.world.snapshot();
  // Advances virtual time until the daemon answers. Throws on any error status except "already exists".
  const callApi: CallApi = async (request) => {
    const answer = driver.client(host).request(request);
    const isAnswered = await driver.settle(answer, driver.world.now + DAEMON_TIMEOUT_MICROS);
    if (!isAnswered) throw new CallError(t`the daemon does not answer`);
    const response = await answer.catch((error: Error) => Promise.reject(new CallError(error.message)));
    if (response.status >= 400 && response.status !== ALREADY_EXISTS)
      throw new CallError((response.body as { message: string }).message);
    return response;
  };
  const { assumptions } = planned.imported!;
  // The ids of the assumptions that are not needed, because the cluster has the real object or file.
  const existingIds = new Set(await createExternalObjects(callApi, base, planned));
  await addNodeLabels(callApi, snapshot, planned);
  const placeholderKeys = new Set(assumptions.filter(({ kind }) => kind === 'file').map(({ name }) => name));
  for (const key of placeholderKeys)
    if (runner.host(host)!.files.read(resolvePath(HOME, key)) !== null) existingIds.add(`file:${key}`);
  for (const { name } of snapshot.machines) writePlannedFiles(runner.host(name)!.files, planned, existingIds);

  const earlierIds = new Set(base.imported?.assumptions.map(({ id }) => id));
  const unsupplied = assumptions.filter((one) => !canSupplyWhileRunning(one, base));
  for (const assumption of assumptions) {
    const image = imageNameOf(assumption);
    if (image && assumption.value === 'present' && !(await loadImage(loaded, snapshot, image)))
      unsupplied.push(assumption);
  }
  for (const { id } of unsupplied.filter(({ id }) => !earlierIds.has(id)))
    notes.push(t`${id} was not supplied, because the swarm is already in use. Deploy this stack first.`);
  return assumptions.filter((one) => !unsupplied.includes(one) && !existingIds.has(one.id));
}

const imageNameOf = ({ id }: Assumption): string | undefined => /^external:image (.+)/.exec(id)?.[1];

type CallApi = (request: ApiRequest) => Promise<ApiResponse>;

/** Sends the create requests that the plan has appended to `base`. Returns the assumption ids of existing objects. */
async function createExternalObjects(callApi: CallApi, base: Start, planned: Start): Promise<string[]> {
  const existingIds: string[] = [];
  for (const { method, path, body } of planned.requests?.slice(base.requests?.length ?? 0) ?? []) {
    const { status } = await callApi({ method, path, body });
    if (status !== ALREADY_EXISTS) continue;
    const objectKind = path.split('/')[1]!.slice(0, -1); // `/secrets/create` gives `secret`.
    existingIds.push(`external:${objectKind} ${(body as { Name: string }).Name}`);
  }
  return existingIds;
}

/** Gives each node the planned labels that it lacks. A label that it has keeps its value. */
async function addNodeLabels(callApi: CallApi, snapshot: Snapshot, planned: Start): Promise<void> {
  for (const [index, { id, labels }] of managersFirst(snapshot).entries()) {
    const added = Object.entries(planned.hosts[index]?.labels ?? {}).filter(([key]) => !Object.hasOwn(labels, key));
    if (added.length === 0) continue;
    const { Spec, Version } = (await callApi({ method: 'GET', path: `/nodes/${id}` })).body as Node;
    const body = { ...Spec, Labels: { ...labels, ...Object.fromEntries(added) } };
    await callApi({ method: 'POST', path: `/nodes/${id}/update`, query: { version: String(Version?.Index) }, body });
  }
}

/** Writes the plan's files and missing bind-mount sources to one host. Skips the placeholders in `existingIds`. */
function writePlannedFiles(disk: FileSystem, planned: Start, existingIds: ReadonlySet<string>): void {
  for (const [key, text] of Object.entries(planned.files ?? {}))
    if (!existingIds.has(`file:${key}`)) overwriteFile(disk, resolvePath(HOME, key), text);
  const { paths = {}, sharedPaths = [] } = planned.provisions ?? {};
  const isShared = (path: string): boolean => sharedPaths.some((folder) => isWithin(path, folder));
  const missing = Object.entries(paths).filter(([path]) => !isShared(path) && disk.modifiedAt?.(path) === null);
  for (const [path, text] of missing)
    if (text === null) disk.makeDirectory(path);
    else overwriteFile(disk, path, text);
}

/** Returns false for what is fixed when a cluster forms, such as host names, hardware, drivers and shared storage. */
function canSupplyWhileRunning({ id, kind, name, value }: Assumption, base: Start): boolean {
  if (kind === 'label') return name.startsWith('node.');
  if (kind === 'bind') return value !== 'shared';
  if (kind !== 'external') return ['override', 'variable', 'file'].includes(kind);
  // An image that an earlier deployment has put on the nodes stays there.
  if (name.startsWith('image '))
    return value === 'present' || withId(base.imported?.assumptions ?? [], id)?.value !== 'present';
  if (!name.startsWith('volume ')) return true;
  const isSharedNow = (base.provisions?.sharedVolumes ?? []).some((volume) => name === `volume ${volume}`);
  return (value === 'shared') === isSharedNow;
}

/** Writes a file, and first removes what is in its way: a file in place of a parent folder, or a folder at its path. */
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
  const cancellation = new CancelSource();
  const io = { stdin: new TextInput(''), stdout: nowhere, stderr, signal: cancellation.signal };
  const ended = runner.createShell(host)!.execute(command, io);
  if (!(await driver.settle(ended, driver.world.now + DAEMON_TIMEOUT_MICROS))) {
    cancellation.abort();
    throw new CallError(t`the daemon does not answer`);
  }
  const messages = stderr.text.split('\n').filter((line) => !PROGRESS_LINE.test(line));
  if ((await ended) !== 0) throw deploymentError(project, start.imported!.name, messages.at(-1) ?? '');
  return messages;
}
