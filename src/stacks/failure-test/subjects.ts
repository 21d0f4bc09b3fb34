/** Reads what the experiments need to know of each service. */

import { behaviourOf } from '../../docker/behaviour/labels.ts';
import type { Behaviour } from '../../docker/behaviour/settings.ts';
import type { ContainerInspect, Service, ServiceSpec } from '../../docker/engine-api.ts';
import type { Store } from '../../images/catalogue/stores.ts';
import { ASSUMED_CHECK } from '../../protocol/command-report.ts';
import type { NodeView, Snapshot } from '../../protocol/snapshot.ts';
import type { Trial } from '../../sandbox/copy/trial.ts';
import { type LiveTask, managerOf, type Standing, standingsOf } from '../../sandbox/observer/standing.ts';
import { hasDockerProvider } from './docker-client.ts';
import { readStore } from './read-store.ts';

/** A service before the experiments. */
export interface Subject extends Standing {
  id: string;
  /** Without the stack's prefix. */
  name: string;
  spec: ServiceSpec;
  behaviour: Behaviour;
  store: Store | null;
  /** Its members share this object. */
  cluster: StoreCluster | null;
  /** Its health check passes only by assumption. */
  isCheckAssumed: boolean;
  /** It is the user's own program, which really runs on Node.js. */
  isOwnCode: boolean;
  /** It is a Traefik that reads Docker's API. */
  isDockerClient: boolean;
  /** The nodes that could take one more of its tasks. */
  room: readonly NodeView[];
}

/** Servers that replicate each other's data. Each task is a member. */
export interface StoreCluster {
  serviceIds: readonly string[];
  size: number;
  /** It works while this many members do. */
  needed: number;
}

export const inspect = (trial: Trial, { machine, container }: LiveTask): ContainerInspect | null =>
  trial.get<ContainerInspect>(machine, `/containers/${container.id}/json`);

export function storeIn(trial: Trial, task: LiveTask): Store | null {
  const details = inspect(trial, task);
  return details && readStore(trial, task.machine, details);
}

/** Returns the image without the digest that Docker has added. */
export const writtenImage = ({ spec, service }: Subject): string =>
  spec.Labels?.['com.docker.stack.image'] ?? service.image.replace(/@.*/, '');

export function readSubjects(trial: Trial, nameOf: (service: string) => string): Subject[] {
  const snapshot = trial.world.snapshot();
  const subjects = [...standingsOf(snapshot).values()].map((standing): Subject => {
    const { id, name } = standing.service;
    const [first] = standing.live;
    const spec = trial.get<Service>(managerOf(snapshot), `/services/${id}`)!.Spec;
    const details = first && inspect(trial, first);
    const labels = details?.Config.Labels ?? spec.TaskTemplate.ContainerSpec?.Labels;
    return {
      ...standing,
      id,
      name: nameOf(name),
      spec,
      behaviour: behaviourOf({ ...spec.Labels, ...labels }),
      store: first ? storeIn(trial, first) : null,
      cluster: null,
      isCheckAssumed: details?.State.Health?.Log?.at(-1)?.Output.includes(ASSUMED_CHECK) === true,
      isOwnCode: first?.container.ownCode === true,
      isDockerClient: Boolean(first && details && hasDockerProvider(trial, first.machine, details)),
      room: snapshot.nodes.filter((node) => first && trial.world.judgeNode(first.task.id, node.id)?.length === 0),
    };
  });
  for (const key of new Set(subjects.flatMap((one) => clusterKey(one) ?? []))) {
    const members = subjects.filter((one) => clusterKey(one) === key);
    const size = members.reduce((sum, { live }) => sum + live.length, 0);
    const needed = members[0]!.store!.cluster!.needs === 'one' ? 1 : Math.floor(size / 2) + 1;
    const cluster = { serviceIds: members.map(({ id }) => id), size, needed };
    if (size > 1) for (const member of members) member.cluster = cluster;
  }
  return subjects;
}

const clusterKey = ({ store, service }: Subject): string | null =>
  store?.cluster ? `${service.stack} ${store.family} ${store.cluster.name}` : null;

export function keepsMajority({ cluster }: Subject, snapshot: Snapshot): boolean {
  if (!cluster) return false;
  const standings = standingsOf(snapshot);
  return cluster.serviceIds.flatMap((id) => standings.get(id)?.live ?? []).length >= cluster.needed;
}

/** Returns the port of the swarm's own registry that an image comes from. */
export const registryPortOf = (image: string): number => Number(/^(?:127\.0\.0\.1|localhost):(\d+)\//.exec(image)?.[1]);

/** Returns the ids of the services from which a stack pulls its images. */
export function registriesOf({ services }: Snapshot, stack: string | undefined): Set<string> {
  const used = services.flatMap((one) => (one.stack === stack ? registryPortOf(one.image) : []));
  return new Set(
    services.flatMap(({ id, ports }) => (ports.some(({ published }) => used.includes(published)) ? id : [])),
  );
}

export const startsFirst = ({ spec }: Subject): boolean => spec.UpdateConfig?.Order === 'start-first';

/** Matches a constraint that only one node can meet. */
export const PIN = /node\.(hostname|id)\s*==/i;

/** Returns the ids of a service and of all whose calls lead to it. */
export function withCallers(id: string, { network, inferredCalls = [] }: Snapshot): Set<string> {
  const seen = (network?.connections ?? []).flatMap(({ from, to }) => (from && to ? { from: from.id, to: to.id } : []));
  const calls = [...seen, ...inferredCalls.filter(({ isOff }) => !isOff)];
  const found = new Set([id]);
  for (const one of found) for (const { from, to } of calls) if (to === one) found.add(from);
  return found;
}
