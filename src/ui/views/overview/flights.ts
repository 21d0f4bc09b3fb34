/**
 * Chooses which messages and requests to draw, and tracks how far each has come. A real message takes a fraction of a millisecond, so
 * it is drawn more slowly than it travelled, but never ahead of where it really is. Of a stream, only a sample is drawn.
 */
import { t } from '@lingui/core/macro';
import { duration } from '../../../diagnosis/words/wording.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { CallFailure } from '../../../protocol/network-call.ts';
import type { RequestView } from '../../../protocol/network-view.ts';
import type { MessageView, Snapshot } from '../../../protocol/snapshot.ts';
import { taskWithId } from '../../state/rows.ts';
import { lengthOf } from './geometry.ts';
import type { Layout } from './layout.ts';
import { isOnSession, type MessageKind, type MessageLook, messageLook } from './message-looks.ts';
import { COMPONENTS, type Passage } from './passage.ts';
import { passageRoute, type RequestRoute, raftRoute, requestRoute, sessionRoute } from './routes.ts';

export type FlightKind = MessageKind | 'passage' | 'request' | 'internal';

export interface Flight extends Pick<MessageLook, 'hueIndex'> {
  kind: FlightKind;
  source: MessageView | RequestView;
  route: RequestRoute;
  length: number;
  /** Empty: it is drawn as a dot. */
  label: string;
  /** Shown while it rests at the end of its way. */
  outcome: string;
  failed: boolean;
  /** Share of the route that it has covered, and at which it ends. */
  progress: number;
  end: number;
  travelMs: number;
  /** Time left at the end of its way. */
  restMs: number;
  /** A reply waits for the drawing of its question. */
  after: Flight | null;
  /** For a passage, the leader's components at which it begins and ends. */
  through?: [number, number];
}

/** Least time on screen. */
const TRAVEL_MS: Record<MessageKind, number> = {
  heartbeat: 800,
  entries: 500,
  vote: 800,
  session: 1200,
  'node-heartbeat': 1200,
  assignment: 1600,
  certificate: 400,
};
/** Certificates travel at one speed, so that they reach one node after another. */
const CERTIFICATE_MS_PER_PIXEL = 1.5;
const COMPONENT_MS = 600;
const REQUEST_PIXELS_PER_MS = 0.75;
const REQUEST_TRAVEL_MS = { least: 600, most: 2000 } as const;
const REST_MS = { answered: 800, typed: 2000, failed: 1100, dropped: 450 } as const;
/** A dropped message ends in the middle of its arc, where a broken link has its cross. */
const DROP_SHARE = 0.5;
/** Requests in the air at once, by kind, and messages of one kind from one node to another. */
const MOST = { load: 5, internal: 4, typed: 6, onLane: 2 } as const;
/** Nothing older than this can still be on screen. */
const OLDEST_MS = REQUEST_TRAVEL_MS.most + REST_MS.typed;

export const hasArrived = ({ progress, end }: Flight): boolean => progress >= end;

/** Returns true if the real message has not arrived yet, so that the virtual clock sets the pace of its flight. */
export const isStillUnderWay = ({ source }: Flight, now: Micros): boolean =>
  'from' in source && trueShare(source, now) < 1;

export class Flights {
  list: Flight[] = [];
  #layout: Layout;
  #lastRequest = 0;
  /** Entry node of the last labelled request. Clients dial the nodes in turn, so the label could otherwise fall on the same one every time. */
  #lastLabelled: string | null = null;
  #seenMessages = new Set<number>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Moves every flight onto its route in a new layout, and drops those whose ends have left the picture. */
  setLayout(layout: Layout, now: Micros = 0): void {
    const before = this.#layout.model;
    this.#layout = layout;
    if (before.isLeaderOpen && !before.loop) this.#startPassage(before.passage, now);
    this.list = this.list.filter((flight) => {
      const route = this.#routeOf(flight);
      if (route) Object.assign(flight, { route, length: lengthOf(route.line) });
      return route !== null;
    });
  }

  /** Forgets everything, because another moment or another cluster is shown. */
  clear(): void {
    this.list = [];
    this.#lastRequest = 0;
    this.#seenMessages.clear();
  }

  /** Starts flights for what is new in a snapshot. `rate` is the number of virtual seconds per second on screen. `only`: the user has gone to the request that ends now. */
  take(snapshot: Snapshot, rate: number, only = false): void {
    const { messages, network, now } = snapshot;
    const ageOf = (at: Micros): number => Math.max(0, now - at) / 1000 / rate;
    for (const message of messages) {
      if (this.#seenMessages.has(message.id)) this.#update(message);
      else if (ageOf(message.arrives) < OLDEST_MS) this.#startMessage(message, ageOf(message.arrives), snapshot);
    }
    this.#seenMessages = new Set(messages.map(({ id }) => id));
    const requests = network?.requests ?? [];
    for (const request of requests)
      if (only ? request.endedAt === now : request.id > this.#lastRequest)
        this.#startRequest(request, ageOf(request.endedAt), now, only);
    this.#lastRequest = requests.at(-1)?.id ?? 0;
  }

  /** Drops the messages that fast time has left far behind, so that a paused picture shows the present. */
  dropOvertaken(now: Micros): void {
    this.list = this.list.filter(({ source }) => 'origin' in source || now - source.arrives < OLDEST_MS * 1000);
  }

  /** Ends the assignments whose tasks run, and which would have arrived at the user's `speed` had time not jumped or skipped. */
  dropFulfilled(snapshot: Snapshot, speed: number): void {
    this.list = this.list.filter(({ kind, source, after, travelMs }) => {
      if (kind !== 'assignment' || after || 'origin' in source) return true;
      const isDue = snapshot.now - source.arrives > travelMs * 1000 * Math.max(1, speed);
      return !isDue || !source.newTasks?.some((id) => taskWithId(snapshot, id)?.state === 'running');
    });
  }

  /** Lets `elapsedMs` pass on screen; `now` is the virtual time. */
  advance(elapsedMs: number, now: Micros): void {
    this.list = this.list.filter((flight) => move(flight, elapsedMs, now, this.list));
  }

  /** Draws the way that a task has come through the open leader since the last layout. Its assignment waits for that. */
  #startPassage(before: Passage | null, now: Micros): void {
    const { passage, leader } = this.#layout.model;
    if (!passage?.since || !leader || now - passage.since > OLDEST_MS * 1000) return;
    const { task, label, hueIndex, results, since } = passage;
    const from = before?.task === task ? before.results.length : 0;
    const to = Math.min(results.length, COMPONENTS - 1);
    const source = {
      id: 0,
      kind: 'passage',
      from: leader,
      to: leader,
      departs: since,
      arrives: since,
      newTasks: [task],
    };
    const look = { kind: 'passage', source, label, hueIndex, through: [from, to] } satisfies Partial<Flight>;
    const route = from < to && this.#routeOf(look);
    const earlier = this.list.filter(({ kind }) => kind === 'passage');
    if (!route || earlier.length >= COMPONENTS) return;
    const flight = {
      ...look,
      ...departure(route),
      travelMs: (to - from) * COMPONENT_MS,
      after: earlier.at(-1) ?? null,
    };
    if (!move(flight, (now - since) / 1000, now, this.list)) return;
    for (const other of this.list)
      if (other.kind === 'assignment' && 'to' in other.source && other.source.newTasks?.includes(task))
        Object.assign(other, { after: flight, progress: 0 });
    this.list.push(flight);
  }

  #routeOf({ kind, source, through }: Pick<Flight, 'kind' | 'source' | 'through'>): RequestRoute | null {
    if ('origin' in source) return requestRoute(this.#layout, source);
    const line = through
      ? passageRoute(this.#layout, ...through)
      : (isOnSession(kind) ? sessionRoute : raftRoute)(this.#layout, source.from, source.to);
    return line && { line, labelledFor: Number.POSITIVE_INFINITY, target: null, entry: null };
  }

  /** A message may turn out to be lost only when it meets the cut. */
  #update(message: MessageView): void {
    const flight = message.dropped && this.list.find(({ source }) => 'from' in source && source.id === message.id);
    if (flight && !flight.failed)
      Object.assign(flight, lost(flight.progress), { source: { ...flight.source, dropped: message.dropped } });
  }

  #startMessage(message: MessageView, ageMs: number, snapshot: Snapshot): void {
    const look = messageLook(message, snapshot);
    const route = look && this.#routeOf(look);
    if (!look || !route) return;
    const { now } = snapshot;
    const { kind, label } = look;
    const { from, to } = look.source;
    const onLane = (start: string, end: string) =>
      this.list.filter(
        (one) => one.kind === kind && 'from' in one.source && one.source.from === start && one.source.to === end,
      );
    const peers = onLane(from, to);
    if (kind !== 'vote' && (peers.length >= MOST.onLane || peers.some((one) => one.label === label))) return;
    // A node that joins registers in answer to its certificate.
    const isReply = message.kind.endsWith('reply') || kind === 'session';
    const flight: Flight = {
      ...look,
      ...departure(route),
      travelMs: TRAVEL_MS[kind] + (kind === 'certificate' ? lengthOf(route.line) * CERTIFICATE_MS_PER_PIXEL : 0),
      after:
        (isReply && onLane(to, from).at(-1)) ||
        (kind === 'assignment' && this.list.findLast(({ through }) => through)) ||
        null,
      ...(message.dropped && lost(0)),
    };
    if (move(flight, ageMs, now, this.list)) this.list.push(flight);
  }

  #startRequest(request: RequestView, ageMs: number, now: Micros, isChosen: boolean): void {
    const { kind, failure, status, target, title, origin, slowAfter } = request;
    const peers = this.list.filter(({ source }) => 'origin' in source && source.kind === kind);
    // One place stays free for a failure or a slow answer, which matters more than another success.
    if (peers.length >= MOST[kind] - (failure || slowAfter ? 0 : 1)) return;
    const route = requestRoute(this.#layout, request);
    if (!route) return;
    const isLabelFree = kind === 'load' && !this.#layout.model.isCalmed && !peers.some(({ label }) => label !== '');
    const isLabelled =
      isChosen ||
      kind === 'typed' ||
      (kind === 'load' && slowAfter !== undefined) ||
      (isLabelFree && request.entry !== this.#lastLabelled);
    if (isLabelFree) this.#lastLabelled = isLabelled ? request.entry : null;
    const asked = origin.kind === 'container' || !title ? addressOf(target) : shortened(title);
    const task = route.target?.tile.label;
    const label = task === undefined ? asked : `${asked} → ${task}`;
    const length = lengthOf(route.line);
    const { least, most } = REQUEST_TRAVEL_MS;
    const isError = failure !== null || status >= 500;
    const flight: Flight = {
      kind: origin.kind === 'container' && kind !== 'typed' ? 'internal' : 'request',
      source: request,
      ...departure(route),
      label: isLabelled ? label : '',
      outcome: failure
        ? failureText(failure)
        : task === undefined
          ? ''
          : withDelay(answerText(status, task), slowAfter),
      failed: isError,
      travelMs: Math.max(least, Math.min(most, length / REQUEST_PIXELS_PER_MS)),
      restMs: isError ? REST_MS.failed : isLabelled ? REST_MS[kind === 'typed' ? 'typed' : 'answered'] : 0,
      after: null,
    };
    if (move(flight, isChosen ? flight.travelMs : ageMs, now, this.list)) this.list.push(flight);
  }
}

function departure(route: RequestRoute): Omit<Flight, 'kind' | 'source' | 'label' | 'travelMs' | 'after'> {
  return { route, length: lengthOf(route.line), outcome: '', failed: false, progress: 0, end: 1, restMs: 0 };
}

/** Advances one flight. Returns false when it is over. */
function move(flight: Flight, elapsedMs: number, now: Micros, others: readonly Flight[]): boolean {
  const { source, after, end, travelMs } = flight;
  const limit = 'from' in source ? trueShare(source, now) * end : end;
  const waitMs = after && others.includes(after) ? (after.end - after.progress) * after.travelMs : 0;
  if (waitMs > 0 && elapsedMs < waitMs + travelMs) return true;
  const leftMs = (end - flight.progress) * travelMs;
  flight.progress = Math.max(flight.progress, Math.min(limit, flight.progress + elapsedMs / travelMs));
  if (!hasArrived(flight)) return true;
  flight.restMs -= Math.max(0, elapsedMs - leftMs);
  return flight.restMs > 0;
}

/** Returns the share of its way that a message has really covered. */
export function trueShare({ departs, arrives, dropped }: MessageView, now: Micros): number {
  const ends = dropped?.at ?? arrives;
  return now >= ends ? 1 : Math.max(0, (now - departs) / (ends - departs));
}

function lost(progress: number): Pick<Flight, 'failed' | 'end' | 'restMs'> {
  return { failed: true, end: Math.max(DROP_SHARE, progress), restMs: REST_MS.dropped };
}

function answerText(status: number, task: string): string {
  if (status === 0) return t`${task} answered`;
  const answer = status === 200 ? '200 OK' : `HTTP ${status}`;
  return t`${answer} from ${task}`;
}

function failureText(failure: CallFailure): string {
  const texts: Record<CallFailure, string> = {
    'timed out': t`timed out`,
    'connection refused': t`refused`,
    'connection reset': t`connection reset`,
    'name not found': t`name not found`,
    'host unreachable': t`unreachable`,
    'network unreachable': t`unreachable`,
  };
  return texts[failure];
}

function withDelay(answer: string, took: Micros | undefined): string {
  if (took === undefined) return answer;
  const delay = duration(Math.round(took / 1e5) / 10);
  return t`${answer} after ${delay}`;
}

function addressOf({ host, port, protocol }: RequestView['target']): string {
  return shortened(protocol === 'icmp' ? `ping ${host}` : `${host}:${port}`);
}

function shortened(text: string): string {
  return text.length > 24 ? `${text.slice(0, 23)}…` : text;
}
