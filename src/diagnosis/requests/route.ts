/**
 * Reduces the hops of a request to its route, for the views: where it entered, which task was chosen, and where it
 * stopped. A hop's `room` is its network stage, such as `nat`, `ipvs` or `wire`.
 */
import type { Micros, ObjectRef } from '../../protocol/events.ts';
import type { FlowView, Hop } from '../../protocol/network-view.ts';
import type { ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { withoutIds } from '../../protocol/task-slot.ts';
import { addressOf, containerName } from './names.ts';

/**
 * How the request finds its task: the routing mesh, a port bound to one container, a port that leads to neither (so
 * far), a service's virtual IP, or a container's own address. `none` means that it was addressed to nothing in the
 * cluster.
 */
export type Via = 'mesh' | 'host-port' | 'port' | 'vip' | 'direct' | 'none';

/** The part of the route in which a request was dropped. */
export type Segment = 'client' | 'to-entry' | 'entry' | 'overlay' | 'task';

export interface RouteTask {
  ref: ObjectRef;
  name: string;
  /** Null until the packet has been addressed to a node. */
  machine: string | null;
}

export interface Route {
  flow: FlowView;
  status: 'answered' | 'failed' | 'pending';
  via: Via;
  /** The node whose published port or load balancer handles the request. */
  entry: string | null;
  task: RouteTask | null;
  service: ServiceView | undefined;
  /** The outbound hops of the last connection attempt. */
  attempt: readonly Hop[];
  lookup: Hop | undefined;
  balancing: Hop | undefined;
  tunnel: Hop | undefined;
  delivery: Hop | undefined;
  /** The drop that the request has not recovered from. */
  drop: { hop: Hop; segment: Segment } | null;
  /** Set if a retransmission was balanced afresh: how long after the first packet, and the route that was given up. */
  retry: { after: Micros; lost: Route } | null;
}

const connectionErrors = ['timed out', 'connection reset', 'connection refused'] as const;

/** Returns the error that the client saw, if the request ended with one after it was sent. */
export const connectionError = ({ outcome }: FlowView) => connectionErrors.find((error) => error === outcome);

export function routeOf(snapshot: Snapshot, flow: FlowView): Route {
  const attempt = lastAttempt(flow.hops);
  const via = viaOf(snapshot, flow, attempt);
  const entry = entryOf(snapshot, flow, attempt, via);
  const balancing = attempt.find((hop) => hop.candidates !== undefined);
  const tunnel = attempt.find((hop) => hop.encapsulation !== undefined);
  const task = taskOf(snapshot, attempt, balancing, tunnel);
  const dropped = unrecoveredDrop(flow);
  const delivery = attempt.find(({ result }) => result === 'delivered');
  const hasReturned = flow.hops.some(
    ({ way, room, step }) => way === 'back' && room === 'client' && delivery && step > delivery.step,
  );
  // A held connection that is closed during a later request ends in the state `failed`, although it was answered.
  const wasClosed = flow.state === 'failed' && hasReturned && !dropped && !connectionError(flow);
  const isAnswered = flow.state === 'done' || flow.state === 'held' || wasClosed;
  const unansweredStatus = flow.state === 'failed' ? 'failed' : 'pending';
  return {
    flow,
    status: isAnswered ? 'answered' : unansweredStatus,
    via,
    entry,
    task,
    service: serviceOf(snapshot, flow, task, via),
    attempt,
    lookup: flow.hops.findLast(({ room }) => room === 'resolver'),
    balancing,
    tunnel,
    delivery,
    drop: dropped && !isAnswered ? { hop: dropped, segment: segmentOf(dropped, entry) } : null,
    retry: retryOf(snapshot, flow),
  };
}

/** Returns the route as it was at this hop. A later attempt may go to another task. */
export const routeUpTo = (snapshot: Snapshot, flow: FlowView, last: Hop): Route =>
  routeOf(snapshot, { ...flow, state: 'out', hops: flow.hops.filter(({ step }) => step <= last.step) });

function retryOf(snapshot: Snapshot, flow: FlowView): Route['retry'] {
  const index = flow.hops.findLastIndex(({ ruleCode }) => ruleCode.code === 'rebalance');
  if (index < 1) return null;
  const lost = routeUpTo(snapshot, flow, flow.hops[index - 1]!);
  return { after: flow.hops[index]!.at - flow.openedAt, lost };
}

/** Returns the last attempt's hops. A client retries with a name's next address, or with a newly balanced SYN. */
function lastAttempt(hops: readonly Hop[]): Hop[] {
  const outbound = hops.filter(({ way }) => way === 'out');
  const delivered = outbound.findIndex(({ result }) => result === 'delivered');
  const first = delivered < 0 ? outbound : outbound.slice(0, delivered + 1);
  const start = first.findLastIndex(({ room }) => room === 'client');
  return start < 0 ? [] : first.slice(start);
}

function unrecoveredDrop({ hops }: FlowView): Hop | undefined {
  const index = hops.findLastIndex(({ result }) => result === 'dropped');
  const drop = hops[index];
  const hasRecovered = hops.slice(index + 1).some(({ way, room }) => way === drop?.way && room !== 'wire');
  return hasRecovered ? undefined : drop;
}

const taskWithId = ({ tasks }: Snapshot, id: string): TaskView | undefined => tasks.find((task) => task.id === id);

function machineAt({ machines }: Snapshot, address: string): string | null {
  return machines.find((machine) => machine.address === address)?.name ?? null;
}

/** A host also owns the gateway addresses of its bridges. */
const isAnsweredByHost = ({ room, result }: Hop): boolean => room === 'eth0' && result === 'delivered';

function viaOf(snapshot: Snapshot, flow: FlowView, attempt: readonly Hop[]): Via {
  const [client] = attempt;
  if (!client || client.result === 'dropped') return 'none';
  const nat = attempt.find(({ room, result }) => room === 'nat' && result === 'passed');
  if (nat)
    return nat.ruleCode.code === 'iptables' && nat.ruleCode.rule.startsWith('DOCKER-INGRESS') ? 'mesh' : 'host-port';
  if (attempt.some(({ room }) => room === 'lb')) return 'vip';
  if (client.network !== undefined) return 'direct';
  const address = addressOf(client.after.dst);
  const isHostLoopback = flow.origin.kind === 'host' && address.startsWith('127.');
  if (machineAt(snapshot, address) || attempt.some(isAnsweredByHost) || isHostLoopback) return 'port';
  return attempt.some(({ room, machine }) => machine !== '' && (room === 'task' || room === 'app')) ? 'direct' : 'none';
}

function entryOf(snapshot: Snapshot, { origin }: FlowView, attempt: readonly Hop[], via: Via): string | null {
  if (via === 'none') return null;
  const originMachine = origin.kind === 'outside' ? null : origin.machine;
  if (via === 'vip' || via === 'direct') return originMachine;
  return machineAt(snapshot, addressOf(attempt[0]?.after.dst ?? '')) ?? originMachine;
}

/** Returns the container that the packet reached, else the load balancer's choice, else the one it was tunnelled to. */
function taskOf(snapshot: Snapshot, attempt: readonly Hop[], balancing?: Hop, tunnel?: Hop): RouteTask | null {
  const chosen = balancing?.candidates?.find(({ endpoint }) => endpoint === balancing.choice);
  const reached = attempt.find(({ room, container }) => container !== undefined && (room === 'task' || room === 'app'));
  if (reached?.container)
    return {
      ref: reached.task ? `task:${reached.task}` : `container:${reached.container}`,
      name: chosen ? withoutIds(chosen.name) : containerName(snapshot, reached.container),
      machine: reached.machine,
    };
  const peer = tunnel?.encapsulation ? machineAt(snapshot, tunnel.encapsulation.outerDst) : null;
  if (chosen) {
    // A task's container is named SERVICE.SLOT.TASK_ID.
    const id = chosen.name.slice(chosen.name.lastIndexOf('.') + 1);
    return {
      ref: `task:${id}`,
      name: withoutIds(chosen.name),
      machine: peer ?? taskWithId(snapshot, id)?.machine ?? null,
    };
  }
  const address = addressOf(tunnel?.after.dst ?? '');
  const endpoint = snapshot.network?.endpoints.find(
    ({ machine, interfaces }) => machine === peer && interfaces.some((one) => one.address === address),
  );
  if (!endpoint) return null;
  const ref: ObjectRef = endpoint.task ? `task:${endpoint.task}` : `container:${endpoint.container}`;
  return { ref, name: withoutIds(endpoint.name), machine: peer };
}

function serviceOf(snapshot: Snapshot, flow: FlowView, task: RouteTask | null, via: Via): ServiceView | undefined {
  if (task?.ref.startsWith('container:')) return undefined;
  const owner = task && taskWithId(snapshot, task.ref.slice('task:'.length))?.serviceId;
  if (owner) return snapshot.services.find(({ id }) => id === owner);
  if (via === 'mesh' || via === 'host-port' || via === 'port')
    return snapshot.services.find(({ ports }) => ports.some(({ published }) => published === flow.target.port));
  return serviceNamed(snapshot, flow);
}

/** Finds the called service by name or alias. Stacks share aliases, so one on the client's networks comes first. */
export function serviceNamed({ services, network }: Snapshot, { origin, target }: FlowView): ServiceView | undefined {
  const wanted = target.host.toLowerCase().replace(/^tasks\./, '');
  const isWanted = (name: string): boolean => name.toLowerCase() === wanted;
  const client = network?.endpoints.find(
    ({ container }) => origin.kind === 'container' && container === origin.container,
  );
  const isShared = (id: string): boolean => client?.interfaces.some((one) => one.network === id) ?? false;
  return (
    services.find(({ name, networks }) =>
      networks?.some(({ id, aliases }) => isShared(id) && [name, ...aliases].some(isWanted)),
    ) ??
    services.find(({ name }) => isWanted(name)) ??
    services.find(({ networks }) => networks?.some(({ aliases }) => aliases.some(isWanted)))
  );
}

function segmentOf(hop: Hop, entry: string | null): Segment {
  if (entry === null) return 'client';
  if (hop.room === 'wire') return hop.encapsulation ? 'overlay' : 'to-entry';
  if (hop.room === 'task' || hop.room === 'app') return 'task';
  return hop.machine === entry ? 'entry' : 'overlay';
}

/** Returns true if the task that answered has ended since, and the load balancer that chose it has only others now. */
export function isOutdated({ network }: Snapshot, { status, balancing, task, service }: Route): boolean {
  if (!network || status !== 'answered' || !balancing || !task) return false;
  const listed = network.balancers.flatMap((one) =>
    one.machine === balancing.machine && one.service === service?.id ? one.destinations : [],
  );
  return listed.length > 0 && ![...listed, ...network.endpoints].some((one) => `task:${one.task}` === task.ref);
}

export const hasEnded = ({ state }: Pick<FlowView, 'state'>): boolean => state === 'done' || state === 'failed';
