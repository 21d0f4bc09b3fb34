/**
 * Applies steps to a cluster. It injects faults, sends each command's requests as their responses arrive, and records
 * all inputs as a session that the page can replay.
 */

import type { Cluster } from '../../engine/cluster.ts';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { CallOrigin, CallResult, ConnectCall, WorldReply } from '../../protocol/network-call.ts';
import type { RecordedInput, SessionInput } from '../../sandbox/simulation/recording.ts';
import { type Command, type RequestSequence, requestsOf } from './commands.ts';
import type { Act, Asker } from './step.ts';

/** A point in a run, with the hash of all events up to it. */
export interface RunPosition {
  at: Micros;
  executed: number;
  hash: string;
}

/** Observes API requests and responses. `response` is null if the daemon was down or dropped the request. */
export interface ApiObserver {
  asked(id: number, host: string, request: ApiRequest): void;
  answered(id: number, response: ApiResponse | null): void;
}

interface Pending {
  sequence: RequestSequence | null;
  host: string;
  /** Called with the response to this request. */
  onResponse: ((response: ApiResponse | null) => void) | null;
}

/** The part of a streaming response received so far. */
export interface StreamedResponse {
  /** Output lines in order of arrival, each prefixed with its stream's name. */
  readonly lines: string[];
  /** Null while the stream is open. */
  end: { error: string | null } | null;
  /** Closes the connection from the client's side. */
  close(): void;
}

const TIMEOUT_MS = 4000;

export class Driver {
  /** All inputs, in order. */
  readonly inputs: RecordedInput[] = [];
  /** The run's position right after the last input. */
  lastInput: RunPosition | null = null;
  faults = 0;
  requests = 0;
  answers = 0;
  private readonly cluster: Cluster;
  private readonly observer: ApiObserver | null;
  private readonly pending = new Map<number, Pending>();
  /** Delayed requests, earliest first. */
  private readonly delayed: { at: Micros; send(): void }[] = [];
  private readonly streams = new Map<number, StreamedResponse>();
  private readonly calls = new Map<number, (result: CallResult) => void>();

  constructor(cluster: Cluster, observer: ApiObserver | null) {
    this.cluster = cluster;
    this.observer = observer;
  }

  perform(act: Act): void {
    switch (act.kind) {
      case 'fault':
        return this.fault(act.fault);
      case 'crash': {
        const container = this.containerOn(act.machine, act.nth);
        if (container) this.fault({ kind: 'container-crash', machine: act.machine, container, exitCode: act.exitCode });
        return;
      }
      case 'command':
        return this.command(act.host, act.command);
      case 'ask': {
        const origin = this.originOf(act.from);
        if (origin) this.ask(origin, act.target, act.path);
      }
    }
  }

  fault(fault: Fault): void {
    const { ok } = this.cluster.fault(fault);
    this.note({ kind: 'fault', fault });
    if (ok) this.faults++;
  }

  command(host: string, command: Command): void {
    const sequence = requestsOf(command);
    this.advanceSequence(sequence, host, sequence.next());
  }

  /** Sends one request to a daemon. The callback gets the response, or null if none will come. */
  request(host: string, request: ApiRequest, onDone: ((response: ApiResponse | null) => void) | null = null): void {
    this.send(host, request, { sequence: null, host, onResponse: onDone });
  }

  /** Sends one request with a streaming response. */
  listen(host: string, request: ApiRequest): StreamedResponse {
    const id = this.send(host, request, { sequence: null, host, onResponse: null });
    const hangUp = (): void => {
      this.cluster.cancelRequest(id);
      this.note({ kind: 'cancel', id });
    };
    const heard: StreamedResponse = { lines: [], end: null, close: hangUp };
    this.streams.set(id, heard);
    return heard;
  }

  /** Opens a client connection with one request. The callback gets its outcome. */
  ask(
    origin: CallOrigin,
    target: { host: string; port: number },
    path: string,
    onDone: (result: CallResult) => void = () => {},
    protocol: 'tcp' | 'udp' = 'tcp',
  ): void {
    const call: ConnectCall = {
      kind: 'connect',
      target: { ...target, protocol },
      request: { protocol: 'http', method: 'GET', path, host: target.host, headers: {}, body: '' },
      timeoutMs: TIMEOUT_MS,
    };
    const id = this.cluster.openConnection(origin, call);
    this.note({ kind: 'connect', id, origin, call });
    this.calls.set(id, onDone);
    this.requests++;
    this.deliver();
  }

  /** Delivers the responses that have arrived. Commands continue at once. */
  deliver(): void {
    if (!this.cluster.hasReplies) return;
    for (const reply of this.cluster.takeReplies()) this.deliverOne(reply);
  }

  private deliverOne(reply: WorldReply): void {
    if (reply.type === 'answered') {
      if (reply.result.ok) this.answers++;
      this.calls.get(reply.id)?.(reply.result);
      this.calls.delete(reply.id);
      return;
    }
    const heard = this.streams.get(reply.id);
    if (heard && reply.type === 'chunk' && 'text' in reply.chunk)
      heard.lines.push(`${reply.chunk.stream} ${reply.chunk.text.trimEnd()}`);
    if (heard && reply.type === 'end') heard.end = { error: reply.error ?? null };
    const pending = this.pending.get(reply.id);
    if (!pending) return;
    if (reply.type === 'response') this.answer(reply.id, pending, reply.response);
    else if (reply.type === 'refused' || reply.type === 'end') this.answer(reply.id, pending, null);
  }

  private answer(id: number, { sequence, host, onResponse: onDone }: Pending, response: ApiResponse | null): void {
    this.pending.delete(id);
    this.observer?.answered(id, response);
    onDone?.(response);
    if (sequence && response) this.advanceSequence(sequence, host, sequence.next(response));
  }

  private advanceSequence(
    sequence: RequestSequence,
    host: string,
    { done, value }: ReturnType<RequestSequence['next']>,
  ): void {
    if (done || !value) return;
    const send = (): void => void this.send(value.host ?? host, value.request, { sequence, host, onResponse: null });
    if (value.after === undefined) return send();
    this.delayed.push({ at: this.cluster.now + value.after, send });
    this.delayed.sort((a, b) => a.at - b.at);
  }

  /** The time of the next delayed request, or infinity if there is none. */
  get due(): Micros {
    return this.delayed[0]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** Sends the delayed requests that are due. */
  sendDue(): void {
    while (this.due <= this.cluster.now) this.delayed.shift()!.send();
  }

  private send(host: string, request: ApiRequest, pending: Pending): number {
    const id = this.cluster.request(host, request);
    this.note({ kind: 'request', id, host, request });
    this.pending.set(id, pending);
    this.observer?.asked(id, host, request);
    return id;
  }

  private note(input: SessionInput): void {
    const { now: at, executed } = this.cluster;
    this.inputs.push({ at, after: executed, ...input });
    this.lastInput = { at, executed, hash: this.cluster.eventHash };
  }

  private originOf(from: Asker): CallOrigin | null {
    if (from.kind === 'outside') return 'outside';
    if (from.kind === 'host') return { machine: from.machine };
    const container = this.containerOn(from.machine, from.nth);
    return container === null ? null : { machine: from.machine, container };
  }

  /** Returns the n-th running container of a machine, wrapping around. */
  private containerOn(machine: string, nth: number): string | null {
    const running: string[] = [];
    for (const { id, state } of this.cluster.machine(machine)?.runtime.state.containers.values() ?? [])
      if (state === 'running') running.push(id);
    return running[nth % running.length] ?? null;
  }
}
