/**
 * Records one request in full: every packet hop of it and of the calls that it causes (`RequestTraces` decides which
 * those are). It changes no event, but it does change what the cluster remembers of other requests, so it is only for a
 * replay that is thrown away.
 *
 * An exchange is one request with its answer, such as web's call to redis. The packet engine calls `began`, `hopped`,
 * `delivered` and `ended` as each proceeds.
 */

import type { CodeLine, RequestLines } from '../../../protocol/code-lines.ts';
import type { RequestHop } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowOrigin, FlowView, Hop } from '../../../protocol/network-view.ts';
import {
  type Exchange,
  type Instant,
  LOOKUP_FLOW,
  type Party,
  type Place,
  type RequestRef,
} from '../../../protocol/request-story.ts';
import { withoutIds } from '../../../protocol/task-slot.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { FlowResult } from '../../runtime/sockets.ts';
import type { NodeNetwork } from '../node-network.ts';
import { endText, type Flow, isNotHttp } from './flow-state.ts';
import { viewOf } from './packets.ts';
import { relayOf } from './relays.ts';
import { earlierLookup, type TypedRequests } from './typed-requests.ts';

const MAX_ANSWER_LENGTH = 240;

export class RequestTap {
  /** In the order of the trace's hops, so the two share their indices. */
  readonly exchanges: Exchange[] = [];
  /** The trace was full, so later exchanges are missing. */
  isCut = false;
  private order = 0;
  /** The index of each flow's unanswered exchange. */
  private readonly open = new Map<number, number>();
  private readonly ref: RequestRef;
  private readonly kernel: Kernel;
  private readonly typed: TypedRequests;
  private readonly node: (machine: string) => NodeNetwork;

  constructor(ref: RequestRef, kernel: Kernel, typed: TypedRequests, node: (machine: string) => NodeNetwork) {
    this.ref = ref;
    this.kernel = kernel;
    this.typed = typed;
    this.node = node;
  }

  /** True while the request is yet to come, or an exchange is unanswered. */
  get isBusy(): boolean {
    return this.exchanges.length === 0 || this.open.size > 0;
  }

  /** Returns true if a request on this flow, sent now, is the one to record. */
  awaits(flow: number): boolean {
    return this.exchanges.length === 0 && flow === this.ref.flow && this.kernel.now >= this.ref.sentAt;
  }

  lookedUp(flow: FlowView): void {
    if (!this.awaits(LOOKUP_FLOW)) return;
    const began = this.instant();
    this.exchanges.push({
      kind: 'lookup',
      cause: null,
      caller: this.placeOf(flow.origin),
      server: null,
      request: '',
      flow: {
        ...flow,
        origin: this.ownerOf(flow.origin),
        hops: flow.hops.map((hop) => ({ ...hop, ...this.instant() })),
      },
      reused: null,
      began,
      delivered: null,
      ended: { ...this.instant(), failure: flow.state === 'done' ? null : 'name not found', status: 0, answer: '' },
    });
  }

  /** Starts an exchange. `cause` is the index of the exchange that led to it, or null for the first one. */
  began(flow: Flow, { kind, request }: RequestHop, cause: number | null): void {
    flow.recorded = true;
    const began = this.instant();
    const lookup = cause === null && !flow.local ? earlierLookup(this.typed, flow) : [];
    const { serverError: _ofEarlierRequest, ...view } = viewOf(flow, '');
    this.open.set(flow.id, this.exchanges.length);
    this.exchanges.push({
      kind,
      cause,
      caller: this.placeOf(flow.origin),
      server: this.serverOf(flow),
      request,
      flow: {
        ...view,
        origin: this.ownerOf(flow.origin),
        state: 'out',
        hops: lookup.map((hop) => ({ ...hop, ...this.instant() })),
      },
      reused: this.connectionOf(flow),
      ...(flow.calledFrom && { calledFrom: flow.calledFrom }),
      ...(flow.rule && { rule: flow.rule }),
      began,
      delivered: null,
      ended: null,
    });
  }

  hopped(hop: Hop): void {
    this.update(hop.flow, ({ flow }) => ({ flow: { ...flow, hops: [...flow.hops, { ...hop, ...this.instant() }] } }));
  }

  delivered(flow: Flow): void {
    this.update(flow.id, () => ({ server: this.serverOf(flow), delivered: this.instant() }));
  }

  calledFrom(flow: number, calledFrom: CodeLine): void {
    this.update(flow, () => ({ calledFrom }));
  }

  served(id: number, lines: RequestLines): void {
    this.update(id, ({ flow }) => ({ flow: { ...flow, lines } }));
  }

  /** Records how long the request waited for the CPU and used it. `isDone` is false if it timed out first. */
  queued(flow: number, startedAt: Micros, isDone: boolean): void {
    this.update(flow, ({ delivered }) => ({
      cpu: { waited: startedAt - (delivered?.at ?? startedAt), computed: this.kernel.now - startedAt, isDone },
    }));
  }

  ended(asked: Flow, result: FlowResult): void {
    const { id, hello, isBadAnswer } = asked;
    const { status = 0, body = '' } = result.ok ? result.response : {};
    const failure = result.ok ? null : result.reason;
    const relay = result.ok && relayOf(asked, status);
    this.update(id, ({ flow }) => ({
      ...(relay && { relay }),
      ...(result.ok && isNotHttp(asked, status) && { isNotHttp: true as const }),
      ...(hello && result.ok && { handshake: { hello, certificate: result.response.certificate } }),
      ended: { ...this.instant(), failure, status, answer: body.slice(0, MAX_ANSWER_LENGTH) },
      flow: {
        ...flow,
        state: failure ? 'failed' : 'done',
        outcome: failure ?? 'answered',
        endedAt: this.kernel.now,
        ...(status >= 500 && { serverError: status }),
        ...(isBadAnswer && { isBadAnswer }),
      },
    }));
    this.open.delete(id);
  }

  /** The client has hung up or died. */
  abandoned({ id }: Flow): void {
    this.update(id, ({ flow }) => ({
      flow: { ...flow, state: 'failed', outcome: 'closed', endedAt: this.kernel.now },
    }));
    this.open.delete(id);
  }

  private update(flow: number, change: (exchange: Exchange) => Partial<Exchange>): void {
    const index = this.open.get(flow);
    if (index !== undefined) this.exchanges[index] = { ...this.exchanges[index]!, ...change(this.exchanges[index]!) };
  }

  private instant(): Instant {
    return { at: this.kernel.now, order: ++this.order };
  }

  /** Replaces a container that has joined another's network namespace, such as a debug container, by the owner. */
  private ownerOf(origin: FlowOrigin): FlowOrigin {
    return origin.kind === 'container'
      ? { ...origin, container: this.partyOf(origin)?.container ?? origin.container }
      : origin;
  }

  private placeOf(origin: FlowOrigin): Place {
    if (origin.kind === 'outside') return { is: 'client' };
    const party = origin.kind === 'container' ? this.partyOf(origin) : null;
    return party ?? { is: 'node', machine: origin.machine };
  }

  /** Returns the flow's server, if it has one. An open connection still leads to a server that has died. */
  private serverOf({ server, ends }: Flow): Party | null {
    const running = server && this.partyOf(server);
    if (running || !ends?.to) return running;
    const { workload, container: name, machine } = ends.to;
    const known = { is: 'container', name: withoutIds(name), machine } as const;
    return workload.kind === 'service'
      ? { ...known, ref: `task:${name.split('.').at(-1)}`, container: null, service: workload.id }
      : { ...known, ref: `container:${workload.id}`, container: workload.id, service: null };
  }

  private partyOf({ machine, container: id }: { machine: string; container: string }): Party | null {
    const sandbox = this.node(machine).sandboxOf(id);
    if (!sandbox) return null;
    const { task, container, name, service } = sandbox;
    const ref = task ? (`task:${task}` as const) : (`container:${container}` as const);
    return { is: 'container', ref, name: withoutIds(name), machine, container, service: service?.id ?? null };
  }

  /** Returns the addresses of a connection that is open already, as each end sees them, or null for a new one. */
  private connectionOf({ origin, target: { protocol }, local, remote, server, legs }: Flow): Exchange['reused'] {
    if (!local || !remote) return null;
    const interfacesOf = (end: { machine: string; container: string } | null) =>
      (end && this.node(end.machine).sandboxOf(end.container)?.interfaces) ?? [];
    const exit = interfacesOf(origin.kind === 'container' ? origin : null).find(
      ({ kind, address }) => kind !== 'gateway' && address === local.address,
    );
    const network = exit?.networkName ?? legs.find((leg) => leg.network)?.network ?? null;
    const entrance = interfacesOf(server).find(({ networkName }) => networkName === network);
    const text = ({ address, port }: { address: string; port: number }): string => endText(protocol, address, port);
    const sent = { protocol, src: text(local), dst: text(remote) };
    // The server sees its own address on that network, or else the packet's last destination, or else the dialled one.
    const address = entrance?.address ?? legs.at(-1)?.after.dst ?? remote.address;
    const received = server ? { protocol, src: text(server.peer), dst: text({ address, port: server.port }) } : sent;
    return { sent, received, network };
  }
}
