/**
 * The Docker daemon of one host. It serves the Engine API and holds each request until the result it waits for arrives.
 * `route-table.ts` maps requests to the handlers in `routes/`.
 *
 * A request in progress is a `Call`. To wait for something, its route takes a `token` for a named stage. When the
 * result arrives with that token, `resume` runs the route's handler for that stage.
 */

import { API_VERSION, DOCKER_VERSION } from '../../docker/docker-version.ts';
import { decode } from '../../docker/go-types/decode.ts';
import { isArchive } from '../../lib/archive.ts';
import type { ParseResult } from '../../lib/go-template/parse-result.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type { ControlRequest, ControlResult } from '../manager/controlapi/control-request.ts';
import type { AttachResult } from '../network/attachments.ts';
import type { HostOverlay } from '../network/node-state.ts';
import type { LogLine } from '../runtime/container.ts';
import type { RuntimeEvent, RuntimeResult } from '../runtime/runtime-host.ts';
import type { StoreEvent } from '../store/store.ts';
import { handleAttachResult, startContainer } from './container-start.ts';
import { attachmentsOf } from './convert/endpoint.ts';
import { rfc3339 } from './convert/time.ts';
import type { Daemon, StreamForm } from './daemon.ts';
import { attempt, controlFailure, type Failure, requireManager, runtimeFailure } from './errors.ts';
import { eventMatches, eventMessage, MAX_EVENTS, type NewEvent } from './event-log.ts';
import { isTrue } from './filters.ts';
import type { DockerdHost, LogContext, Outcome } from './host.ts';
import { restartDelay, startsWithDaemon } from './restart-policy.ts';
import type { Route } from './route.ts';
import { findRoute, routeNamed } from './route-table.ts';
import { logText } from './routes/log-text.ts';
import { type Call, type DockerdState, gatewayBridge } from './state.ts';
import { swarmEvents } from './store-events.ts';

const HEADERS: Readonly<Record<string, string>> = {
  'Api-Version': API_VERSION,
  'Docker-Experimental': 'false',
  Ostype: 'linux',
  Server: `Docker/${DOCKER_VERSION} (linux)`,
};

const STREAM_TYPES: Readonly<Record<StreamForm, string>> = {
  json: 'application/json',
  streams: 'application/vnd.docker.multiplexed-stream',
  terminal: 'application/vnd.docker.raw-stream',
};

function readBody({ body }: Route, request: ApiRequest): ParseResult<unknown> {
  if (body === 'archive') return { ok: true, value: isArchive(request.body) ? request.body : undefined };
  return body ? decode(body, request.body) : NO_BODY;
}

const NO_BODY: ParseResult<unknown> = { ok: true, value: undefined };

/**
 * Delay from joining a swarm until the ingress sandbox exists. In the recording it was absent at 0.7 s and present at
 * 1.6 s.
 */
const GATEWAY_TIME = seconds(1);
/** Delay from the exit of a network's last container until the network is removed from this host. */
const NETWORK_END_TIME = milliseconds(150);

type OverlayInfo = Pick<HostOverlay, 'id' | 'name' | 'ingress'>;

export class Dockerd implements Daemon {
  readonly host: DockerdHost;
  readonly state: DockerdState;

  constructor(host: DockerdHost, state: DockerdState) {
    this.host = host;
    this.state = state;
  }

  // ---- input from clients and from the host

  /** Handles a client's request. The response goes to `host.reply(id, ...)`, now or later. */
  handle(id: number, request: ApiRequest): void {
    const found = findRoute(request.method, request.path);
    if (!found) return this.answer(id, 404, { message: 'page not found' });
    const { name, route, params } = found;
    const body = readBody(route, request);
    if (!body.ok) return this.answer(id, 400, { message: `invalid JSON: ${body.message}` });
    const call: Call = { id, route: name, request: { ...request, body: body.value }, params, partial: null };
    this.state.calls.set(id, call);
    this.runHandler(call, () => {
      if (route.needsManager) requireManager(this.host.swarm);
      route.start(this, call);
    });
  }

  /** Handles a client's disconnect. With `stdinOnce`, that also ends the input of the container it was attached to. */
  cancel(id: number): void {
    if (this.state.calls.get(id)?.isDetached) return;
    const attached = this.state.attachments.get(id);
    const container = attached?.stdin ? this.host.runtime.find(attached.container) : undefined;
    if (container?.config.stdinOnce) this.host.runtime.containerInput(container.id, null);
    this.forget(id);
  }

  /** Forwards a client's input to its attached container or exec. Null means end of input. */
  input(id: number, text: string | null): void {
    const attached = this.state.attachments.get(id);
    if (attached) {
      const { config } = this.host.runtime.find(attached.container) ?? {};
      // Another client may attach later, so end of input is forwarded only with `stdinOnce`.
      if (attached.stdin && (text !== null || config?.stdinOnce))
        this.host.runtime.containerInput(attached.container, text);
      return;
    }
    // Only an exec waits for the stage `ended`.
    for (const [token, waiting] of this.state.waiting)
      if (waiting.call === id && waiting.stage === 'ended') this.host.runtime.execInput(token, text);
  }

  /** Shifts logged events after the host's clock was set forward, so that they keep their age. */
  clockSet(byMs: number): void {
    this.state.events = this.state.events.map(({ event, micros }) => ({ event, micros: micros + byMs * 1000 }));
  }

  controlDone(token: string, result: ControlResult): void {
    this.resume(token, result.ok ? result : { ok: false, ...controlFailure(result.error) });
  }

  swarmDone(token: string, outcome: Outcome): void {
    this.resume(token, outcome);
  }

  runtimeDone(token: string, result: RuntimeResult<unknown>): void {
    this.resume(token, result.ok ? result : { ok: false, ...runtimeFailure(result.error) });
  }

  /** Handles the result of attaching a container to a swarm network. */
  attached(token: string, result: AttachResult): void {
    if (handleAttachResult(this, token, result)) return;
    this.resume(token, result.ok ? result : { ok: false, status: 500, message: result.message });
  }

  /** Returns true if this daemon is waiting for the result with this token. */
  awaits(token: string): boolean {
    return this.state.waiting.has(token);
  }

  /** Handles a timer that was set through the host. */
  timer(kind: string, data: unknown): void {
    if (kind === 'call') this.resume(data as string, { ok: true, value: null });
    else if (kind === 'gateway') this.makeGateway();
    else if (kind === 'network-gone') this.event(data as NewEvent);
    else if (kind === 'restart') this.restart(data as string);
    else if (kind === 'auto-remove') this.host.runtime.remove(data as string, true, 'auto-remove', true);
    else throw new Error(`dockerd: no timer ${kind}`);
  }

  // ---- operations for the routes

  control(call: Call, stage: string, request: ControlRequest): void {
    this.host.control(this.token(call, stage), request);
  }

  token(call: Call, stage: string): string {
    const token = `dockerd:${this.host.machine}:${this.state.nextToken++}`;
    this.state.waiting.set(token, { call: call.id, stage });
    return token;
  }

  later(call: Call, stage: string, delay: Micros): void {
    this.host.schedule(delay, 'call', this.token(call, stage));
  }

  reply(call: Call, body: unknown, status = 200, headers: Readonly<Record<string, string>> = {}): void {
    this.forget(call.id);
    if (!call.isDetached) this.answer(call.id, status, body, headers);
  }

  detach(call: Call): void {
    call.isDetached = true;
    this.answer(call.id, 200, null);
  }

  stream(call: Call, form: StreamForm = 'json'): void {
    const headers = { ...HEADERS, 'Content-Type': STREAM_TYPES[form] };
    this.host.reply(call.id, { status: 200, headers, body: null, streaming: true });
  }

  endStream(call: Call, error?: string): void {
    this.forget(call.id);
    if (!call.isDetached) this.host.end(call.id, error);
  }

  body<T extends object>({ request: { body } }: Call): Partial<T> {
    return typeof body === 'object' && body !== null && !Array.isArray(body) ? (body as Partial<T>) : {};
  }

  time(at: Micros): string {
    return rfc3339(this.host.epochMs, at);
  }

  // ---- events on the host

  event(event: NewEvent): void {
    const { events, eventStreams } = this.state;
    const logged = { event, micros: this.host.epochMs * 1000 + this.host.now };
    events.push(logged);
    if (events.length > MAX_EVENTS) events.shift();
    for (const [id, stream] of eventStreams) {
      const message = eventMessage(logged);
      if (eventMatches(message, stream.filters)) this.host.chunk(id, { json: message });
    }
  }

  /** Logs the store changes that this host's manager has applied. */
  storeChanged(events: readonly StoreEvent[]): void {
    for (const event of swarmEvents(events, this.host)) this.event(event);
  }

  /** Handles a container, image or volume event from the runtime. */
  runtimeEvent(event: RuntimeEvent): void {
    if (event.type === 'container' && event.action === 'start') this.attachmentEvents(event.id, 'connect');
    this.event(event);
    if (event.type !== 'container') return;
    if (event.action === 'die') this.attachmentEvents(event.id, 'disconnect');
    if (event.action === 'die') this.containerDied(event.id);
    if (event.action === 'destroy') this.containerGone(event.id);
  }

  /** Logs a `connect` or `disconnect` event for each network of a container that starts or exits. */
  private attachmentEvents(container: string, action: 'connect' | 'disconnect'): void {
    const found = this.host.runtime.state.containers.get(container);
    if (!found) return;
    for (const { id, name } of attachmentsOf(found)) {
      const local = this.state.disk.networks.find((network) => network.id === id || network.name === id);
      const ofSwarm = this.host.swarm.networks.find((network) => network.id === id);
      // The network is one of this host, or else one of the swarm. One that neither knows is taken for an overlay.
      const type = local?.driver ?? ofSwarm?.spec.driver ?? 'overlay';
      const known = local?.name ?? ofSwarm?.spec.annotations.name ?? name;
      this.event({ type: 'network', action, id: local?.id ?? id, attributes: { container, name: known, type } });
    }
  }

  /** Logs that an overlay was created or destroyed on this host. The event for ingress comes from `makeGateway`. */
  overlayEvent(action: 'create' | 'destroy', { id, name, ingress }: OverlayInfo): void {
    if (ingress) return;
    const event: NewEvent = { type: 'network', action, id, attributes: { name, type: 'overlay' } };
    // The delay puts this after the stop event of the network's last container.
    if (action === 'destroy') this.host.schedule(NETWORK_END_TIME, 'network-gone', event);
    else this.event(event);
  }

  private containerDied(id: string): void {
    const exitCode = this.host.runtime.state.containers.get(id)?.exitCode ?? 0;
    for (const [call, wait] of [...this.state.waits]) {
      if (wait.container !== id) continue;
      if (wait.condition === 'removed') wait.exitCode = exitCode;
      else this.endWait(call, exitCode);
    }
    for (const [call, stream] of [...this.state.logStreams]) if (stream.container === id) this.endLog(call);
    for (const [call, stream] of [...this.state.attachments]) if (stream.container === id) this.endLog(call);
    this.afterDeath(id);
  }

  /** Applies `--rm` or the restart policy to a container that has exited, unless it belongs to a task. */
  private afterDeath(id: string): void {
    const container = this.host.runtime.state.containers.get(id);
    if (!container || container.taskId !== null) return;
    if (container.config.autoRemove) return this.host.schedule(0, 'auto-remove', id);
    const delay = restartDelay(container);
    if (delay === null) return;
    container.state = 'restarting';
    this.host.schedule(delay, 'restart', id);
  }

  /** Starts the containers whose restart policy applies at daemon start. */
  begin(): void {
    for (const container of this.host.runtime.state.containers.values())
      if (startsWithDaemon(container)) startContainer(this, container, 'restart');
  }

  private restart(id: string): void {
    const container = this.host.runtime.state.containers.get(id);
    if (container?.state !== 'restarting') return;
    container.restarts++;
    startContainer(this, container, 'restart');
  }

  private containerGone(id: string): void {
    for (const [call, wait] of [...this.state.waits]) if (wait.container === id) this.endWait(call, wait.exitCode);
    for (const [call, stream] of [...this.state.logStreams]) if (stream.container === id) this.endLog(call);
    for (const [exec, { container }] of [...this.state.execs]) if (container === id) this.state.execs.delete(exec);
  }

  endWait(id: number, exitCode: number): void {
    this.forget(id);
    this.host.chunk(id, { json: { StatusCode: exitCode } });
    this.host.end(id);
  }

  private endLog(id: number): void {
    this.forget(id);
    this.host.end(id);
  }

  /** Sends a container's log line to the clients that follow its log. */
  containerOutput(id: string, line: LogLine): void {
    for (const [call, stream] of this.state.logStreams) {
      if (stream.container === id && stream[line.stream])
        this.host.chunk(call, { stream: line.stream, text: logText(line, stream, this.host.epochMs) });
    }
  }

  /** Sends raw output of a container's main process to attached clients. */
  containerWrote(id: string, stream: 'stdout' | 'stderr', text: string, fact?: CommandFact): void {
    for (const [call, attached] of this.state.attachments)
      if (attached.container === id && attached[stream]) this.host.chunk(call, { stream, text, ...(fact && { fact }) });
  }

  /** Sends the output of an exec to its client. With a TTY, everything goes to stdout. */
  commandOutput(token: string, stream: 'stdout' | 'stderr', text: string, fact?: CommandFact): void {
    const call = this.callOf(token);
    if (!call) return;
    const { exec, isDetached } = call.partial as { exec: string; isDetached: boolean };
    const hasTerminal = this.state.execs.get(exec)?.tty ?? false;
    if (!isDetached) this.host.chunk(call.id, { stream: hasTerminal ? 'stdout' : stream, text, ...(fact && { fact }) });
  }

  /** Sends a service or task log line to the call that subscribed to it. */
  logLine(token: string, context: LogContext, line: LogLine): void {
    const call = this.callOf(token);
    if (!call) return;
    const { timestamps, details } = call.request.query ?? {};
    const options = { timestamps: isTrue(timestamps), details: isTrue(details) };
    this.host.chunk(call.id, { stream: line.stream, text: logText(line, options, this.host.epochMs, context) });
  }

  /** Ends a service or task log. `error` says why some lines are missing. */
  logsEnd(token: string, error: string | null): void {
    const call = this.callOf(token);
    if (call) this.endStream(call, error === null ? undefined : `Error grabbing logs: ${error}`);
  }

  /** Schedules the creation of docker_gwbridge, which comes with the ingress sandbox after the host joins a swarm. */
  swarmJoined(): void {
    this.host.schedule(GATEWAY_TIME, 'gateway', null);
  }

  private makeGateway(): void {
    const { disk } = this.state;
    if (disk.networks.some(({ name }) => name === 'docker_gwbridge')) return;
    const network = gatewayBridge(this.host.random('ids'), this.host.now);
    disk.networks.push(network);
    const ingress = this.host.swarm.networks.find(({ spec }) => spec.ingress);
    if (!ingress) return;
    const attributes = { name: ingress.spec.annotations.name, type: 'overlay' };
    this.event({ type: 'network', action: 'create', id: ingress.id, attributes });
  }

  // ---- internals

  private resume(token: string, outcome: Outcome): void {
    const waiting = this.state.waiting.get(token);
    const call = this.callOf(token);
    this.state.waiting.delete(token);
    if (!waiting || !call) return; // The client has disconnected.
    const route: Route = routeNamed(call.route);
    if (outcome.ok) {
      const stage = route.stages?.[waiting.stage];
      if (!stage) throw new Error(`dockerd: ${call.route} has no stage ${waiting.stage}`);
      return this.runHandler(call, () => stage(this, call, outcome.value as never));
    }
    const failed = route.failed?.[waiting.stage];
    if (failed) this.runHandler(call, () => failed(this, call, outcome));
    else this.refuse(call, outcome);
  }

  /** Returns the call that waits for this token. */
  private callOf(token: string): Call | undefined {
    const waiting = this.state.waiting.get(token);
    return waiting && this.state.calls.get(waiting.call);
  }

  private runHandler(call: Call, handler: () => void): void {
    const outcome = attempt(handler);
    if (!outcome.ok) this.refuse(call, outcome);
  }

  /** Sends an error response and forgets the call. */
  private refuse(call: Call, { status, message }: Failure): void {
    const { method } = call.request;
    if (method !== 'GET' && method !== 'HEAD') this.host.refused(call.request, status, message);
    this.reply(call, { message }, status);
  }

  private answer(id: number, status: number, body: unknown, more: Readonly<Record<string, string>> = {}): void {
    const headers = { ...HEADERS, ...(body === null ? {} : { 'Content-Type': 'application/json' }), ...more };
    this.host.reply(id, { status, headers, body });
  }

  private forget(id: number): void {
    const { state } = this;
    state.calls.delete(id);
    state.eventStreams.delete(id);
    state.logStreams.delete(id);
    state.attachments.delete(id);
    state.waits.delete(id);
    for (const [token, waiting] of [...state.waiting]) {
      if (waiting.call !== id) continue;
      state.waiting.delete(token);
      // A service log waits for `lines`, and an exec for `ended`.
      if (waiting.stage === 'lines') this.host.logs.unsubscribe(token);
      if (waiting.stage === 'ended') this.host.runtime.endExec(token);
    }
  }
}
