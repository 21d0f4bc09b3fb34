/** Files the outcome of each flow (simulated connection) in the connection log, the traces and the recent requests. */
import { isIpv4 } from '../../../lib/subnets.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowOrigin } from '../../../protocol/network-view.ts';
import type { FlowResult, ResolveResult } from '../../runtime/sockets.ts';
import type { FlowRequest } from '../fabric-api.ts';
import type { NodeNetwork } from '../node-network.ts';
import { type ConnectionLog, type FlowEnds, flowEnds, hopEndOf } from './connection-log.ts';
import { type FabricState, type Flow, isReused } from './flow-state.ts';
import { noteRequest } from './recent-requests.ts';
import type { RequestTraces } from './request-traces.ts';
import { exitOf } from './socket-ends.ts';
import { noteLookup, noteTyped } from './typed-requests.ts';

export interface MachineDirectory {
  node(machine: string): NodeNetwork;
  machineNamed(nameOrAddress: string): { name: string } | null;
}

/** Returns true for a request that the user sent. Later messages on an open connection count only if they are HTTP. */
const isTyped = (flow: Flow): boolean => flow.isOwn && (flow.askedAt === flow.openedAt || isReused(flow));

export class FlowLog {
  private readonly state: FabricState;
  private readonly connections: ConnectionLog;
  private readonly traces: RequestTraces;
  private readonly machines: MachineDirectory;

  constructor(state: FabricState, connections: ConnectionLog, traces: RequestTraces, machines: MachineDirectory) {
    this.state = state;
    this.connections = connections;
    this.traces = traces;
    this.machines = machines;
  }

  /**
   * Returns a flow's two ends for the connection log. Returns null for flows that are not logged: a container calling
   * itself, or a node calling the internet.
   */
  endsOf({ origin, target }: FlowRequest): FlowEnds | null {
    const isLoopback = target.host === 'localhost' || target.host.startsWith('127.');
    if (origin.kind !== 'container')
      return target.protocol !== 'icmp' && (isLoopback || this.machines.machineNamed(target.host))
        ? flowEnds(null, target)
        : null;
    const sandbox = this.machines.node(origin.machine).sandboxOf(origin.container);
    return sandbox && !isLoopback ? flowEnds(hopEndOf(origin.machine, sandbox), target) : null;
  }

  ended(flow: Flow, result: FlowResult, now: Micros): void {
    // A database's own client, such as psql, reaches its server without any network.
    const isWithinContainer = result.ok && flow.origin.kind === 'container' && !flow.ends;
    if (isTyped(flow) && !isWithinContainer)
      noteTyped(this.state.typed, flow, result.ok ? result.response : result.reason, now);
    if (flow.ends) this.logOutcome(flow, flow.ends, result, now);
    const { tap } = this.traces;
    tap?.ended(flow, result);
    // What the first caller does with its answer is another request.
    if (tap && flow.tracing.hop?.index === 0) flow.tracing.hop = null;
  }

  /** The client has hung up or died. */
  abandoned(flow: Flow, now: Micros): void {
    if (isTyped(flow) && flow.answeredBy === null) noteTyped(this.state.typed, flow, 'closed', now);
    this.traces.tap?.abandoned(flow);
  }

  /** A program that the user started has looked up a name. The hosts file and reverse lookups are left out. */
  lookedUp(origin: Exclude<FlowOrigin, { kind: 'outside' }>, answer: ResolveResult, now: Micros): void {
    if (isIpv4(answer.name) || (answer.ok && (answer.source === 'hosts' || answer.addresses.length === 0))) return;
    const caller = origin.kind === 'container' ? this.machines.node(origin.machine).sandboxOf(origin.container) : null;
    const flow = noteLookup(this.state.typed, origin, caller?.name ?? null, answer, now);
    this.traces.tap?.lookedUp(flow);
  }

  private logOutcome(flow: Flow, ends: FlowEnds, result: FlowResult, now: Micros): void {
    const exit = exitOf(flow, this.machines);
    const network = exit?.kind === 'overlay' ? exit.network : null;
    const entry = this.entryOf(flow);
    noteRequest(this.state.requests, flow, result, { entry, network, endedAt: now });
    if (result.ok) {
      const { status, body } = result.response;
      this.connections.succeeded(ends, flow.target, now, status, exit?.networkName ?? null);
      if (flow.tracing.hop) this.traces.ended(flow, { ok: true, status, answer: body });
      return;
    }
    const failure = { at: now, reason: result.reason, drop: flow.dropped?.reason ?? null, connected: ends.to !== null };
    this.connections.failed(ends, flow.target, failure, {
      detail: flow.dropped?.detailCode ?? null,
      via: ends.from?.machine ?? entry,
      ...(flow.refusal && failure.drop === 'connection refused' && { refusal: flow.refusal }),
    });
    this.traces.ended(flow, { ok: false, failure });
  }

  /** Returns the node whose own address a flow has dialled. */
  private entryOf({ origin, remote }: Flow): string | null {
    if (!remote) return null;
    if (origin.kind === 'host' && remote.address.startsWith('127.')) return origin.machine;
    return this.machines.machineNamed(remote.address)?.name ?? null;
  }
}
