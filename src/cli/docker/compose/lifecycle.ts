/**
 * Lifecycle commands for a project's containers: `down`, `start`, `stop`, `restart`, `kill`, `pause`, `unpause`, `rm`,
 * `wait`.
 * Source: `compose: pkg/compose/down.go, start.go, stop.go, restart.go, kill.go, pause.go, remove.go, wait.go`.
 */

import type { ContainerInspect, ContainerSummary } from '../../../docker/engine-api.ts';
import { imageOf, type Project } from '../../compose/project/project.ts';
import { inDependencyOrder, withSelected } from '../../compose/project/selection.ts';
import { orFail } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { waitForExit } from '../container/wait-for-exit.ts';
import { confirm } from '../prompt.ts';
import { containersOf, lineOf, nameOf, orphansOf, serviceOf } from './containers.ts';
import { downFlags, killFlags, restartFlags, rmFlags, timeout } from './flags.ts';
import { removeNetwork, removeUnlessUsed } from './networks-and-volumes.ts';
import { type Operation, projectOrName, runOperation, withProgress } from './operation.ts';
import { projectFromLabels } from './project-from-labels.ts';
import { startContainers } from './start.ts';
import { allOf, stopAndRemove, stopContainer } from './stop-and-remove.ts';

/** Loads the project from its files, or reconstructs the named one from labels. */
async function loadProject(context: CommandContext, services: readonly string[]): Promise<Project> {
  const { project, name } = await projectOrName(context, services);
  return project ?? orFail(withSelected(await projectFromLabels(context.api, name), services));
}

/** Returns null if `--timeout` is not given. */
function timeoutSecondsOf({ flags }: CommandContext): number | null {
  return flags.changed(timeout) ? flags.get(timeout) : null;
}

export async function down(context: CommandContext): Promise<number> {
  const { api, args, flags } = context;
  const rmi = flags.get(downFlags.rmi);
  if (!['', 'all', 'local'].includes(rmi)) return context.fail(`invalid value for --rmi: "${rmi}"`);
  const given = await projectOrName(context);
  const project = given.project ?? (await projectFromLabels(api, given.name));
  const unknown = args.find((name) => !project.services.has(name));
  if (unknown !== undefined && given.project) return context.fail(`no such service: ${unknown}: not found`);
  const removesOrphans = flags.get(downFlags.removeOrphans);
  const containers = await containersOf(api, project.name, { all: true, ...(removesOrphans && { oneOff: 'too' }) });
  await withProgress(context, 'Running', async (progress) => {
    const operation = runOperation(context, project, progress);
    const options = { seconds: timeoutSecondsOf(context), volumes: flags.get(downFlags.volumes) };
    await inDependencyOrder(project.services, 'backward', async (name) => {
      if (args.length > 0 && !args.includes(name)) return;
      await allOf(
        containers.filter((one) => serviceOf(one) === name).map((one) => stopAndRemove(operation, one, options)),
      );
    });
    if (removesOrphans)
      await allOf(orphansOf(project, containers).map((one) => stopAndRemove(operation, one, options)));
    const isAnythingGone = await removeSharedResources(operation, rmi, options.volumes);
    if (isAnythingGone || containers.length > 0) return;
    const warning = `Warning: No resource found to remove for project "${project.name}".`;
    operation.warn(warning);
    context.reports.reportIfUnchanged(warning);
  });
  return 0;
}

/** Removes the networks and whatever the flags select. Returns false if there was nothing to remove. */
async function removeSharedResources(operation: Operation, rmi: string, volumes: boolean): Promise<boolean> {
  const { api, project } = operation;
  const notExternal = <T extends { external: { external: boolean } }>(objects: ReadonlyMap<string, T>): [string, T][] =>
    [...objects].filter(([, { external }]) => !external.external);
  const networks = notExternal(project.networks).map(([key, { name }]) => removeNetwork(operation, key, name));
  const images = [...project.services]
    .filter(([, { image }]) => rmi === 'all' || (rmi === 'local' && image === ''))
    .map(([name]) => imageOf(project, name));
  const existingVolumes = volumes
    ? ((await api.get<{ Volumes: { Name: string }[] | null }>('/volumes')).Volumes ?? [])
    : [];
  const volumesToRemove = notExternal(project.volumes).filter(([, { name }]) =>
    existingVolumes.some(({ Name }) => Name === name),
  );
  const existed = await allOf([
    ...networks,
    ...[...new Set(images)].map((image) =>
      removeUnlessUsed(operation, `Image ${image}`, `/images/${image}`).then(() => true),
    ),
    ...volumesToRemove.map(([, { name }]) =>
      removeUnlessUsed(operation, `Volume ${name}`, `/volumes/${name}`).then(() => true),
    ),
  ]);
  return existed.some(Boolean);
}

/** Stops dependents before their dependencies. An empty list means all services. */
export async function stopServices(
  operation: Pick<Operation, 'api' | 'progress'>,
  project: Project,
  names: readonly string[],
  seconds: number | null,
): Promise<void> {
  const containers = await containersOf(operation.api, project.name, { all: true });
  await inDependencyOrder(project.services, 'backward', async (name) => {
    if (names.length > 0 && !names.includes(name)) return;
    await allOf(
      containers.filter((one) => serviceOf(one) === name).map((one) => stopContainer(operation, one, seconds)),
    );
  });
}

export async function stop(context: CommandContext): Promise<number> {
  const project = await loadProject(context, context.args);
  await withProgress(context, 'Stopping', (progress) =>
    stopServices(runOperation(context, project, progress), project, context.args, timeoutSecondsOf(context)),
  );
  return 0;
}

export async function start(context: CommandContext): Promise<number> {
  const project = await loadProject(context, context.args);
  await withProgress(context, 'Running', (progress) => startContainers(runOperation(context, project, progress)));
  return 0;
}

/** Also restarts the services whose `depends_on` names a restarted one with `restart: true`. */
export async function restart(context: CommandContext): Promise<number> {
  const { api, args, flags } = context;
  const project = await loadProject(context, []);
  orFail(withSelected(project, args));
  const names = new Set(args.length > 0 ? args : project.services.keys());
  const isDependent = (name: string): boolean =>
    [...(project.services.get(name)?.depends_on ?? [])].some(
      ([other, dependency]) => dependency.restart && names.has(other),
    );
  if (!flags.get(restartFlags.noDeps))
    for (const name of project.services.keys()) if (isDependent(name)) names.add(name);
  const containers = await containersOf(api, project.name, { all: true, services: [...names] });
  await withProgress(context, 'Restarting', (progress) =>
    inDependencyOrder(project.services, 'forward', async (name) => {
      const serviceContainers = containers.filter((one) => serviceOf(one) === name);
      await allOf(
        serviceContainers.map(async (container) => {
          progress.event({ id: lineOf(container), status: 'working', statusText: 'Restarting' });
          const seconds = timeoutSecondsOf(context);
          const query = { t: seconds === null ? undefined : String(seconds) };
          await api.post(`/containers/${container.Id}/restart`, { query });
          progress.event({ id: lineOf(container), status: 'done', statusText: 'Started' });
        }),
      );
    }),
  );
  return 0;
}

/** Applies an action to all the containers at once, with a line of progress for each. */
async function forEachContainer(
  context: CommandContext,
  title: string,
  containers: readonly ContainerSummary[],
  statusTexts: { doing?: string; done: string },
  act: (container: ContainerSummary) => Promise<unknown>,
): Promise<void> {
  await withProgress(context, title, (progress) =>
    allOf(
      containers.map(async (container) => {
        const id = lineOf(container);
        if (statusTexts.doing) progress.event({ id, status: 'working', statusText: statusTexts.doing });
        await act(container);
        progress.event({ id, status: 'done', statusText: statusTexts.done });
      }),
    ),
  );
}

export async function kill(context: CommandContext): Promise<number> {
  const { api, args, flags } = context;
  const project = await loadProject(context, args);
  const running = await containersOf(api, project.name, { oneOff: 'too', services: args });
  const known = flags.get(killFlags.removeOrphans)
    ? running
    : running.filter((one) => project.services.has(serviceOf(one)));
  if (known.length === 0) {
    context.err('no container to kill');
    return 0;
  }
  const query = { signal: flags.get(killFlags.signal) };
  await forEachContainer(context, 'Killing', known, { doing: 'Killing', done: 'Killed' }, ({ Id }) =>
    api.post(`/containers/${Id}/kill`, { query }),
  );
  return 0;
}

async function pauseOrUnpause(context: CommandContext, action: 'pause' | 'unpause'): Promise<number> {
  const { api, args } = context;
  const project = await loadProject(context, args);
  const containers = await containersOf(api, project.name, { services: args });
  const title = action === 'pause' ? 'Pausing' : 'Running';
  const done = action === 'pause' ? 'Paused' : 'Unpaused';
  await forEachContainer(context, title, containers, { done }, ({ Id }) => api.post(`/containers/${Id}/${action}`));
  return 0;
}

export const pause = (context: CommandContext): Promise<number> => pauseOrUnpause(context, 'pause');
export const unpause = (context: CommandContext): Promise<number> => pauseOrUnpause(context, 'unpause');

export async function rm(context: CommandContext): Promise<number> {
  const { api, args, err, flags, out } = context;
  const project = await loadProject(context, args);
  if (flags.get(rmFlags.stop))
    await withProgress(context, 'Stopping', (progress) => stopServices({ api, progress }, project, args, null));
  const all = await containersOf(api, project.name, { all: true, services: args });
  const stopped = all.filter(({ State }) => State !== 'running' && State !== 'paused');
  if (stopped.length === 0) {
    err('No stopped containers\n');
    return 0;
  }
  const question = `Going to remove ${stopped.map(nameOf).join(', ')}`;
  if (flags.get(rmFlags.force)) out(`${question}\n`);
  else if (!(await confirm(context, question))) return 0;
  const query = { force: flags.get(rmFlags.force), v: flags.get(rmFlags.volumes) };
  await forEachContainer(context, 'Removing', stopped, { doing: 'Removing', done: 'Removed' }, ({ Id }) =>
    api.delete(`/containers/${Id}`, query),
  );
  return 0;
}

/** `docker compose wait`: ends with the last exit code. */
export async function wait(context: CommandContext): Promise<number> {
  const { api, args, out } = context;
  if (args.length === 0) return context.fail('"docker compose wait" requires at least 1 argument.');
  const { name } = await projectOrName(context);
  const containers = await containersOf(api, name, { services: args });
  if (containers.length === 0) return context.fail(`no containers for project "${name}"`);
  let status = 0;
  await allOf(
    containers.map(async ({ Id }) => {
      const { exit } = await waitForExit(api, Id, 'not-running');
      status = (await exit) ?? (await api.get<ContainerInspect>(`/containers/${Id}/json`)).State.ExitCode;
      out(`container "${Id}" exited with status code ${status}\n`);
    }),
  );
  return status;
}
