/**
 * Follows a client's request through the containers, as distributed tracing does: whatever a program sends while it
 * handles a message of a trace belongs to that trace. A hop here is one request with its answer, not a packet's step.
 * Two more rules (see `answering`) carry a trace across queues and databases, over connections that were open before it
 * began. This only observes, and changes no routing.
 */

import type { RequestHop, RequestTraceView } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import { seconds } from '../../kernel/time.ts';
import type { AppRequest, AppResponse } from '../../runtime/sockets.ts';
import type { Flow } from './flow-state.ts';
import type { RequestTap } from './request-tap.ts';

export const MAX_TRACES = 4;
const HOPS_PER_TRACE = 24;
/** A trace takes no new hops after this time. */
const TRACE_TIME: Micros = seconds(15);
/** Requests and answers are cut to this many characters. */
const MAX_TEXT_LENGTH = 240;

/** Redis list commands. `PUSH` captures the pushed item. */
const PUSH = /^[LR]PUSH \S+ (.+)/i;
const POP = /^B?[LR]POP /i;

export interface RequestTrace {
  view: RequestTraceView;
  readonly endsAt: Micros;
  /** Long-lived connections that already carry a handover or a poll of this trace. */
  readonly joined: number[];
}

/** The tracing state of a flow. */
export interface FlowTracing {
  /** The trace and hop that the current exchange belongs to. */
  hop: { readonly trace: number; readonly index: number } | null;
  /** Long-lived connections only: the current request, and the response that the same request got last time. */
  question: AppRequest | null;
  lastAnswer: string | null;
}

export class RequestTraces {
  /** Counts changes, so that snapshots can reuse an unchanged list. Not part of the state. */
  revision = 0;
  /** The hop whose message a program is handling right now. */
  current: FlowTracing['hop'] = null;
  /** Set in a replay that records one request in full. */
  tap: RequestTap | null = null;
  private readonly traces: RequestTrace[];

  constructor(traces: RequestTrace[]) {
    this.traces = traces;
  }

  views(): readonly RequestTraceView[] {
    return this.traces.map(({ view }) => view);
  }

  /** From now on, only the tap's request is traced, whoever sends it. */
  attach(tap: RequestTap): void {
    this.tap = tap;
    this.traces.length = 0;
  }

  /** A client outside the containers has opened `flow`, or has sent a further HTTP request on it. */
  opened(flow: Flow, request: AppRequest, now: Micros): void {
    flow.tracing.hop = null;
    if (this.tap ? this.tap.awaits(flow.id) : flow.traced && flow.ends) this.begin(flow, request, now);
  }

  private begin(flow: Flow, request: AppRequest, now: Micros): void {
    const trace: RequestTrace = { view: { flow: flow.id, hops: [] }, endsAt: now + TRACE_TIME, joined: [] };
    // Traces are identified by flow, so this one replaces that of an earlier request on the same connection.
    const earlier = this.traces.findIndex(({ view }) => view.flow === flow.id);
    if (earlier >= 0) this.traces.splice(earlier, 1);
    if (this.traces.push(trace) > MAX_TRACES) this.traces.shift();
    this.add(trace, flow, 'request', request, now, null);
  }

  /** A container has sent a request, on a new connection or an open one. */
  asked(flow: Flow, request: AppRequest, now: Micros): void {
    const { tracing } = flow;
    tracing.hop = null;
    if (flow.hold && !request.keepAlive) {
      if (tracing.question?.body !== request.body) tracing.lastAnswer = null;
      tracing.question = request;
    }
    if (this.tap?.awaits(flow.id)) return this.begin(flow, request, now);
    const trace = this.handled(now);
    // A consumer that goes back to waiting for its next item is done with this one.
    if (trace && !trace.joined.includes(flow.id)) this.add(trace, flow, 'request', request, now, this.current!.index);
  }

  /** The request has reached a container. */
  delivered(flow: Flow): void {
    this.update(flow, { to: flow.ends?.to ?? null });
  }

  /**
   * Called as a server answers. A long-lived connection joins a trace as a `handover` if the answer hands it the
   * request's item, as when a worker pops a vote. It joins as a `poll` if its repeated query gets a new answer from a
   * server that the trace has passed.
   */
  answering(flow: Flow, { body }: AppResponse, now: Micros): void {
    const { tracing } = flow;
    const { question, lastAnswer } = tracing;
    if (!question) return;
    tracing.lastAnswer = body;
    if (tracing.hop) return;
    const handling = this.handled(now);
    if (handling) return this.join(handling, flow, 'handover', question, now, this.current!.index);
    if (POP.test(question.body)) return this.popped(flow, question, body, now);
    if (lastAnswer === null || lastAnswer === body) return;
    const server = flow.ends?.to?.container;
    const isAtServer = ({ to }: RequestHop): boolean => to !== null && to.container === server;
    const passed = this.traces.findLast(
      ({ view, endsAt, joined }) => now <= endsAt && !joined.includes(flow.id) && view.hops.some(isAtServer),
    );
    if (passed) this.join(passed, flow, 'poll', question, now, passed.view.hops.findIndex(isAtServer));
  }

  /** Joins a pop to the trace that pushed the item, which is recognised by its text in the answer. */
  private popped(flow: Flow, question: AppRequest, answer: string, now: Micros): void {
    const hasPushed = ({ to, request }: RequestHop): boolean => {
      const item = to && to.container === flow.ends?.to?.container && PUSH.exec(request)?.[1];
      return item ? unquoted(answer).includes(unquoted(item)) : false;
    };
    for (const trace of this.traces) {
      const { hops } = trace.view;
      if (now > trace.endsAt || hops.some(({ kind }) => kind === 'handover')) continue;
      const push = hops.findIndex(hasPushed);
      if (push >= 0) return this.join(trace, flow, 'handover', question, now, push);
    }
  }

  ended(flow: Flow, outcome: NonNullable<RequestHop['outcome']>): void {
    this.update(flow, {
      outcome: outcome.ok ? { ...outcome, answer: outcome.answer.slice(0, MAX_TEXT_LENGTH) } : outcome,
    });
  }

  /** Returns the trace whose message a program is handling now, unless its time is up. */
  private handled(now: Micros): RequestTrace | undefined {
    const id = this.current?.trace;
    return id === undefined ? undefined : this.traces.find(({ view, endsAt }) => view.flow === id && now <= endsAt);
  }

  private join(
    trace: RequestTrace,
    flow: Flow,
    kind: RequestHop['kind'],
    request: AppRequest,
    now: Micros,
    cause: number,
  ): void {
    if (this.add(trace, flow, kind, request, now, cause)) trace.joined.push(flow.id);
  }

  /** Returns false if the trace is full, or the flow is neither logged nor tapped. */
  private add(
    trace: RequestTrace,
    flow: Flow,
    kind: RequestHop['kind'],
    request: AppRequest,
    at: Micros,
    cause: number | null,
  ): boolean {
    const { ends, target } = flow;
    const { view } = trace;
    const isFull = view.hops.length >= HOPS_PER_TRACE;
    if (this.tap) this.tap.isCut ||= isFull;
    if (isFull || !(ends || this.tap)) return false;
    const { key: connection = '', from = null, to = null } = ends ?? {};
    const hop: RequestHop = { kind, connection, from, to, target, at, request: textOf(request), outcome: null };
    flow.tracing.hop = { trace: view.flow, index: view.hops.length };
    trace.view = { ...view, hops: [...view.hops, hop] };
    this.tap?.began(flow, hop, cause);
    this.revision++;
    return true;
  }

  private update({ tracing: { hop } }: Flow, change: Partial<RequestHop>): void {
    const trace = hop && this.traces.find(({ view }) => view.flow === hop.trace);
    if (!trace) return;
    const hops = trace.view.hops.map((one, index) => (index === hop.index ? { ...one, ...change } : one));
    trace.view = { ...trace.view, hops };
    this.revision++;
  }
}

const unquoted = (text: string): string => text.replace(/[\\"']/g, '');

function textOf({ protocol, method, path, body }: AppRequest): string {
  return (protocol === 'http' ? `${method} ${path} ${body}`.trim() : body).slice(0, MAX_TEXT_LENGTH);
}
