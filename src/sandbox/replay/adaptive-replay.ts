/**
 * Plays saved inputs on an engine that no longer runs them event for event. Inputs are applied by time, with their
 * references resolved again. The inputs as applied are recorded, so that the result can be rewound and saved like any
 * other run.
 */
import type { ApiRequest } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { WorldReply } from '../../protocol/network-call.ts';
import type { ReplayDifference } from '../../protocol/replay.ts';
import { text } from '../../protocol/untrusted.ts';
import type { Branch } from '../history/time-travel.ts';
import { isWrite } from '../saved/outcome.ts';
import type { SavedBranch } from '../saved/saved-session.ts';
import type { RecordedInput, SessionInput } from '../simulation/recording.ts';
import { restoreWorld } from '../simulation/world.ts';
import { IdResolver } from './id-resolver.ts';

type RecordedWorld = Pick<Branch, 'world' | 'recording'>;
type RecordedRequest = Extract<RecordedInput, { kind: 'request' }>;

/** How long a request waits for the answer to an earlier one that has become slower. */
const PATIENCE = { read: 100_000, write: 1_000_000, afterPull: 10_000_000 } as const;

interface Pending {
  recorded: RecordedRequest;
  lacksObject: boolean;
  /** It is known to outlast the next request, so it was sent in parallel. */
  isParallel: boolean;
}

export class AdaptiveReplay {
  readonly differences: ReplayDifference[] = [];
  /** By number of saved inputs played: the length of the new recording. */
  readonly recorded = new Map<number, number>();
  readonly #branch: RecordedWorld;
  readonly #saved: SavedBranch;
  readonly #delay: Micros;
  readonly #resolver: IdResolver;
  /** From recorded ids of requests and connections to those of this run. */
  readonly #ids = new Map<number, number>();
  readonly #pending = new Map<number, Pending>();
  /** The saved times of the network calls that have no answer yet. */
  readonly #calls = new Map<number, Micros>();
  /** By host: a rejection that counts as a difference if the client turns out to have gone on as after a success. */
  readonly #doubtful = new Map<string, ReplayDifference>();
  #next: number;

  /** `delay` is added to all saved times. */
  constructor(branch: RecordedWorld, saved: SavedBranch, delay: Micros) {
    this.#branch = branch;
    this.#saved = saved;
    this.#delay = delay;
    this.#resolver = new IdResolver(branch.world);
    this.#next = saved.from?.inputs ?? 0;
    this.recorded.set(this.#next, branch.recording.inputs.length);
  }

  get hasShiftedIds(): boolean {
    return this.#resolver.hasShifted;
  }

  playTo(until: Micros): void {
    const { inputs } = this.#saved;
    for (let input = inputs[this.#next]; input && input.at + this.#delay <= until; input = inputs[this.#next]) {
      this.#advance(input.at + this.#delay);
      if (input.kind === 'request') this.#awaitEarlierAnswers(input);
      if (input.kind === 'connect') this.#awaitEarlierCall(input);
      this.#put(input);
      this.recorded.set(++this.#next, this.#branch.recording.inputs.length);
    }
    this.#advance(until);
  }

  #advance(until: Micros, stopOnReply = false): void {
    const { world } = this.#branch;
    if (until >= world.now) world.advance(until, { stopOnReply });
    for (const reply of world.takeReplies()) this.#receive(reply);
  }

  /** A client sends its next request when the last one is answered. A copy of the world tells whether that is about to happen. */
  #awaitEarlierAnswers(next: RecordedRequest): void {
    const { world } = this.#branch;
    for (const [id, pending] of this.#pending) {
      const { recorded } = pending;
      const wasSentTogether = recorded.at === next.at && recorded.after === next.after;
      if (pending.isParallel || wasSentTogether || !(isWrite(next) || isWrite(recorded))) continue;
      const followsPull = isPull(recorded.request) && recorded.host === next.host;
      const patience = !isWrite(next) ? PATIENCE.read : followsPull ? PATIENCE.afterPull : PATIENCE.write;
      const limit = Math.min(world.now + patience, this.#saved.at + this.#delay);
      const copy = restoreWorld(world.checkpoint());
      let isAnswered = false;
      while (!isAnswered && copy.now < limit) {
        copy.advance(limit, { stopOnReply: true });
        isAnswered = copy.takeReplies().some((reply) => reply.id === id && isLast(reply, recorded.request));
      }
      pending.isParallel = !isAnswered;
      while (isAnswered && this.#pending.has(id) && world.now < limit) this.#advance(limit, true);
    }
  }

  /** A loop makes its next call when the last one is answered, which a slower program must not overtake. */
  #awaitEarlierCall(next: RecordedInput): void {
    const { world } = this.#branch;
    for (const [id, at] of this.#calls) if (next.at - at > PATIENCE.read) this.#calls.delete(id);
    // Several open calls were made in parallel.
    if (this.#calls.size !== 1 || [...this.#calls.values()][0] === next.at) return;
    const limit = world.now + PATIENCE.read;
    while (this.#calls.size > 0 && world.now < limit) this.#advance(limit, true);
  }

  #put(recorded: RecordedInput): void {
    const { world, recording } = this.#branch;
    // The steering of an earlier replay is part of the decisions that this one follows.
    if (recorded.kind === 'steer') return;
    const { at: _at, after: _after, ...saved } = recorded;
    const wasRejected = saved.kind === 'request' && (this.#saved.outcome?.rejected.includes(saved.id) ?? false);
    const input: SessionInput = this.#resolver.resolve(saved, wasRejected);
    if (input.kind === 'connect' && input.call.kind === 'connect' && input.call.continues !== undefined)
      input.call = { ...input.call, continues: this.#ids.get(input.call.continues) };
    if (input.kind === 'request' || input.kind === 'connect') {
      const id =
        input.kind === 'request'
          ? world.request(input.host, input.request)
          : world.openConnection(input.origin, input.call);
      this.#ids.set(input.id, id);
      recording.note(world, { ...input, id });
      if (recorded.kind === 'request') this.#sent(id, recorded);
      else this.#calls.set(id, recorded.at);
    } else if (input.kind === 'fault') {
      // The previous move of a hold may take longer than it did.
      world.finishMove();
      const result = world.fault(input.fault);
      const name = `${input.fault.kind} ${text(input.fault, 'machine')}`.trim();
      if (result.ok) recording.note(world, input);
      else this.differences.push({ code: 'input-failed', at: world.now, input: name, message: result.error.message });
    } else {
      const isOfClient = input.kind === 'cancel' || input.kind === 'input' || input.kind === 'disconnect';
      const adapted = isOfClient ? { ...input, id: this.#ids.get(input.id) ?? input.id } : input;
      if (adapted.kind === 'cancel') this.#pending.delete(adapted.id);
      if (adapted.kind === 'abandon') this.#pending.clear();
      recording.apply(world, adapted);
    }
    for (const reply of world.takeReplies()) this.#receive(reply);
  }

  #sent(id: number, recorded: RecordedRequest): void {
    const { lacksObject } = this.#resolver;
    const doubtful = this.#doubtful.get(recorded.host);
    if (doubtful && lacksObject) this.differences.push(doubtful);
    this.#doubtful.delete(recorded.host);
    this.#pending.set(id, { recorded, lacksObject, isParallel: false });
  }

  #receive(reply: WorldReply): void {
    this.#calls.delete(reply.id);
    const pending = this.#pending.get(reply.id);
    if (!pending) return;
    const { recorded, lacksObject } = pending;
    if (isLast(reply, recorded.request)) this.#pending.delete(reply.id);
    if (reply.type !== 'response') return;
    const { status, body } = reply.response;
    const { host, id, request } = recorded;
    if (status < 400) this.#resolver.noteAnswer(host, body);
    if (status < 400 || !isWrite(recorded)) return;
    const failure: ReplayDifference = {
      code: 'input-failed',
      at: recorded.at + this.#delay,
      input: `${request.method} ${request.path}`,
      message: text(fieldsOf(body), 'message'),
    };
    const { outcome } = this.#saved;
    // Format 1 does not say which requests failed, and users do mistype. It takes a missing object to tell.
    if (outcome ? !outcome.rejected.includes(id) : lacksObject) this.differences.push(failure);
    else if (!outcome) this.#doubtful.set(host, failure);
  }
}

/** A client waits for the end of these streams before it goes on. */
function isPull({ path }: ApiRequest): boolean {
  return path === '/images/create' || path === '/build';
}

/** Whether this is the reply that the client of the request waits for. */
function isLast(reply: WorldReply, request: ApiRequest): boolean {
  if (reply.type === 'response') return !(reply.response.streaming && isPull(request));
  return reply.type === 'end' || reply.type === 'refused';
}
