/**
 * Chooses the highlights: of each topic, the first few after a command or a fault. So a crash loop or an update of a
 * thousand tasks does not keep time slow. It only observes: it emits no event, sets no timer and draws no random number.
 */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import { type Highlight, isOfSession, type Leg, legOf, type Topic } from '../../protocol/highlight.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { messageView } from './message-rows.ts';

export interface HighlightState {
  /** All so far. */
  count: number;
  /** Those that had not ended when the latest was chosen. */
  list: Highlight[];
  topics: Partial<Record<Topic, TopicState>>;
}

interface TopicState {
  /** The stretches since the count last began anew. */
  used: number;
  /** When the topic last came up, highlighted or not. */
  seenAt: Micros;
  /** The latest stretch, its end, and the ways of its messages. */
  stretch: number;
  until: Micros;
  ways: string[];
}

/** The most stretches in a row, and the most messages in one. */
const LIMITS: Record<Topic, { stretches: number; ways: number }> = {
  vote: { stretches: 12, ways: 42 },
  decision: { stretches: 3, ways: 1 },
  assignment: { stretches: 6, ways: 3 },
  session: { stretches: 3, ways: 3 },
  certificate: { stretches: 6, ways: 3 },
  append: { stretches: 1, ways: 6 },
  'append-reply': { stretches: 1, ways: 6 },
  'log-copy': { stretches: 1, ways: 2 },
  repair: { stretches: 3, ways: 6 },
};

/** A topic that has not come up for this long is news again. */
const QUIET: Micros = 30_000_000;
/** Decisions of one instant take turns of this length. Three turns end before a disk has stored the result. */
const DECISION_TURN: Micros = 250;

const TOPICS = new Map<string, Topic>([
  ['raft.vote-request', 'vote'],
  ['raft.vote-reply', 'vote'],
  ['raft.pre-vote-request', 'vote'],
  ['raft.pre-vote-reply', 'vote'],
  ['raft.timeout-now', 'vote'],
  ['raft.append', 'append'],
  ['raft.append-reply', 'append-reply'],
  ['raft.snapshot', 'repair'],
  ['dispatcher.session', 'session'],
  ['dispatcher.assignments', 'assignment'],
  ['relay.dispatcher.assignments', 'assignment'],
  ['ca.request', 'certificate'],
  ['ca.reply', 'certificate'],
  ['relay.ca.reply', 'certificate'],
]);

export const initialHighlights = (): HighlightState => ({ count: 0, list: [], topics: {} });

export const highlightsAt = ({ list }: HighlightState, now: Micros): Highlight[] =>
  list.filter(({ from, until }) => from <= now && now < until);

/** Takes every event, and returns its highlight if it gets one. */
export function highlightEvent(state: HighlightState, { kind, id, at }: TraceEvent): Highlight | null {
  if (kind === 'input.fault' || kind === 'input.request' || kind === 'raft.leader')
    for (const topic of Object.values(state.topics)) topic.used = 0;
  if (kind !== 'scheduler.decision') return null;
  const own = topicAt(state, 'decision', at);
  if (own.used >= LIMITS.decision.stretches) return null;
  const from = Math.max(at, own.until);
  beginStretch(state, own);
  return add(state, own, at, { topic: 'decision', id, from, until: from + DECISION_TURN, share: 1 });
}

/** Takes a message that has left for another host and is expected to arrive. Returns its highlight if it gets one. */
export function highlightMessage(
  state: HighlightState,
  envelope: Envelope,
  findLeader: () => string | null,
): Highlight | null {
  const { id, label, departs, arrives } = envelope;
  const topic = topicOf(envelope);
  if (!topic || (topic === 'append' && !label.note)) return null;
  const own = topicAt(state, topic, departs);
  // A relayed message's second leg departs as its first arrives.
  const isOpen = departs <= own.until;
  if (!isOpen && own.used >= LIMITS[topic].stretches) return null;
  const leg = isOfSession(topic) ? sessionLeg(envelope, findLeader) : { ...envelope, start: 0, end: 1 };
  if (!leg) return null;
  const way = `${leg.from} ${leg.to}`;
  const isKnown = isOpen && own.ways.includes(way);
  if (leg.start > 0 ? !isKnown : isOpen && own.ways.length >= LIMITS[topic].ways) return null;
  if (!isOpen) beginStretch(state, own);
  if (leg.start === 0) own.ways.push(way);
  return add(state, own, departs, { topic, id, from: departs, until: arrives, share: leg.end - leg.start });
}

function topicOf({ kind, label, payload }: Envelope): Topic | undefined {
  if (kind === 'raft.append-reply' && label.ok === false) return 'repair';
  if (kind === 'raft.append' && (payload as { message: { prevIndex: number } }).message.prevIndex === 0)
    return 'log-copy';
  return TOPICS.get(kind);
}

/** Returns null for a message that the picture leaves out. */
function sessionLeg(envelope: Envelope, findLeader: () => string | null): Leg | null {
  const message = messageView(envelope);
  const { newTasks, stoppedTasks, ok, isJoin } = message;
  if ((newTasks?.length === 0 && stoppedTasks?.length === 0) || (ok === false && !isJoin)) return null;
  const leader = findLeader();
  if (leader === null) return null;
  const leg = legOf(message, leader);
  return leg.from !== leg.to && leg.start < leg.end ? leg : null;
}

function topicAt({ topics }: HighlightState, topic: Topic, now: Micros): TopicState {
  const own = (topics[topic] ??= { used: 0, seenAt: now, stretch: 0, until: -1, ways: [] });
  if (now - own.seenAt > QUIET) own.used = 0;
  own.seenAt = now;
  return own;
}

function beginStretch({ count }: HighlightState, own: TopicState): void {
  own.used++;
  own.stretch = count + 1;
  own.ways = [];
}

function add(state: HighlightState, own: TopicState, now: Micros, highlight: Omit<Highlight, 'stretch'>): Highlight {
  own.until = Math.max(own.until, highlight.until);
  state.count++;
  state.list = [...state.list.filter(({ until }) => until > now), { ...highlight, stretch: own.stretch }];
  return state.list.at(-1)!;
}
