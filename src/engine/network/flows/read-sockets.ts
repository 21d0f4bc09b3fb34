/** Reads a container's sockets from the open flows. It changes nothing, and visits every flow, so no snapshot calls it. */
import type { Micros } from '../../../protocol/events.ts';
import type { ContainerSockets, OpenConnections, SocketEnd } from '../../../protocol/sockets.ts';
import type { Container } from '../../runtime/container.ts';
import type { Hosts } from './failed-requests.ts';
import type { FabricState, Flow } from './flow-state.ts';
import { exitOf, isOfMainProcess, serverOf, socketEndOf } from './socket-ends.ts';

/** A program that has not tried an address for this long has given up. */
const STILL_TRYING: Micros = 60_000_000;

type Member = Pick<OpenConnections, 'way' | 'peer' | 'state' | 'resendAt'> & { flow: Flow };

export function readSockets(state: FabricState, container: Container, hosts: Hosts, now: Micros): ContainerSockets {
  const { id } = container;
  const resends = new Map<number, Micros>();
  for (const { flow, resendAt = 0 } of state.transits.values())
    if (resendAt > now) resends.set(flow, Math.min(resendAt, resends.get(flow) ?? resendAt));
  const members: Member[] = [];
  const asked: Micros[] = [];
  for (const flow of state.flows.values()) {
    const isServer = flow.server?.container === id;
    const isClient = flow.origin.kind === 'container' && flow.origin.container === id && isOfMainProcess(flow, hosts);
    if (isServer && flow.state === 'serving') asked.push(flow.askedAt);
    if (flow.target.protocol !== 'tcp' || !(isClient || (isServer && flow.hold))) continue;
    const [way, peer] = isClient ? (['out', serverOf(flow)] as const) : (['in', clientOf(flow, hosts)] as const);
    members.push({ flow, way, peer, state: stateOf(flow), resendAt: resends.get(flow.id) });
  }
  const record = state.sockets.get(id);
  return {
    at: now,
    listening: container.listening.map(({ port, protocol, addresses }) => ({
      port,
      protocol,
      ...(addresses && { addresses }),
    })),
    connections: [...Map.groupBy(members, groupKey).values()].map((group) => connectionsOf(group, hosts)),
    failedCalls: record?.failedCalls.filter(({ at }) => now - at < STILL_TRYING) ?? [],
    lost: record?.lost ?? [],
    unanswered: asked.length > 0 ? { count: asked.length, since: asked.reduce((a, b) => Math.min(a, b)) } : null,
    givenUp: record?.givenUp ?? null,
  };
}

const stateOf = ({ state, connectedAfter }: Flow): OpenConnections['state'] =>
  connectedAfter === null ? 'connecting' : state === 'held' ? 'idle' : 'busy';

function clientOf({ origin }: Flow, hosts: Hosts): SocketEnd | null {
  const container = origin.kind === 'container' && hosts.container(origin.machine, origin.container);
  return container ? socketEndOf(origin.machine, container) : null;
}

function groupKey({ flow: { target, hold, serverGone }, way, peer, state, resendAt }: Member): string {
  const address = way === 'out' && `${target.host}:${target.port}`;
  return [way, peer?.id, address, state, hold, serverGone?.by, resendAt !== undefined].join();
}

function connectionsOf(group: readonly Member[], hosts: Hosts): OpenConnections {
  const { flow, way, peer, state } = group[0]!;
  const flows = group.map((member) => member.flow);
  const exit = exitOf(flow, hosts);
  const resends = group.flatMap(({ resendAt }) => resendAt ?? []);
  // Flows are listed in the order of their opening.
  const newest = flows.at(-1)!;
  return {
    way,
    peer,
    target: flow.target,
    network: exit?.kind === 'overlay' ? exit.network : null,
    count: flows.length,
    state,
    isLasting: flow.hold,
    usedAt: flows.reduce((latest, { askedAt }) => Math.max(latest, askedAt), 0),
    forRequests: flows.filter(({ serves }) => serves !== null).length,
    isGrowing: flows.some((one) => one.serves !== null && one.answeredAt < newest.openedAt),
    ...(flow.serverGone && { gone: flow.serverGone }),
    ...(resends.length > 0 && { resendAt: Math.min(...resends) }),
  };
}
