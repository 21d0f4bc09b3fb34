/**
 * The packet engine. It moves every flow hop by hop and remembers its route (conntrack), so that responses return and
 * held connections stay with their task. `routing.ts` routes a flow's first packet, and `wires.ts` carries packets
 * between machines.
 *
 * A traced flow emits one `packet.hop` event per hop, a few microseconds apart, each caused by the previous one. An
 * untraced flow takes the same route without those delays and is only counted. All state is plain data.
 *
 * Simplified: TCP uses one packet for the request and one for the response. A lost packet is retransmitted after one
 * second (200 ms later in the connection), doubling each time. A client that gets no response gives up at its own
 * timeout, if it has one.
 *
 * A flow is one connection, datagram or ping, and a transit is one of its packets in flight. The first packet has a
 * `path` and records the route as `legs`, which later ones follow. A `room` is a stage within a machine, such as IPVS.
 */

import { memoized } from '../../../lib/memoized.ts';
import { isIpv4 } from '../../../lib/subnets.ts';
import type { CodeLine, RequestLines } from '../../../protocol/code-lines.ts';
import type { ContainerRefusal } from '../../../protocol/connection-view.ts';
import type { EventId, Micros } from '../../../protocol/events.ts';
import type { DropDetail, HopRule } from '../../../protocol/hop-rules.ts';
import type { DropReason, FlowOrigin, FlowView, LoadView, PacketStage } from '../../../protocol/network-view.ts';
import type { RequestRef } from '../../../protocol/request-story.ts';
import { faultOfDrop } from '../../hardware/fault-origins.ts';
import type { Envelope, Hardware } from '../../hardware/hardware.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Random } from '../../kernel/random.ts';
import { Renewal } from '../../kernel/renewal.ts';
import { type Container, isListeningOn } from '../../runtime/container.ts';
import type { Cpu } from '../../runtime/cpu.ts';
import type { ProcessMessage } from '../../runtime/program.ts';
import type {
  AppRequest,
  AppResponse,
  FlowFailureReason,
  FlowResult,
  LoginRefusal,
  ResolveResult,
  Transport,
} from '../../runtime/sockets.ts';
import { Visitors } from '../../visitors/visitors.ts';
import { countFailure, isInRotation, isRemoved } from '../balancer.ts';
import type { FlowRequest, LoadRequest, ReplyHandler } from '../fabric-api.ts';
import { publicAddress } from '../internet.ts';
import type { NodeNetwork } from '../node-network.ts';
import type { Sandbox } from '../node-state.ts';
import { resolveName } from '../resolver.ts';
import { AddressFallback } from './address-fallback.ts';
import { ConnectionLog, hopEndOf } from './connection-log.ts';
import { failedLookup, noteOutcome } from './failed-requests.ts';
import { FlowLog } from './flow-log.ts';
import { endText, type FabricState, type Flow, type PacketContent, type Path, type Transit } from './flow-state.ts';
import { flowRefs, HopRecorder, noteDrop } from './hop-recorder.ts';
import { refreshEntry } from './idle-timeout.ts';
import { KeepAlive } from './keep-alive.ts';
import { type ClientTargets, LoadGenerators, type Responder } from './load-generators.ts';
import { EMPTY_HEADER, originMachine, pathFrom, startTransit, viewOf } from './packets.ts';
import { ProgramWatch } from './program-watch.ts';
import { withLogin } from './refused-logins.ts';
import { noteUpstream } from './relays.ts';
import { RequestTap } from './request-tap.ts';
import { RequestTraces } from './request-traces.ts';
import { isExhausted, restartAtClient, scheduleRetransmission } from './retransmission.ts';
import { type HopInfo, routeStep, type StepResult } from './routing.ts';
import { SocketLog } from './socket-log.ts';
import { discardUnsent, inOrder, newStream, numberPacket, type Side } from './streams.ts';
import { Wires } from './wires.ts';

/** Delay between two hops within one machine, for traced flows. */
const HOP_TIME: Micros = 10;
/** Limits on the flows in flight and on the ended flows that are remembered. */
const MAX_FLOWS = 20_000;
const MAX_RECENT_FLOWS = 64;
const MINUTE: Micros = 60_000_000;

/** The parts of the cluster that the packet engine depends on. */
export interface FabricHost {
  readonly node: (machine: string) => NodeNetwork;
  machines(): readonly { readonly name: string; readonly address: string }[];
  /** Delivers a message to a container's processes. */
  notify(machine: string, container: string, message: ProcessMessage): void;
  /** Returns the container's state, its listening ports, its start and its configuration. */
  container(machine: string, id: string): Container | undefined;
  /** Returns true if the container's ports are only assumed, from the user's `EXPOSE`. */
  followsExpose(machine: string, id: string): boolean;
  cpu(machine: string): Pick<Cpu, 'admits' | 'workOf' | 'state'>;
  /** Returns how long the container's server keeps an idle HTTP connection, or undefined if it sets no known limit. */
  keepAliveOf(machine: string, id: string): Micros | undefined;
  /** Returns true if so many connections wait for the program on this port that the kernel drops another. */
  isBacklogFull(machine: string, id: string, port: number): boolean;
  /** Returns the host process that listens on a port, such as `dockerd`, or null. */
  hostProcess(machine: string, port: number, protocol: Transport): string | null;
  /** Returns the desired replicas of a service while it is updated or rolled back, and otherwise 0. */
  updatingReplicas(service: string): number;
  /** Returns the targets of the background clients, given those they have now. */
  clientTargets: ClientTargets;
}

export class Fabric {
  readonly state: FabricState;
  /** True while a traced flow is being handled. Flows opened meanwhile are traced too. */
  tracing = false;
  /** The traced flow that is being handled. */
  private handling: number | null = null;
  /** The flow, traced or not, whose request a program is working on. */
  private serving: number | null = null;
  /** See `inspect`. It is not part of the state. */
  private inspected: { id: number; view?: FlowView } | null = null;
  readonly connections: ConnectionLog;
  readonly traces: RequestTraces;
  readonly visitors: Visitors;
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  readonly host: FabricHost;
  private readonly handlers = new Map<string, ReplyHandler>();
  private readonly loadGenerators: LoadGenerators;
  private readonly hops: HopRecorder;
  readonly wires: Wires;
  readonly fallback: AddressFallback;
  readonly keepAlive: KeepAlive;
  readonly log: FlowLog;
  readonly programs: ProgramWatch;
  private readonly sockets: SocketLog;
  /** Says when to copy the maps of flows and transits, which only saves memory. */
  private readonly renewal = new Renewal();
  /** Caches machines by name and by address. `forgetMachines` clears it. */
  private readonly directory = new Map<string, { name: string; address: string }>();
  /** Caches `node`, because a packet passes many stages on one machine in a row. It never goes stale. */
  private lastNode: NodeNetwork | null = null;
  private stream: Random | null = null;

  constructor(kernel: Kernel, hardware: Hardware, state: FabricState, host: FabricHost) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.state = state;
    this.host = host;
    this.connections = new ConnectionLog(state.connections);
    this.traces = new RequestTraces(state.traces);
    this.hops = new HopRecorder(kernel);
    this.wires = new Wires(kernel, hardware, state, this.hops, {
      node: (machine) => this.node(machine),
      advance: (transit) => this.advance(transit),
      failed: (flow, reason) => this.failed(flow, reason),
    });
    this.fallback = new AddressFallback(kernel, state, this.hops);
    this.keepAlive = new KeepAlive(kernel, this);
    this.log = new FlowLog(state, this.connections, this.traces, this);
    this.programs = new ProgramWatch(kernel, state, host);
    this.sockets = new SocketLog(state.sockets, host);
    this.visitors = new Visitors(kernel, state.visitors, (name) => hardware.state.machines[name]?.power ?? true);
    this.loadGenerators = new LoadGenerators(
      kernel,
      state,
      (request) => this.open(request),
      host.clientTargets,
      this.visitors,
    );
    kernel.on<number>('flow.step', (id) => this.advance(id));
    kernel.on<number>('flow.timeout', (id) => this.timedOut(id));
    kernel.on<number>('flow.idle', (id) => this.closeIdle(id));
    kernel.on<{ flow: number; reason: FlowFailureReason }>('flow.fail', ({ flow, reason }) => {
      const failing = this.state.flows.get(flow);
      if (failing) this.failed(failing, reason);
    });
    kernel.on<number>('flow.again', (id) => this.retransmit(id));
    kernel.on<{ flow: number; tried: number }>('flow.next', ({ flow, tried }) => {
      const waiting = this.state.flows.get(flow);
      if (waiting?.choice?.tried.length === tried) this.fallback.tryNext(waiting, 'timed out');
    });
    kernel.on<number>('flow.outside', (id) => this.wires.crossedOutside(id));
    kernel.on<number>('flow.load', (id) => this.loadGenerators.tick(id));
    hardware.onDropped = (envelope) => this.wires.dropped(envelope);
  }

  // ---- operations for clients

  /** Registers the one handler for a kind of reply. Called while the cluster is constructed. */
  onReply(kind: string, handler: ReplyHandler): void {
    if (this.handlers.has(kind)) throw new Error(`network: two handlers for ${kind}`);
    this.handlers.set(kind, handler);
  }

  /** Opens a flow and returns its ID. The result goes to `reply`. */
  open(request: FlowRequest): number {
    const { state, kernel } = this;
    const { origin, target, payload, timeout, reply } = request;
    const id = state.nextFlow++;
    // These are built outside the literal below, because unoptimised V8 code is far slower at nested literals.
    const legs: Flow['legs'] = [];
    const hops: Flow['hops'] = [];
    const tracing = { hop: null, question: null, lastAnswer: null };
    const flow: Flow = {
      id,
      origin,
      target,
      title: titleOf(payload),
      hello: payload.tls,
      hold: request.hold ?? false,
      stream: payload.bytes === undefined ? null : newStream(),
      idleLimit: request.idleLimit,
      traced: request.traced,
      isOwn: request.isOwn ?? false,
      recorded: request.traced || request.sampled === true || id === this.inspected?.id,
      within: this.handling,
      relays: request.relays ?? null,
      rule: request.rule,
      serves: this.serving,
      hadCost: false,
      upstream: null,
      load: request.load ?? null,
      reply,
      state: 'resolving',
      askedAt: kernel.now,
      openedAt: kernel.now,
      connectedAfter: null,
      answeredBy: null,
      answeredAt: Number.POSITIVE_INFINITY,
      serverError: null,
      isBadAnswer: false,
      lines: null,
      calledFrom: null,
      timeout,
      timer: kernel.schedule(timeout, 'flow.timeout', 'world', id),
      remote: null,
      local: null,
      choice: null,
      firstAddressOnly: request.firstAddressOnly ?? false,
      legs,
      ipvs: null,
      backend: null,
      server: null,
      acceptedBy: null,
      destinations: null,
      hops,
      steps: 0,
      dropped: null,
      event: kernel.cause,
      ends: this.log.endsOf(request),
      tracing,
    };
    if (this.renewal.isDue(state.flows)) {
      state.flows = new Map(state.flows);
      state.transits = new Map(state.transits);
    }
    state.flows.set(id, flow);
    this.programs.called(flow);
    if (origin.kind === 'container') this.traces.asked(flow, payload, kernel.now);
    else this.traces.opened(flow, payload, kernel.now);
    if (flow.traced)
      flow.event = kernel.emit('packet.opened', originMachine(flow), flowRefs(flow), {
        flow: id,
        target: endText(target.protocol, target.host, target.port),
        from: origin.kind === 'container' ? origin.container.slice(0, 12) : origin.kind,
        what: flow.title || payload.body.slice(0, 80),
      });
    const path = pathFrom(flow, 'resolve', '');
    const transit = startTransit(this.state, this.kernel.cause, flow, 'out', { kind: 'question', payload }, path);
    // The first step is deferred, so that the caller has the ID before any result arrives.
    kernel.schedule(0, 'flow.step', 'world', transit.id, flow.event);
    if (state.flows.size > MAX_FLOWS) this.failed(state.flows.values().next().value!, 'timed out');
    return id;
  }

  /** Sends another request on a held flow. The response is reported under the new token. */
  send(id: number, payload: AppRequest, token: string): void {
    const flow = this.state.flows.get(id);
    if (!flow?.reply) return;
    flow.reply = { ...flow.reply, token };
    flow.title = titleOf(payload);
    flow.askedAt = this.kernel.now;
    flow.upstream = null;
    flow.serves = this.serving;
    flow.hadCost = false;
    flow.lines = null;
    this.programs.called(flow);
    // An error in an earlier answer says nothing about this request.
    if (payload.keepAlive) flow.serverError = null;
    if (payload.keepAlive && flow.origin.kind !== 'container') this.traces.opened(flow, payload, this.kernel.now);
    else this.traces.asked(flow, payload, this.kernel.now);
    this.kernel.cancel(flow.timer);
    // TCP waits for a server's answer as long as that takes.
    if (!flow.stream) flow.timer = this.kernel.schedule(flow.timeout, 'flow.timeout', 'world', id);
    flow.state = 'out';
    this.sendPacket(flow, 'out', { kind: 'question', payload });
  }

  /** Sends the client's FIN on a stream. */
  end(id: number): void {
    const flow = this.state.flows.get(id);
    if (flow) this.sendPacket(flow, 'out', { kind: 'close' });
  }

  /** Closes a flow from the client's side. */
  close(id: number): void {
    const flow = this.state.flows.get(id);
    if (!flow) return;
    this.log.abandoned(flow, this.now);
    this.sockets.closed(flow, 'client', this.now);
    if (this.now - flow.askedAt >= PATIENCE) this.noteUnanswered(flow);
    this.forget(flow, closingOutcome(flow, 'closed'));
    if (flow.server) this.notifyServer(flow, { kind: 'hung-up', connection: id });
  }

  /** Simplified: both ends learn at once that an idle connection has ended, even if no packet could pass between them. */
  private closeIdle(id: number): void {
    const flow = this.state.flows.get(id);
    if (!flow) return;
    this.close(id);
    this.notifyClosed(flow, flow.event);
  }

  /** Resolves a name at once and untraced. A null `container` means the host itself. */
  resolve(machine: string, container: string | null, name: string, options: { hosts?: boolean } = {}): ResolveResult {
    const node = this.host.node(machine);
    const sandbox = container === null ? null : (node.sandboxOf(container) ?? null);
    return resolveName(node, sandbox, name, {
      hosts: options.hosts ?? false,
      earlier: this.kernel.earlier,
      outside: (outer) => this.machineNamed(outer)?.address ?? publicAddress(outer),
      rng: this.rng,
    });
  }

  startLoad(request: LoadRequest): number {
    return this.loadGenerators.start(request);
  }

  stopLoad(load: number): void {
    this.loadGenerators.stop(load);
  }

  loads(): readonly LoadView[] {
    return this.loadGenerators.views();
  }

  /** Flows in flight, then those that ended last (traced ones only). */
  flows(): readonly FlowView[] {
    const live: FlowView[] = [];
    for (const flow of this.state.flows.values())
      if (flow.traced) live.push({ ...viewOf(flow, ''), hops: [...flow.hops] });
    return live.concat(this.state.recent, this.inspected?.view ?? []);
  }

  /** Records the hops of an untraced flow that is yet to open, and lists it in `flows` once it ends. Null undoes that. */
  inspect(id: number | null): void {
    if (this.inspected?.view) this.hops.moves++;
    this.inspected = id === null ? null : { id };
  }

  /** Starts recording every hop of one request. Only for a replay that is thrown away; see `RequestTap`. */
  tap(ref: RequestRef): RequestTap {
    const tap = new RequestTap(ref, this.kernel, this.state.typed, this.host.node);
    this.traces.attach(tap);
    this.hops.tap = tap;
    return tap;
  }

  /** Counts changes to traced flows, so that snapshots can be cached. */
  get moves(): number {
    return this.hops.moves;
  }

  // ---- operations for servers

  /** Sends the response to a delivered request. */
  respond(id: number, response: AppResponse): void {
    const flow = this.state.flows.get(id);
    if (flow?.state !== 'serving') return;
    flow.state = 'back';
    this.programs.answering(flow, response);
    this.traces.answering(flow, response, this.kernel.now);
    this.sendPacket(flow, 'back', { kind: 'answer', response });
  }

  /** A program that the user started in a container has looked up a name. */
  lookedUp(origin: FlowOrigin & { kind: 'container' }, answer: ResolveResult): void {
    this.log.lookedUp(origin, answer, this.now);
    if (!answer.ok && answer.reason === 'name not found' && !isIpv4(answer.name))
      this.state.failedRequest = failedLookup(origin, answer.name, this.kernel.state.trace.lastId, this.now, this.host);
  }

  reportLogin(id: number, refusal: LoginRefusal | null): void {
    const { state } = this;
    const flow = (refusal || state.refusedLogins) && state.flows.get(id);
    if (flow) state.refusedLogins = withLogin(state.refusedLogins, flow, refusal, this.now, this.host);
  }

  reportLines(id: number, lines: RequestLines): void {
    const flow = this.state.flows.get(id);
    if (!flow) return;
    flow.lines = lines;
    this.traces.tap?.served(id, lines);
  }

  reportCaller(id: number, line: CodeLine | null): void {
    const flow = this.state.flows.get(id);
    if (!flow) return;
    flow.calledFrom = line;
    // A connection can be named only after its first request has begun.
    if (line && flow.connectedAfter === null) this.traces.tap?.calledFrom(id, line);
  }

  /** Continues the handling of a flow's message, which has waited for the CPU. */
  resume(id: number, work: () => void, startedAt?: Micros): void {
    if (startedAt !== undefined) this.traces.tap?.queued(id, startedAt, true);
    const flow = this.state.flows.get(id);
    if (startedAt !== undefined) this.noteCost(flow);
    if (flow) this.withTracing(flow, this.kernel.cause, startedAt === undefined ? flow.serves : id, work);
    else work();
  }

  /** Marks a request whose server has computed, and the requests that wait for it. */
  private noteCost(flow: Flow | undefined): void {
    if (!flow || flow.hadCost) return;
    flow.hadCost = true;
    if (flow.serves !== null) this.noteCost(this.state.flows.get(flow.serves));
  }

  /** Returns true while a client waits for the container's answer to a request that it has received. */
  isServing(container: string): boolean {
    for (const { state, server } of this.state.flows.values())
      if (state === 'serving' && server?.container === container) return true;
    return false;
  }

  /** Pushes data to the client of a held connection. */
  push(id: number, body: string): void {
    const flow = this.state.flows.get(id);
    if (flow?.hold && flow.server) this.sendPacket(flow, 'back', { kind: 'push', body });
  }

  /** Sends a server's bytes on a stream: as the answer if one is due, or else pushed. */
  write(id: number, bytes: string, summary: string): void {
    const flow = this.state.flows.get(id);
    if (!flow?.server) return;
    if (flow.state === 'serving') this.respond(id, { status: 0, headers: {}, body: summary, bytes });
    else if (bytes !== '') this.push(id, bytes);
  }

  /** Closes the connection from the server's side. */
  hangUp(id: number): void {
    const flow = this.state.flows.get(id);
    if (!flow?.server) return;
    this.programs.hungUp(flow);
    this.resetConnection(flow);
  }

  /** Handles a container's exit: resets the connections it served and closes those it opened. */
  containerGone(machine: string, container: string): void {
    this.programs.exited(machine, container);
    for (const flow of [...this.state.flows.values()]) {
      const { origin, server } = flow;
      if (origin.kind === 'container' && origin.machine === machine && origin.container === container)
        this.close(flow.id);
      else if (server?.machine === machine && server.container === container) this.resetConnection(flow);
    }
    this.state.sockets.delete(container);
    this.state.programs.activity.delete(container);
  }

  private resetConnection(flow: Flow): void {
    const { server } = flow;
    flow.server = null;
    flow.serverGone = { at: this.now, by: 'close' };
    const waiting = flow.state === 'serving' || flow.state === 'out';
    if (waiting && server) noteDrop(flow, server.machine, 'app', 'connection reset', { code: 'server-closed' });
    this.sendPacket(flow, 'back', waiting ? { kind: 'refusal', reason: 'connection reset' } : { kind: 'close' });
  }

  /** Handles a power loss: drops the flows the machine opened and leaves those it served unanswered. */
  machineGone(machine: string): void {
    for (const flow of [...this.state.flows.values()]) {
      if (originMachine(flow) === machine) {
        this.log.abandoned(flow, this.now);
        this.forget(flow, 'gone');
        if (flow.server?.machine !== machine) this.keepAlive.orphan(flow);
      } else if (flow.server?.machine === machine) {
        flow.server = null;
        flow.serverGone = { at: this.now, by: 'power' };
        noteDrop(flow, machine, 'app', 'node unreachable', { code: 'powered-off', node: machine });
      }
    }
    for (const records of [this.state.sockets, this.state.programs.activity])
      for (const [container, record] of records) if (record.machine === machine) records.delete(container);
  }

  // ---- packets

  /** Handles a packet that arrived from another machine. */
  receive(envelope: Envelope): void {
    this.wires.receive(envelope);
  }

  /** Handles a packet that reached a machine whose daemon is down. */
  refused(envelope: Envelope): void {
    this.wires.refused(envelope);
  }

  /** Sends a later packet of a connection, which follows its established route. */
  private sendPacket(flow: Flow, way: Transit['way'], content: PacketContent): void {
    const transit = startTransit(this.state, this.kernel.cause, flow, way, content, null);
    numberPacket(flow, transit);
    this.kernel.schedule(0, 'flow.step', 'world', transit.id);
  }

  /** Replies to a packet that has reached its end, which is the cause of the reply. */
  private replyTo(flow: Flow, { cause }: Transit, content: PacketContent): StepResult {
    this.kernel.because(cause, () => this.sendPacket(flow, 'back', content));
    return 'end';
  }

  /** Advances a packet until it has to wait or reaches its end. */
  private advance(id: number): void {
    const { state } = this;
    const transit = state.transits.get(id);
    const flow = transit && state.flows.get(transit.flow);
    if (!transit || !flow) {
      state.transits.delete(id);
      return;
    }
    // `on` goes to the next stage, `wait` leaves the packet to a later event, and `end` is its last step.
    let result: StepResult;
    do result = transit.path ? routeStep(this, flow, transit, transit.path) : this.follow(flow, transit);
    while (result === 'on' && !flow.traced);
    if (result === 'end') state.transits.delete(id);
    else if (result === 'on') this.kernel.schedule(HOP_TIME, 'flow.step', 'world', id, transit.cause);
  }

  /** Sends a lost packet again. A first packet starts over at the client if its backend has left the rotation. */
  private retransmit(id: number): void {
    const transit = this.state.transits.get(id);
    const flow = transit && this.state.flows.get(transit.flow);
    if (!transit || !flow) {
      this.state.transits.delete(id);
      return;
    }
    if (!transit.path && !this.kernel.earlier.includes('lenientConnections')) {
      if (isExhausted(transit)) return this.giveUp(flow, transit.way === 'out' ? 'client' : 'server');
      if (transit.way === 'back' && !flow.server && this.wires.isSenderOff(flow, transit))
        return discardUnsent(this.state, flow);
    }
    const backend = transit.path && flow.backend;
    if (backend && !isInRotation(this.node(backend.machine).state, backend)) {
      restartAtClient(this.hops, flow, transit, backend);
      this.advance(id);
    } else if (backend ? flow.dropped?.room !== 'wire' : transit.path && flow.dropped?.reason === 'overloaded') {
      // A node, not the wire, discarded the SYN. That stage runs again, and records its leg anew.
      if (flow.recorded) flow.legs.pop();
      this.advance(id);
    } else if (this.hasLostDestination(flow, transit)) this.advance(id);
    else this.wires.sendAgain(flow, transit);
  }

  /** Ends a connection for the side whose packets or probes have had no answer. The other side is not told. */
  giveUp(flow: Flow, side: Side): void {
    if (side === 'client') return this.failed(flow, 'timed out');
    discardUnsent(this.state, flow);
    const { server } = flow;
    flow.server = null;
    flow.serverGone ??= { at: this.now, by: 'close' };
    if (server) this.host.notify(server.machine, server.container, { kind: 'hung-up', connection: flow.id });
  }

  /** Advances a packet by one leg of the connection's established route. */
  private follow(flow: Flow, transit: Transit): StepResult {
    const expired = refreshEntry(flow, this.now, this.host.node);
    if (expired) return this.discardIdle(flow, transit, expired);
    if (this.hasLostDestination(flow, transit)) {
      // An earlier drop names the fault, which explains more than the reset does.
      if (!flow.dropped) noteDrop(flow, flow.ipvs!.choice.machine, 'ipvs', 'connection reset');
      return this.fail(flow, transit, 0, 'connection reset');
    }
    // `transit.at` counts up through the legs on the way out, and down on the way back. Past either end it has arrived.
    const leg = transit.at < 0 ? undefined : flow.legs[transit.at];
    if (!leg) return this.arrived(flow, transit);
    const wire = leg.wire && this.wires.directed(leg.wire, transit.way);
    this.hops.passedBy(flow, transit, leg, wire);
    if (wire) return this.wires.transmit(flow, transit, wire);
    transit.at += transit.way === 'out' ? 1 : -1;
    return 'on';
  }

  /**
   * Returns true if a client's packet on an established connection is about to leave its load balancer for a task that has been removed
   * there. IPVS has forgotten such a connection (`expire_nodest_conn`), so the node answers with a reset.
   * Simplified: the server's packets still pass, and so do the client's while the service has no destination at all.
   */
  private hasLostDestination({ ipvs, legs }: Flow, { path, way, at }: Transit): boolean {
    if (!ipvs || path || way !== 'out') return false;
    const { choice } = ipvs;
    return legs[at]?.wire?.from === choice.machine && isRemoved(this.node(choice.machine).state, choice);
  }

  /** Ends a packet of a connection that IPVS has forgotten. Only a client gets a reset. */
  private discardIdle(flow: Flow, transit: Transit, detail: DropDetail & { node: string }): StepResult {
    const reason = 'idle too long';
    noteDrop(flow, detail.node, 'ipvs', reason, detail);
    if (flow.recorded) {
      const header = flow.hops.find(({ room }) => room === 'ipvs')?.before ?? EMPTY_HEADER;
      const rule: HopRule = { code: 'discarded', detail };
      this.hops.record(flow, transit, detail.node, header, header, {
        room: 'ipvs',
        rule,
        result: 'dropped',
        reason,
        detail,
      });
    }
    return transit.way === 'out' ? this.fail(flow, transit, 0, 'connection reset') : 'end';
  }

  // ---- delivery and completion

  /**
   * Handles a first packet's arrival. A container (`sandbox`) gets the request; a ping or a host is answered at once.
   */
  deliver(flow: Flow, transit: Transit, path: Path, sandbox: Sandbox | null): StepResult {
    const isPing = flow.target.protocol === 'icmp';
    if (flow.recorded)
      this.hop(flow, transit, path, {
        room: sandbox ? 'app' : path.service ? 'lb' : 'eth0',
        rule: isPing
          ? sandbox
            ? { code: 'ping-reply', by: sandbox.name }
            : path.service
              ? { code: 'lb-ping-reply' }
              : { code: 'ping-reply', by: path.machine }
          : { code: 'accepted', by: sandbox?.name ?? path.machine },
        back: sandbox ? { code: 'container-replies', container: sandbox.name } : { code: 'replies' },
        result: 'delivered',
        ...(sandbox && { container: sandbox.container }),
        ...(sandbox?.task && { task: sandbox.task }),
      });
    transit.path = null;
    flow.connectedAfter = this.now - flow.openedAt;
    const { src, srcPort, dstPort } = path.packet;
    const peer = { address: src, port: srcPort };
    if (sandbox)
      flow.server = {
        machine: path.machine,
        container: sandbox.container,
        task: sandbox.task,
        port: dstPort,
        peer,
      };
    flow.acceptedBy = flow.server;
    if (sandbox && flow.stream) {
      flow.stream.heardAt = this.now;
      const { listening } = this.host.container(path.machine, sandbox.container)!;
      this.keepAlive.set(flow, 'server', listening.find(({ port }) => port === dstPort)?.keepAlive ?? null);
    }
    if (sandbox && flow.ends) {
      flow.ends.to = hopEndOf(path.machine, sandbox);
      this.traces.delivered(flow);
    }
    if (isPing) this.traces.tap?.delivered(flow);
    if (isPing || !sandbox) return this.answer(flow, transit, { status: 0, headers: {}, body: '' });
    this.ask(flow, transit);
    return 'end';
  }

  /** Responds at once for anything but a container: a pinged machine or load balancer, or a server on the internet. */
  answer(flow: Flow, transit: Transit, response: AppResponse): StepResult {
    transit.path = null;
    flow.connectedAfter = this.now - flow.openedAt;
    flow.state = 'back';
    return this.replyTo(flow, transit, { kind: 'answer', response });
  }

  /** Handles a packet that has followed its connection's route to the end. */
  private arrived(flow: Flow, transit: Transit): StepResult {
    if (flow.stream) flow.stream.heardAt = this.now;
    for (const due of inOrder(flow, transit)) {
      if (!this.state.flows.has(flow.id)) break;
      if (due.way === 'out') this.arrivedAgain(flow, due);
      else this.arrivedBack(flow, due);
    }
    return 'end';
  }

  /** Handles a later packet that has reached the server's end of an open connection. */
  private arrivedAgain(flow: Flow, transit: Transit): void {
    if (!flow.server) this.replyTo(flow, transit, { kind: 'refusal', reason: 'connection reset' });
    else if (transit.content.kind === 'close') this.endedByClient(flow, transit);
    else this.ask(flow, transit);
  }

  /** Simplified: a stream does not stay half open. The server can only write what it has to say at once. */
  private endedByClient(flow: Flow, transit: Transit): void {
    this.notifyServer(flow, { kind: 'hung-up', connection: flow.id }, transit.cause);
    if (!flow.server) return;
    if (flow.state === 'serving') this.log.abandoned(flow, this.now);
    flow.server = null;
    this.replyTo(flow, transit, { kind: 'close' });
  }

  /** Hands the request to the server's program. */
  private ask(flow: Flow, transit: Transit): void {
    if (transit.content.kind !== 'question' || !flow.server) return;
    const { port, peer } = flow.server;
    const { protocol } = flow.target;
    flow.state = 'serving';
    this.programs.received(flow, transit.content.payload);
    this.traces.tap?.delivered(flow);
    const incoming = { connection: flow.id, request: transit.content.payload, port, protocol, peer, hold: flow.hold };
    this.notifyServer(flow, { kind: 'request', incoming }, transit.cause);
  }

  private notifyServer(flow: Flow, message: ProcessMessage, cause = this.kernel.cause): void {
    const { server } = flow;
    if (!server) return;
    this.withTracing(flow, cause, flow.id, () => this.host.notify(server.machine, server.container, message));
  }

  /** Runs `work` because of an event. Flows that it opens are traced if this one is, and serve the flow `serves`. */
  private withTracing(flow: Flow, cause: EventId, serves: number | null, work: () => void): void {
    const { tracing, handling, serving } = this;
    this.serving = serves;
    const { current } = this.traces;
    this.traces.current = flow.tracing.hop;
    this.tracing = flow.traced;
    this.handling = flow.traced ? flow.id : null;
    try {
      this.kernel.because(cause, work);
    } finally {
      this.tracing = tracing;
      this.handling = handling;
      this.serving = serving;
      this.traces.current = current;
    }
  }

  private arrivedBack(flow: Flow, { content, cause }: Transit): void {
    this.kernel.because(cause, () => {
      if (content.kind === 'answer') this.answered(flow, content.response);
      else if (content.kind === 'refusal') this.failed(flow, content.reason);
      else if (content.kind === 'push')
        this.notifyClient(flow, cause, (handler, { machine, token, container = '' }) =>
          handler.chunk?.(machine, token, content.body, container),
        );
      else if (content.kind === 'close') {
        this.sockets.closed(flow, 'server', this.now);
        this.forget(flow, closingOutcome(flow, 'closed by the server'));
        this.notifyClosed(flow, cause);
      }
    });
  }

  private notifyClosed(flow: Flow, cause: EventId): void {
    this.notifyClient(flow, cause, (handler, { machine, token, container = '' }) =>
      handler.closed?.(machine, token, container),
    );
  }

  private notifyClient(
    flow: Flow,
    cause: EventId,
    notify: (handler: ReplyHandler, reply: NonNullable<Flow['reply']>) => void,
  ): void {
    const { reply } = flow;
    if (!reply) return;
    const handler = this.handlers.get(reply.kind);
    if (!handler) throw new Error(`network: no handler for replies of kind ${reply.kind}`);
    this.withTracing(flow, cause, flow.serves, () => notify(handler, reply));
  }

  private answered(flow: Flow, response: AppResponse): void {
    const { server } = flow;
    const took = this.kernel.now - flow.askedAt;
    if (flow.traced)
      flow.event = this.kernel.emit('packet.answered', originMachine(flow), flowRefs(flow), {
        flow: flow.id,
        status: response.status,
        took,
        by: server?.container ?? '',
      });
    const result: FlowResult = {
      ok: true,
      flow: flow.id,
      response,
      remote: flow.remote!,
      local: flow.local!,
      servedBy: server && { machine: server.machine, container: server.container, task: server.task },
      took,
      connectedAfter: flow.connectedAfter,
      event: flow.event,
      ...(flow.hadCost && { hadCost: true }),
    };
    if (flow.answeredBy === null) this.sockets.connected(flow);
    flow.answeredBy = server?.container ?? '';
    flow.answeredAt = this.now;
    flow.isBadAnswer = this.reportToLoad(flow, result) && response.status < 500;
    if (response.status >= 500) {
      flow.serverError = response.status;
      this.blameBackend(flow);
    }
    // A stream outlives its server until the FIN arrives, which may follow further bytes.
    if (flow.hold && (server || response.bytes !== undefined)) {
      this.kernel.cancel(flow.timer);
      flow.state = 'held';
      if (server && flow.idleLimit !== undefined) {
        const limit = Math.min(flow.idleLimit, this.host.keepAliveOf(server.machine, server.container) ?? Infinity);
        flow.timer = this.kernel.schedule(limit, 'flow.idle', 'world', flow.id);
      }
    } else this.forget(flow, 'answered');
    this.finish(flow, flow.choice?.tried.length ? { ...result, tried: flow.choice.tried } : result);
  }

  /** Counts a failure against the task that the load balancer chose, once per connection. */
  private blameBackend(flow: Flow): void {
    if (!flow.backend || !this.machineNamed(flow.backend.machine)) return;
    const { state, revisions } = this.node(flow.backend.machine);
    countFailure(state, flow.backend);
    revisions.pointers++;
    flow.backend = null;
  }

  failed(flow: Flow, reason: FlowFailureReason): void {
    this.blameBackend(flow);
    if (reason !== 'timed out' && this.fallback.tryNext(flow, reason)) return;
    const took = this.kernel.now - flow.askedAt;
    const { dropped, remote } = flow;
    if (flow.traced) {
      const wires = flow.legs.flatMap(({ wire }) => wire ?? []);
      flow.event = this.kernel.emit('packet.failed', originMachine(flow), flowRefs(flow), {
        flow: flow.id,
        reason,
        ...(dropped && {
          where: `${dropped.machine} ${dropped.room}`,
          why: dropped.reason,
          detailCode: dropped.detailCode,
          fault: faultOfDrop(this.hardware, dropped.detailCode, wires),
        }),
      });
    }
    this.sockets.failed(flow, reason, this.now);
    this.forget(flow, reason);
    // Simplified: the server learns at once that its client is gone. It stays unaware, as a real one does, after an idle
    // timeout and when a stream has timed out.
    if (dropped?.reason === 'idle too long' || (flow.stream && reason === 'timed out')) this.keepAlive.orphan(flow);
    else if (flow.hold) this.notifyServer(flow, { kind: 'hung-up', connection: flow.id });
    const { tried } = flow.choice ?? {};
    this.finish(flow, {
      ok: false,
      flow: flow.id,
      reason,
      remote,
      dropped,
      took,
      connectedAfter: flow.connectedAfter,
      event: flow.event,
      ...(tried?.length && { tried }),
    });
  }

  /** Reports a request's result to the logs and then to the client. */
  private finish(flow: Flow, result: FlowResult): void {
    if (!result.ok) this.reportToLoad(flow, result);
    noteUpstream(this.state.flows, flow, result);
    if (flow.traced) noteOutcome(this.state, flow, result, this.now, this.host);
    this.log.ended(flow, result, this.kernel.now);
    this.notifyClient(flow, flow.event, (handler, { machine, token, container = '' }) =>
      handler.done(machine, token, result, container),
    );
  }

  /** Hands a result to the flow's load generator, if it has one. Returns true if that counts it as a failure. */
  private reportToLoad(flow: Flow, result: FlowResult): boolean {
    return flow.load !== null && !this.loadGenerators.ended(flow.load, result, this.responderOf(flow));
  }

  private responderOf({ server, ends, destinations }: Flow): Responder {
    const container = server && this.host.container(server.machine, server.container);
    if (!container || ends?.to?.workload.kind !== 'service') return { service: '', image: '', shortage: null };
    const service = ends.to.workload.id;
    const desired = this.host.updatingReplicas(service);
    // During an update, the balancer's weights add up to the number of tasks that still get requests.
    const serving = desired > 0 && destinations ? destinations.reduce((sum, { weight }) => sum + weight, 0) : desired;
    return {
      service,
      image: withoutDigest(container.config.image),
      shortage: serving < desired ? { serving, desired } : null,
    };
  }

  private timedOut(id: number): void {
    const flow = this.state.flows.get(id);
    if (!flow) return;
    const { server } = flow;
    const work = server && this.host.cpu(server.machine).workOf(server.container, id);
    if (work) this.traces.tap?.queued(id, work.startedAt ?? this.now, false);
    if (work) noteDrop(flow, server.machine, 'app', 'overloaded', { code: 'still-queued' });
    else if (!flow.dropped) this.blameLastHop(flow);
    this.noteUnanswered(flow);
    this.kernel.because(flow.event, () => this.failed(flow, 'timed out'));
  }

  /** Notes that a client has stopped waiting, if the server has its HTTP request. A queue for the CPU is another matter. */
  private noteUnanswered(flow: Flow): void {
    const { server, state, title, id } = flow;
    if (!server || state !== 'serving' || title === '') return;
    this.sockets.gaveUp(server, this.now);
    if (!this.host.cpu(server.machine).workOf(server.container, id)) this.programs.unanswered(flow);
  }

  /** Attributes a timeout without a known drop to the hop where the packet was last seen. */
  private blameLastHop(flow: Flow): void {
    const { server } = flow;
    const last = flow.legs.at(-1);
    if (server) noteDrop(flow, server.machine, 'app', 'does not answer', { code: 'server-silent' });
    else if (last) noteDrop(flow, last.wire?.to || last.machine, last.room, 'timed out', { code: 'no-reply' });
    else noteDrop(flow, originMachine(flow) ?? '', 'client', 'timed out', { code: 'not-sent' });
  }

  /** Ends a flow. If its hops were recorded, it is kept for display, as a recent flow or a load generator's sample. */
  private forget(flow: Flow, outcome: string): void {
    this.kernel.cancel(flow.timer);
    this.keepAlive.stop(flow);
    if (!this.state.flows.delete(flow.id) || !flow.recorded) return;
    const { recent } = this.state;
    const isAnswered = outcome === 'answered';
    flow.state = isAnswered ? 'done' : 'failed';
    const text = isAnswered && flow.answeredBy ? `answered by ${flow.answeredBy.slice(0, 12)}` : outcome;
    const view = { ...viewOf(flow, text), endedAt: this.now };
    if (flow.id === this.inspected?.id) {
      this.inspected.view = view;
      this.hops.moves++;
    }
    if (!flow.traced) {
      this.state.sample = view;
      if (!isAnswered || view.serverError || view.isBadAnswer) this.state.failedSample = view;
      return;
    }
    this.hops.moves++;
    recent.push(view);
    if (recent.length > MAX_RECENT_FLOWS) recent.shift();
  }

  // ---- operations for routing

  get now(): Micros {
    return this.kernel.now;
  }

  get rng(): Random {
    return (this.stream ??= this.kernel.random('packets'));
  }

  node(machine: string): NodeNetwork {
    if (this.lastNode?.machine !== machine) this.lastNode = this.host.node(machine);
    return this.lastNode;
  }

  /** Must be called when a machine is added, because `machineNamed` caches the list. */
  forgetMachines(): void {
    this.directory.clear();
  }

  /** Finds a machine by name or main address, or by an extra address that the machine `from` can reach. */
  machineNamed(nameOrAddress: string, from?: string): { name: string; address: string } | null {
    if (this.directory.size === 0)
      for (const { name, address } of this.host.machines()) {
        this.directory.set(name.toLowerCase(), { name, address });
        this.directory.set(address, { name, address });
      }
    const known = this.directory.get(nameOrAddress) ?? this.directory.get(nameOrAddress.toLowerCase());
    if (known || !from) return known ?? null;
    const owner = this.hardware.machineAt(nameOrAddress, from);
    return owner && owner.address !== nameOrAddress ? owner : null;
  }

  /** Returns true if a process in the container listens on the port of this address. */
  isListening(machine: string, container: string, port: number, protocol: Transport, address: string): boolean {
    const found = this.host.container(machine, container);
    return found ? isListeningOn(found, port, protocol, address) : false;
  }

  /** Returns why no process in the container listens on the port. */
  refusalBy(machine: string, container: string, port: number, protocol: Transport): ContainerRefusal {
    const { listening = [], startedAt, state, processes } = this.host.container(machine, container) ?? {};
    if (processes?.[0]?.isFinishing) return { is: 'idle' };
    const sockets = listening.filter((socket) => socket.protocol === protocol);
    const { addresses } = sockets.find((socket) => socket.port === port) ?? {};
    if (addresses) return addresses.join() === '127.0.0.1' ? { is: 'loopback' } : { is: 'other-address', addresses };
    const ports = sockets.map((socket) => socket.port);
    const isAssumed = ports.length > 0 && this.host.followsExpose(machine, container);
    if (ports.length > 0)
      return { is: 'other-port', port, listening: ports, ...(isAssumed && { followsExpose: true }) };
    return { is: state === 'running' && this.now - (startedAt ?? 0) > LISTENS_WITHIN ? 'idle' : 'starting' };
  }

  isPaused(machine: string, container: string): boolean {
    return this.host.container(machine, container)?.state === 'paused';
  }

  /** Returns false if the container's queue or its program's backlog is full. */
  admits(flow: Flow, machine: string, container: string, port: number): boolean {
    if (this.host.isBacklogFull(machine, container, port) && !this.kernel.earlier.includes('lenientConnections'))
      return false;
    const cpu = this.host.cpu(machine);
    if (cpu.state.accounts.has(container)) this.state.history.notesWaits = true;
    const isAdmitted = cpu.admits(container, flow.dropped?.reason === 'overloaded');
    if (!isAdmitted) flow.turnedAwayBy = { machine, container };
    return isAdmitted;
  }

  /** Allocates a source port for a client outside the cluster. */
  outsidePort(): number {
    const port = this.state.outsidePort;
    this.state.outsidePort = port >= 60_999 ? 40_000 : port + 1;
    return port;
  }

  /** Records a hop. A flow that is not `recorded` needs only those that cross a wire or drop the packet. */
  hop(flow: Flow, transit: Transit, path: Path, info: HopInfo): void {
    this.hops.hop(flow, transit, path, info);
  }

  /** Drops the packet silently. Unless IPVS may choose another task for it, the client waits until it times out. */
  drop(
    flow: Flow,
    transit: Transit,
    path: Path,
    room: PacketStage,
    rule: HopRule,
    reason: DropReason,
    detail?: DropDetail,
  ): StepResult {
    this.hop(flow, transit, path, { room, rule, result: 'dropped', reason, detail });
    // A paused task has completed the handshake, so its client has nothing to retransmit.
    if (reason === 'does not answer') flow.connectedAfter = this.now - flow.openedAt;
    const mayYetArrive = reason === 'overloaded' || (flow.backend && reason !== 'does not answer');
    return mayYetArrive && scheduleRetransmission(this.kernel, flow, transit) ? 'wait' : 'end';
  }

  /** Rejects the packet. The refusal travels back along the same route. */
  refuse(flow: Flow, transit: Transit, path: Path, room: PacketStage, rule: HopRule, reason: DropReason): StepResult {
    this.hop(flow, transit, path, { room, rule, result: 'dropped', reason });
    return this.replyTo(flow, transit, { kind: 'refusal', reason: 'connection refused' });
  }

  /** Fails the flow at its client after a delay. */
  fail(flow: Flow, transit: Transit, after: Micros, reason: FlowFailureReason): StepResult {
    if (after === 0) this.kernel.because(transit.cause, () => this.failed(flow, reason));
    else this.kernel.schedule(after, 'flow.fail', 'world', { flow: flow.id, reason }, transit.cause);
    return 'end';
  }
}

/** A client that hangs up sooner than this was not kept waiting. */
const PATIENCE: Micros = 1_000_000;

/** Most programs listen this soon after their start. */
const LISTENS_WITHIN: Micros = MINUTE / 4;

/** The timeout for programs that do not set one. */
export const DEFAULT_TIMEOUT: Micros = MINUTE;

const withoutDigest = memoized((image) => image.split('@', 1)[0]!);

const titleOf = ({ protocol, method, path }: AppRequest): string => (protocol === 'http' ? `${method} ${path}` : '');

/** Closing a connection is no failure unless a request is pending on it. */
const closingOutcome = ({ state, answeredBy }: Flow, interrupted: string): string =>
  state === 'held' && answeredBy !== null ? 'answered' : interrupted;
