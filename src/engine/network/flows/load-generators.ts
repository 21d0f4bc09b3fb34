/**
 * Load generators send requests at a fixed rate and count them by responder and by failure. A status of 500 or more is
 * a failure, and so is any answer that a visitor rejects. Their flows emit no events but are routed like any other.
 * Every few seconds the hops of one request are recorded as a sample. A slow response does not delay the next request.
 *
 * The *ambient* load is the cluster's background clients. There is at most one, and its targets follow the nodes and
 * published ports. Visitors make it use an application, for example by voting, in place of a plain `GET`.
 */

import type { Micros } from '../../../protocol/events.ts';
import type { LoadView } from '../../../protocol/network-view.ts';
import { NO_REQUESTS, type RequestGroup, SLOW_ANSWER } from '../../../protocol/request-history.ts';
import type { WebRoute } from '../../../protocol/web-route.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type AppRequest, type FlowResult, type FlowTarget, httpGet } from '../../runtime/sockets.ts';
import type { Visitors } from '../../visitors/visitors.ts';
import type { FlowRequest, LoadRequest } from '../fabric-api.ts';
import type { FabricState, Flow, Load } from './flow-state.ts';
import { addRequests } from './request-history.ts';
import { countRequest } from './request-tally.ts';

const SECOND: Micros = 1_000_000;
/** Number of responses that the latency figures are computed from. */
const SAMPLES = 256;
/** Minimum interval between ticks. Higher rates send several requests per tick. */
const SHORTEST_TICK: Micros = 1_000;
/** Time between sampled requests: long enough to read the explanation of one. */
const SAMPLE_INTERVAL: Micros = 4 * SECOND;
/** Limit on the lists of `AmbientRequests`. */
const MAX_LISTED = 64;

export type ClientTargets = (
  current: LoadRequest['targets'],
  port?: number,
  web?: LoadRequest['web'],
) => LoadRequest['targets'];

export type Responder = Pick<RequestGroup, 'service' | 'image' | 'shortage'>;

type Failed = Extract<FlowResult, { ok: false }> | { reason: 'server error' | 'bad answer'; dropped: null };

/** With TLS, the client accepts any certificate. */
export function loadPayload({ host, path, tls }: Omit<WebRoute, 'port'>): AppRequest {
  const request = httpGet(host, path);
  return tls ? { ...request, tls: { serverName: host, trusted: null, nowMs: 0 } } : request;
}

export class LoadGenerators {
  private readonly kernel: Kernel;
  private readonly state: FabricState;
  private readonly open: (request: FlowRequest) => number;
  private readonly clientTargets: ClientTargets;
  private readonly visitors: Visitors;

  constructor(
    kernel: Kernel,
    state: FabricState,
    open: (request: FlowRequest) => number,
    clientTargets: ClientTargets,
    visitors: Visitors,
  ) {
    this.kernel = kernel;
    this.state = state;
    this.open = open;
    this.clientTargets = clientTargets;
    this.visitors = visitors;
  }

  start(given: LoadRequest): number {
    const request = given.ambient ? this.replaceAmbient(given) : given;
    const id = this.state.nextLoad++;
    const second = { at: Math.floor(this.kernel.now / SECOND), sent: 0, answered: 0, failed: 0 };
    const counts = { next: 0, sent: 0, answered: 0, failed: 0, inFlight: 0 };
    const cause = this.kernel.emit('load.started', undefined, [`load:${id}`], {
      perSecond: request.perSecond,
      target: request.targets.map(({ host, port }) => `${host}:${port}`).join(' '),
    });
    this.state.loads.set(id, {
      id,
      request,
      running: true,
      cause,
      ...counts,
      byContainer: {},
      byFailure: {},
      failures: new Map(),
      second,
      last: { sent: 0, answered: 0, failed: 0 },
      latencies: [],
      sampled: null,
    });
    this.kernel.schedule(0, 'flow.load', 'world', id, cause);
    return id;
  }

  /** Removes the ambient load, if there is one, and returns the request of its successor with targets. */
  private replaceAmbient(request: LoadRequest): LoadRequest {
    const previous = [...this.state.loads.values()].find((load) => load.request.ambient);
    if (previous) {
      this.stop(previous.id);
      this.state.loads.delete(previous.id);
    }
    const web = request.web ?? previous?.request.web;
    const successor = { ...request, ...(web && { web }), targets: previous?.request.targets ?? [] };
    return { ...successor, targets: this.targetsOf(successor) };
  }

  /** During a rush hour with a route, all requests go to that route's port, if it is published. */
  private targetsOf({ targets, follows, web, rushHour }: LoadRequest): LoadRequest['targets'] {
    const route = rushHour?.route;
    const rushed = route ? this.clientTargets(targets).filter(({ port }) => port === route.port) : [];
    return rushed.length > 0 ? rushed : this.clientTargets(targets, follows, web);
  }

  /** Updates the targets of a load that follows the cluster. An unchanged list stays the same object. */
  private followCluster(load: Load): void {
    const targets = this.targetsOf(load.request);
    if (!areSame(targets, load.request.targets)) load.request = { ...load.request, targets };
  }

  stop(id: number): void {
    const load = this.state.loads.get(id);
    if (!load?.running) return;
    load.running = false;
    this.kernel.emit('load.stopped', undefined, [`load:${id}`], { sent: load.sent, failed: load.failed });
  }

  /** Sends the next batch of requests and schedules the following tick. */
  tick(id: number): void {
    const load = this.state.loads.get(id);
    if (!load?.running) return;
    const isFollowing = load.request.ambient || load.request.follows !== undefined;
    // Refreshes the targets about ten times a second, whatever the request rate.
    if (isFollowing && load.next % Math.ceil(load.request.perSecond / 10) === 0) this.followCluster(load);
    const { perSecond, targets, origin, timeout, ambient } = load.request;
    const pause = Math.max(SHORTEST_TICK, SECOND / perSecond);
    const batch = Math.max(1, Math.round((perSecond * pause) / SECOND));
    this.rollSecond(load);
    // An idle ambient load keeps looking for targets.
    if (targets.length === 0) load.next = 0;
    const send = (index: number, target: FlowTarget, request: AppRequest): number => {
      const sampled = this.takeSample(load, index);
      load.sent++;
      load.second.sent++;
      load.inFlight++;
      return this.open({ origin, target, payload: request, timeout, traced: false, sampled, reply: null, load: id });
    };
    for (let i = 0; i < batch && targets.length > 0; i++) {
      const index = load.next++ % targets.length;
      const target = targets[index]!;
      if (!(ambient && this.visitors.visit(targets, send))) send(index, target, payloadFor(target, load.request));
    }
    this.kernel.schedule(pause, 'flow.load', 'world', id, load.cause);
  }

  /** Returns true if this request is the next sample. Consecutive samples go to different targets where there are several. */
  private takeSample(load: Load, target: number): boolean {
    const { sampled, request } = load;
    if (sampled && this.kernel.now - sampled.at < SAMPLE_INTERVAL) return false;
    if (sampled?.target === target && request.targets.length > 1) return false;
    load.sampled = { at: this.kernel.now, target };
    return true;
  }

  /** Returns whether the request was a success. */
  ended(id: number, result: FlowResult, responder: Responder): boolean {
    // A visitor's verdict on its own request comes first. Without one, the status decides.
    const isSuccess = this.visitors.judge(result) ?? (result.ok && result.response.status < 500);
    this.count(id, result, responder, isSuccess);
    return isSuccess;
  }

  private count(id: number, result: FlowResult, { service, image, shortage }: Responder, isSuccess: boolean): void {
    countRequest(this.state.tally, this.kernel.state.trace.lastId, isSuccess);
    const sentAt = this.kernel.now - result.took;
    const first = { flow: result.flow, sentAt, endedAt: this.kernel.now };
    const outcome = !isSuccess ? 'failed' : result.took >= SLOW_ANSWER ? 'slow' : 'answered';
    const longest = this.state.history.notesWaits && first;
    addRequests(this.state.history, { load: id, outcome, service, image, shortage, count: 1, first, longest });
    if (this.isAmbient(id)) this.countAmbient(result, isSuccess, sentAt);
    const load = this.state.loads.get(id);
    if (!load) return;
    this.rollSecond(load);
    load.inFlight--;
    if (isSuccess && result.ok) {
      load.latencies[load.answered++ % SAMPLES] = result.took;
      load.second.answered++;
      if (result.response.status >= 400) load.clientErrors = (load.clientErrors ?? 0) + 1;
      if (outcome === 'slow') load.slow = (load.slow ?? 0) + 1;
      const by = result.servedBy?.container ?? '';
      load.byContainer[by] = (load.byContainer[by] ?? 0) + 1;
      return;
    }
    load.failed++;
    load.second.failed++;
    const { from = sentAt, to = sentAt } = load.failedBetween ?? {};
    load.failedBetween = { from: Math.min(from, sentAt), to: Math.max(to, sentAt) };
    const failure: Failed = result.ok
      ? { reason: result.response.status < 500 ? 'bad answer' : 'server error', dropped: null }
      : result;
    const why = failure.dropped ? `${failure.reason} (${failure.dropped.reason})` : failure.reason;
    load.byFailure[why] = (load.byFailure[why] ?? 0) + 1;
    this.countFailure(load, failure);
  }

  private countAmbient(result: FlowResult, isSuccess: boolean, sentAt: Micros): void {
    const { answered, clientErrors, failed, failedSentAt } = this.state.ambientTotals;
    this.state.ambientTotals = {
      answered: answered + Number(isSuccess),
      clientErrors: clientErrors + Number(isSuccess && result.ok && result.response.status >= 400),
      failed: failed + Number(!isSuccess),
      failedSentAt: isSuccess ? failedSentAt : [...failedSentAt, sentAt].slice(-MAX_LISTED),
    };
  }

  /** Counts a failure by its location. */
  private countFailure({ failures }: Load, { reason, dropped }: Failed): void {
    const { machine = '', room = '', detailCode } = dropped ?? {};
    const why = dropped?.reason ?? reason;
    const key = [machine, room, why, JSON.stringify(detailCode)].join(' ');
    const count = (failures.get(key)?.count ?? 0) + 1;
    failures.set(key, {
      machine,
      room,
      reason: why,
      detailCode,
      count,
      lastAt: this.kernel.now,
    });
  }

  /** Resets the per-second counts when a new second begins. */
  private rollSecond(load: Load): void {
    const at = Math.floor(this.kernel.now / SECOND);
    if (at === load.second.at) return;
    const { sent, answered, failed } = load.second;
    load.last = at === load.second.at + 1 ? { sent, answered, failed } : { sent: 0, answered: 0, failed: 0 };
    load.second = { at, sent: 0, answered: 0, failed: 0 };
  }

  /** Only an ambient load is ever removed, and its requests outlive it. */
  private isAmbient(id: number): boolean {
    const load = this.state.loads.get(id);
    return !load || load.request.ambient === true;
  }

  /** Reports the unanswered requests that were dropped, or are much slower than the `median` response time. */
  private waitingOf(
    { id, request, inFlight }: Load,
    median: Micros,
  ): Pick<LoadView, 'waiting' | 'waitingSentAt' | 'overall'> {
    if (!request.ambient && inFlight === 0) return {};
    const overdue: Flow[] = [];
    for (const flow of this.state.flows.values()) {
      const isOfThisLoad = flow.load !== null && (request.ambient ? this.isAmbient(flow.load) : flow.load === id);
      if (isOfThisLoad && (flow.dropped || this.kernel.now - flow.askedAt >= median + SLOW_ANSWER)) overdue.push(flow);
    }
    const sentAt = overdue.filter(({ load }) => load === id).map(({ askedAt }) => askedAt);
    const interval = (at = -1): number => Math.floor(at / NO_REQUESTS.interval);
    // Only the first of the requests in each interval is listed.
    const waitingSentAt = sentAt.filter((at, index) => interval(at) !== interval(sentAt[index - 1]));
    const waiting = overdue.slice(-MAX_LISTED).map(({ askedAt, target }) => ({ sentAt: askedAt, host: target.host }));
    return {
      ...(sentAt.length > 0 && { waiting: sentAt.length, waitingSentAt }),
      ...(request.ambient && { overall: { ...this.state.ambientTotals, waiting } }),
    };
  }

  views(): LoadView[] {
    const isAmbient = (load: Load): number => Number(load.request.ambient ?? false);
    const loads = [...this.state.loads.values()].sort((a, b) => isAmbient(a) - isAmbient(b));
    return loads.map((load) => {
      this.rollSecond(load);
      const latency = latencyOf(load);
      const { id, running, sent, answered, failed, inFlight, last } = load;
      return {
        id,
        perSecond: load.request.perSecond,
        timeout: load.request.timeout,
        targets: load.request.targets,
        ...(load.request.ambient && { ambient: true }),
        ...(load.request.rushHour && { rushHour: load.request.rushHour }),
        ...(load.request.web && { web: load.request.web }),
        running,
        sent,
        answered,
        ...(load.clientErrors && { clientErrors: load.clientErrors }),
        ...(load.slow && { slow: load.slow }),
        failed,
        inFlight,
        ...this.waitingOf(load, latency.median),
        byContainer: { ...load.byContainer },
        byFailure: { ...load.byFailure },
        ...(load.failedBetween && { failedBetween: load.failedBetween }),
        failures: [...load.failures.values()],
        lastSecond: last,
        latency,
      };
    });
  }
}

/** As of this many answers. A story takes many snapshots between two of them. */
const knownLatencies = new WeakMap<Load, { answered: number; latency: LoadView['latency'] }>();

function latencyOf(load: Load): LoadView['latency'] {
  const known = knownLatencies.get(load);
  if (known?.answered === load.answered) return known.latency;
  const sorted = new Float64Array(load.latencies).sort();
  const percentile = (share: number): Micros =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
  const latency = { median: percentile(0.5), p95: percentile(0.95), most: sorted.at(-1) ?? 0 };
  knownLatencies.set(load, { answered: load.answered, latency });
  return latency;
}

function payloadFor({ port }: FlowTarget, { payload, rushHour, web }: LoadRequest): AppRequest {
  const route = rushHour?.route?.port === port ? rushHour.route : web?.find((candidate) => candidate.port === port);
  return route ? loadPayload(route) : payload;
}

function areSame(a: LoadRequest['targets'], b: LoadRequest['targets']): boolean {
  return (
    a.length === b.length &&
    a.every(({ host, port, protocol }, i) => host === b[i]!.host && port === b[i]!.port && protocol === b[i]!.protocol)
  );
}
