/**
 * Sets up a new simulation from its scenario: forms the swarm and creates the services with the requests a user would
 * send, and advances virtual time until everything runs. A prebuilt scenario skips the two slow parts of that, with
 * `prebuilt-gossip.ts` and `prebuilt-tasks.ts`.
 */

import type { Node, ServiceSpec } from '../docker/engine-api.ts';
import type { ApiRequest, ApiResponse } from '../protocol/api.ts';
import type { Micros } from '../protocol/events.ts';
import type { Start, StartHost, StartRequest, StartService } from '../protocol/start.ts';
import type { Cluster } from './cluster.ts';
import { milliseconds, seconds } from './kernel/time.ts';
import type { Manager } from './manager/manager.ts';
import { sharedEndpointsOf, withPrebuiltEndpoints, withPrebuiltGossip } from './prebuilt-gossip.ts';
import { scalePrebuilt } from './prebuilt-tasks.ts';
import { defineFailure, type PendingUpdate, storedSpec, withSpecs, withStatus } from './prebuilt-updates.ts';
import { between, type Progress } from './progress.ts';
import { type StoreObject, TaskState } from './store/objects.ts';
import type { StoreReader } from './store/store.ts';

/** A scenario that is not running after this much virtual time has failed. */
const FORMATION_TIMEOUT = seconds(300);
const POLL = milliseconds(100);
/** The time that services imported from another swarm get to come up. */
const SETTLING_TIME = seconds(15);
/** The time that an example's running servers get to open their ports. */
const WARM_UP_TIME = seconds(5);
/** The time for the agents to receive and save the assignments of copied tasks. */
const ASSIGNMENT_TIME = milliseconds(200);
/** Docker's default. The daemon ignores a subnet size that comes without a pool. */
const DEFAULT_ADDRESS_POOL = '10.0.0.0/8';
/**
 * Up to this many workers join one by one. More join in groups, because gossip would otherwise announce each to
 * everyone separately.
 */
const MAX_SERIAL_JOINS = 50;
const MANY_AT_ONCE = 100;

/** A request to a host's daemon. */
type DaemonRequest = ApiRequest & { readonly host: string };

/** Joined machines and running tasks count equally towards the progress. */
export function* formCluster(cluster: Cluster, start: Start): Progress {
  const [first] = start.hosts;
  if (!first || start.managers === 0) return;
  const joins = joinNodes(cluster, start);
  yield* between(0, 0.5, start.prebuilt ? withPrebuiltGossip(cluster, joins) : joins);
  for (const host of start.hosts) if (host.labels || host.availability) describeNode(cluster, first.name, host);
  powerOffHosts(cluster, start.hosts);
  // Creates the scenario's services, then the objects of its example and of its own requests.
  if (start.prebuilt) {
    const tasks = prebuildServices(cluster, first.name, start);
    yield* between(
      0.5,
      1,
      sharedEndpointsOf(start, cluster.formedWith) ? withPrebuiltEndpoints(cluster, tasks) : tasks,
    );
  } else
    for (const service of start.services) must(cluster, first.name, 'POST', '/services/create', serviceBody(service));
  if (start.example) {
    const requests = cluster.library
      .exampleRequests(start.example)
      .map((request) => withPinnedImage(cluster, first.name, request));
    makeObjects(cluster, first.name, requests);
  }
  const updates = makeObjects(cluster, first.name, start.requests ?? []);
  // Imported services may stay pending forever, as they did in their own swarm.
  if (start.requests) cluster.advance(cluster.now + SETTLING_TIME);
  else yield* between(0.5, 1, waitUntilRunning(cluster));
  restoreUpdates(cluster, updates);
  if (start.example) cluster.advance(cluster.now + WARM_UP_TIME);
}

/** Initialises the swarm on the first host, and joins the other managers and the workers. */
function* joinNodes(cluster: Cluster, start: Start): Progress {
  const [first, ...others] = start.hosts as [StartHost, ...StartHost[]];
  must(cluster, first.name, 'POST', '/swarm/init', {
    ListenAddr: '0.0.0.0:2377',
    AdvertiseAddr: first.address,
    DefaultAddrPool: start.subnetSize ? [DEFAULT_ADDRESS_POOL] : [],
    ...(start.subnetSize && { SubnetSize: start.subnetSize }),
  });
  const swarm = must(cluster, first.name, 'GET', '/swarm') as { JoinTokens: { Manager: string; Worker: string } };
  const { Manager, Worker } = swarm.JoinTokens;
  const joins = others.slice(0, start.managers - 1 + start.workers).map((host, i): DaemonRequest => {
    const body = {
      ListenAddr: '0.0.0.0:2377',
      AdvertiseAddr: host.address,
      RemoteAddrs: [`${first.address}:2377`],
      JoinToken: i < start.managers - 1 ? Manager : Worker,
    };
    return { host: host.name, method: 'POST', path: '/swarm/join', body };
  });
  const batchSize = start.workers > MAX_SERIAL_JOINS ? MANY_AT_ONCE : 1;
  for (const join of joins.slice(0, start.managers - 1)) mustAll(cluster, [join]);
  for (let from = start.managers - 1; from < joins.length; from += batchSize) {
    mustAll(cluster, joins.slice(from, from + batchSize));
    yield Math.min(1, (from + batchSize) / joins.length);
  }
}

/** Cuts the power of the hosts that start without it, and waits until the leader has marked their nodes as Down. */
function powerOffHosts(cluster: Cluster, hosts: readonly StartHost[]): void {
  const names = hosts.filter(({ poweredOff }) => poweredOff).map(({ name }) => name);
  if (names.length === 0) return;
  // A node gets its host name with its first session.
  waitFor(cluster, () => nodesIn(cluster).every(({ status }) => status.state === 'ready'));
  for (const name of names) cluster.kernel.because(0, () => cluster.machine(name)!.powerOff());
  waitFor(cluster, () =>
    nodesIn(cluster).every((node) => node.status.state === 'down' || !names.includes(node.description?.hostname ?? '')),
  );
}

const nodesIn = (cluster: Cluster) => [...(leaderOf(cluster)?.store.all('node') ?? [])];

/** Starts one task of each replicated service, and copies it. */
function* prebuildServices(cluster: Cluster, manager: string, { services }: Start): Progress {
  const batches = cluster.earlier.includes('copiesOnlyIdle') ? services.map((service) => [service]) : [services];
  for (const [index, batch] of batches.entries()) {
    const creations = batch.map((service): DaemonRequest => {
      const body = serviceBody({ ...service, replicas: Math.min(service.replicas ?? 1, 1) });
      return { host: manager, method: 'POST', path: '/services/create', body };
    });
    mustAll(cluster, creations);
    const growing = batch.filter(({ mode, replicas = 1 }) => mode !== 'global' && replicas > 1);
    if (growing.length === 0) continue;
    waitFor(cluster, () => runningShare(cluster) === 1);
    const leader = leaderOf(cluster)!;
    const sizes = new Map(growing.map(({ name, replicas }) => [leader.store.byName('service', name)!, replicas!]));
    yield* between(index / batches.length, (index + 1) / batches.length, scalePrebuilt(cluster, leader, sizes));
    // Waits until the store has replaced each one-replica service with its scaled version.
    waitFor(cluster, () => [...sizes.keys()].every((small) => leader.store.get('service', small.id) !== small));
  }
  cluster.advance(cluster.now + ASSIGNMENT_TIME);
}

/** Gives a node its initial labels and availability. */
function describeNode(
  cluster: Cluster,
  manager: string,
  { name, labels = {}, availability = 'active' }: StartHost,
): void {
  const nodes = must(cluster, manager, 'GET', '/nodes') as Node[];
  const node = nodes.find(({ Description }) => Description.Hostname === name);
  if (!node) return;
  const query = { version: String(node.Version?.Index ?? 0) };
  const body = { ...node.Spec, Labels: labels, Availability: availability };
  mustAll(cluster, [{ host: manager, method: 'POST', path: `/nodes/${node.ID}/update`, body, query }]);
}

/**
 * Creates networks, secrets, configs and services. An object that the daemon rejects is reported and skipped. Returns
 * the updates that are still to be restored.
 */
function makeObjects(cluster: Cluster, manager: string, requests: readonly StartRequest[]): PendingUpdate[] {
  const ids = new Map<string, string>();
  const updates: PendingUpdate[] = [];
  for (const request of requests) {
    const { method, path, body } = request;
    const isService = path === '/services/create';
    const pending = isService ? pendingUpdate(cluster, request, ids) : null;
    if (pending) defineFailure(cluster, pending);
    const sent = isService ? withIds(pending?.update.outdated?.spec ?? body, ids) : body;
    const { status, body: answer } = askAll(cluster, [{ host: manager, method, path, body: sent }])[0]!;
    const result = answer as { ID?: string; message?: string } | null;
    const name = (body as { Name?: unknown } | null)?.Name;
    if (status >= 400) reportRefusal(cluster, path, typeof name === 'string' ? name : '', result?.message ?? '');
    else if (pending) updates.push(pending);
    else if (typeof name === 'string' && result?.ID) ids.set(`${path} ${name}`, result.ID);
  }
  return updates;
}

function reportRefusal(cluster: Cluster, path: string, name: string, message: string): void {
  cluster.kernel.because(0, () => cluster.kernel.emit('start.refused', undefined, [], { path, name, message }));
}

/** Returns null for an invalid body too, which the daemon then rejects. */
function pendingUpdate(
  cluster: Cluster,
  { path, body, update }: StartRequest,
  ids: ReadonlyMap<string, string>,
): PendingUpdate | null {
  if (!update) return null;
  const { store } = leaderOf(cluster)!;
  const spec = storedSpec(store, withIds(body, ids));
  if (typeof spec === 'string') return null;
  const previousSpec = update.previousSpec ? storedSpec(store, withIds(update.previousSpec, ids)) : null;
  if (typeof previousSpec !== 'string') return { update, spec, previousSpec };
  reportRefusal(cluster, path, `${spec.annotations.name} (PreviousSpec)`, previousSpec);
  return { update, spec, previousSpec: null };
}

/** Updates in progress are released last, so that they are still in progress when the scenario opens. */
function restoreUpdates(cluster: Cluster, updates: readonly PendingUpdate[]): void {
  if (updates.length === 0) return;
  const write = (change: (store: StoreReader, update: PendingUpdate) => StoreObject[]): void => {
    const leader = leaderOf(cluster)!;
    // The objects are made from the store as it is, so no other write may come between.
    waitFor(cluster, () => leader.state.turns.length === 0 && leader.state.inFlight === null);
    leader.writePrebuilt(updates.flatMap((update) => change(leader.store, update)));
    cluster.advance(cluster.now + ASSIGNMENT_TIME);
  };
  write((store, update) => withSpecs(cluster, store, update));
  if (updates.some(({ update }) => update.outdated)) cluster.advance(cluster.now + SETTLING_TIME);
  write(withStatus);
}

/** Adds an image's digest and platforms as the client does. Otherwise the next `stack deploy` would replace every task. */
function withPinnedImage(cluster: Cluster, manager: string, request: StartRequest): StartRequest {
  const spec = request.body as ServiceSpec;
  const task = spec.TaskTemplate;
  const image = task?.ContainerSpec?.Image;
  if (image === undefined) return request;
  const found = must(cluster, manager, 'GET', `/distribution/${image}/json`) as {
    Descriptor: { digest: string };
    Platforms: { architecture: string; os: string }[];
  };
  const Platforms = found.Platforms.map(({ architecture, os }) => ({
    Architecture: architecture === 'arm' ? '' : architecture,
    OS: os,
  }));
  const TaskTemplate = {
    ...task,
    ContainerSpec: { ...task?.ContainerSpec, Image: `${image}@${found.Descriptor.digest}` },
    Placement: { ...task?.Placement, Platforms },
  };
  return { ...request, body: { ...spec, TaskTemplate } };
}

/** Returns a service's spec with the ids that its secrets and configs have in this swarm. */
function withIds(body: unknown, ids: ReadonlyMap<string, string>): unknown {
  const spec = structuredClone(body) as ServiceSpec;
  const container = spec.TaskTemplate?.ContainerSpec;
  for (const secret of container?.Secrets ?? [])
    secret.SecretID = ids.get(`/secrets/create ${secret.SecretName}`) ?? '';
  for (const config of container?.Configs ?? [])
    config.ConfigID = ids.get(`/configs/create ${config.ConfigName}`) ?? '';
  return spec;
}

function leaderOf(cluster: Cluster): Manager | null {
  return cluster.machines.find((machine) => machine.swarm.manager?.isLeading)?.swarm.manager ?? null;
}

/** Returns the fraction of desired tasks that are running. It is 1 only when every node that has power is ready too. */
function runningShare(cluster: Cluster): number {
  const leader = leaderOf(cluster);
  if (!leader) return 0;
  const { store } = leader;
  let ready = 0;
  for (const { status, description } of store.all('node')) {
    if (status.state === 'ready') ready++;
    else if (!cluster.start.hosts.some(({ name, poweredOff }) => poweredOff && name === description?.hostname))
      return 0;
  }
  let wanted = 0;
  let missing = 0;
  for (const service of store.all('service')) {
    const tasks = store.tasksOfService(service.id);
    const { mode } = service.spec;
    const count = mode.kind === 'replicated' ? mode.replicas : ready;
    wanted += count;
    missing += Math.max(0, count - tasks.length);
    for (const task of tasks) if (task.status.state < TaskState.running) missing++;
  }
  return missing === 0 ? 1 : Math.max(0, 1 - missing / wanted);
}

function serviceBody(service: StartService): unknown {
  const mode = service.mode === 'global' ? { Global: {} } : { Replicated: { Replicas: service.replicas ?? 1 } };
  const ports = service.publish?.map(({ published, target }) => ({
    Protocol: 'tcp',
    TargetPort: target,
    PublishedPort: published,
    PublishMode: 'ingress',
  }));
  return {
    Name: service.name,
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: service.image } },
    Mode: mode,
    ...(ports && { EndpointSpec: { Mode: 'vip', Ports: ports } }),
  };
}

/** Sends a request and lets time pass until it is answered. Returns the body. */
function must(cluster: Cluster, host: string, method: 'GET' | 'POST', path: string, body?: unknown): unknown {
  return mustAll(cluster, [{ host, method, path, body }])[0];
}

/** Like `must`, for several requests at once. */
function mustAll(cluster: Cluster, asks: readonly DaemonRequest[]): unknown[] {
  return askAll(cluster, asks).map(({ status, body }, i) => {
    const { host, method, path } = asks[i]!;
    if (status >= 400) throw new Error(`start: ${method} ${path} on ${host}: ${JSON.stringify(body)}`);
    return body;
  });
}

/** Sends requests and lets time pass until they are answered. */
function askAll(cluster: Cluster, asks: readonly DaemonRequest[]): ApiResponse[] {
  const ids = asks.map(({ host, ...request }) => cluster.request(host, request));
  const answers = new Map<number, ApiResponse>();
  waitFor(cluster, () => {
    for (const reply of cluster.takeReplies()) if (reply.type === 'response') answers.set(reply.id, reply.response);
    return ids.every((id) => answers.has(id));
  });
  return ids.map((id) => answers.get(id)!);
}

function waitFor(cluster: Cluster, done: () => boolean): void {
  const limit = cluster.now + FORMATION_TIMEOUT;
  while (!done()) poll(cluster, limit);
}

function* waitUntilRunning(cluster: Cluster): Progress {
  const limit = cluster.now + FORMATION_TIMEOUT;
  for (let running = runningShare(cluster); running < 1; running = runningShare(cluster)) {
    yield running;
    poll(cluster, limit);
  }
}

function poll(cluster: Cluster, limit: Micros): void {
  if (cluster.now > limit) throw new Error(`start: not there after ${FORMATION_TIMEOUT / 1e6} s`);
  cluster.advance(cluster.now + POLL, { stopOnReply: true });
}
