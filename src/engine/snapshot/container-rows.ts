/**
 * Builds a snapshot's rows for a host's containers and volumes. A stand-in is the generic server that runs for an image
 * which is not simulated. `keep` returns the old value if the new one equals it.
 */

import { strayOptionIn } from '../../docker/stray-option.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { keep, keepList } from '../../lib/keep-rows.ts';
import { type ContainerView, type ProbeResult, SHOWN_PROBES, type VolumeView } from '../../protocol/snapshot.ts';
import { behaviourView } from '../runtime/behaviour-view.ts';
import { type Container, stoppingOf } from '../runtime/container.ts';
import { limitOf } from '../runtime/cpu.ts';
import { failedCheckOf } from '../runtime/exit-evidence.ts';
import type { ImageLibrary } from '../runtime/image-library.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { volumeKind } from '../runtime/volume-options.ts';
import { ANONYMOUS_VOLUME } from '../runtime/volumes.ts';

/** `known` are the rows of the previous snapshot. Unchanged rows are reused, and so is the list if all are. */
export function containerViews(
  library: ImageLibrary,
  containers: Iterable<Container>,
  known: ContainerView[],
): ContainerView[] {
  const views: ContainerView[] = [];
  for (const container of containers) {
    const shown = known[views.length];
    const isStandIn = library.runsStandIn(container);
    const ownPage = library.ownPageOf(container);
    const ownCode = library.runsOwnCode(container) || undefined;
    const holds = keep(shown?.holds, library.heldBy(container));
    const routes = keep(shown?.routes, library.routesOf(container));
    const upstreams = keep(shown?.upstreams, library.upstreamsOf(container));
    const isCurrent =
      shown &&
      shown.ownPage === ownPage &&
      shown.ownCode === ownCode &&
      shown.holds === holds &&
      shown.routes === routes &&
      shown.upstreams === upstreams &&
      describes(shown, container, isStandIn);
    views.push(isCurrent ? shown : containerView(container, isStandIn, { ownPage, ownCode, holds, routes, upstreams }));
  }
  return keepList(known, views);
}

function containerView(
  container: Container,
  isStandIn: boolean,
  {
    ownPage,
    ownCode,
    holds,
    routes,
    upstreams,
  }: Pick<ContainerView, 'ownPage' | 'ownCode' | 'holds' | 'routes' | 'upstreams'>,
): ContainerView {
  const { id, config, state, exitCode, taskId, startedAt, finishedAt } = container;
  const stopping = pendingStop(container);
  const takenPort = takenPortOf(container);
  return {
    id,
    name: config.name,
    image: config.image,
    state,
    exitCode,
    taskId,
    startedAt,
    finishedAt,
    ...(container.isRerun && { isRerun: true }),
    ...(takenPort && { takenPort }),
    ...(config.memoryBytes > 0 && { memoryLimit: config.memoryBytes }),
    ...(limitOf(container) > 0 && { cpuLimit: limitOf(container) }),
    ...(container.oomKilled && exitCode === 137 && { isOutOfMemory: true }),
    ...healthOf(container),
    ...(stopping && { stopping }),
    ...(container.processes[0]?.isFinishing && { isFinishing: true }),
    ...composeOf(config.labels),
    ...(taskId === null && strayOptionIn(config.command)),
    ...behaviourView(container, isStandIn),
    ...(container.execution && { execution: container.execution }),
    ...(ownPage && { ownPage }),
    ...(ownCode && { ownCode }),
    ...(container.wasOverloaded && { wasOverloaded: true }),
    ...(holds && { holds }),
    ...(routes && { routes }),
    ...(upstreams && { upstreams }),
  };
}

/** Reads the labels that Docker Compose sets. A container of `docker compose run` uses its own name. */
function composeOf(labels: Readonly<Record<string, string>>): Pick<ContainerView, 'compose'> {
  const service = labels['com.docker.compose.service'];
  if (service === undefined || labels['com.docker.compose.oneoff'] === 'True') return {};
  return { compose: { service, number: Number(labels['com.docker.compose.container-number'] ?? 1) } };
}

/** Returns true if the row still matches the container. */
function describes(view: ContainerView, container: Container, isStandIn: boolean): boolean {
  const { health, probes, failedCheck } = healthOf(container);
  return (
    view.id === container.id &&
    view.state === container.state &&
    view.startedAt === container.startedAt &&
    view.finishedAt === container.finishedAt &&
    view.exitCode === container.exitCode &&
    deepEqual(view.execution, container.execution) &&
    Boolean(view.standIn) === isStandIn &&
    (!isStandIn || view.standInPorts?.length === container.listening.length) &&
    view.takenPort === takenPortOf(container) &&
    (view.memoryLimit ?? 0) === container.config.memoryBytes &&
    (view.cpuLimit ?? 0) === limitOf(container) &&
    view.health === health &&
    view.probes?.join() === probes?.join() &&
    view.failedCheck?.output === failedCheck?.output &&
    view.stopping?.killAt === pendingStop(container)?.killAt &&
    view.isFinishing === container.processes[0]?.isFinishing &&
    view.name === container.config.name
  );
}

function takenPortOf({ state, error }: Container): number | undefined {
  const match = state === 'created' && /:(\d+) failed: port is already allocated/.exec(error);
  return match ? Number(match[1]) : undefined;
}

const pendingStop = (container: Container): ContainerView['stopping'] =>
  container.state === 'running' ? stoppingOf(container) : undefined;

/** Returns the container's health status, if it has a health check. */
function healthOf(container: Container): Pick<ContainerView, 'health' | 'probes' | 'failedCheck'> {
  const { status } = container.health;
  if (status === 'none') return {};
  const failedCheck = failedCheckOf(container);
  return { health: status, probes: probesOf(container), ...(failedCheck && { failedCheck }) };
}

/** The log outlives a restart, so only the checks of this run are taken. */
function probesOf({ health: { log = [], failingStreak }, config, startedAt }: Container): ProbeResult[] {
  const start = startedAt ?? 0;
  const shown = log.slice(-SHOWN_PROBES).filter(({ endedAt }) => endedAt > start);
  return shown.map(({ exitCode, endedAt }, at) => {
    if (exitCode === 0) return 'passed';
    const isEarly = endedAt - start < (config.health?.startPeriod ?? 0);
    // A failure within the start period is ignored, unless it is part of the current failing streak.
    return isEarly && at < shown.length - failingStreak ? 'ignored' : 'failed';
  });
}

export function volumeViews({
  state: { volumes, containers },
  mounts,
  volumes: store,
  library,
}: Runtime): VolumeView[] {
  const users = new Map<string, string[]>();
  for (const { id, config } of containers.values())
    for (const { type, source } of config.mounts)
      if (type === 'volume') users.set(source, [...(users.get(source) ?? []), id]);
  return [...volumes.values()].map((volume) => {
    const kind = volumeKind(volume);
    const { tree, path: root } = mounts.filesOf(volume);
    const files = Object.entries(tree).filter(([path]) => path.startsWith(`${root}/`));
    return {
      name: volume.name,
      anonymous: ANONYMOUS_VOLUME in volume.labels,
      createdAt: volume.createdAt,
      empty: files.length === 0,
      ...(files.length > 0 && { contents: library.dataIn(files) }),
      containers: users.get(volume.name) ?? [],
      ...(kind !== 'plain' && { mounts: kind }),
      ...(store.isShared(volume) && { shared: true }),
    };
  });
}
