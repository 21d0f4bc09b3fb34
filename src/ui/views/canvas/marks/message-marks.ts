/**
 * Builds the marks (see `mark.ts`) of the messages between nodes. One that can carry a label is drawn at its true
 * position, while auto speed slows time for it, and leaves a trail. Routine ones are too fast to see, so their dots
 * travel for a fixed time on screen.
 */
import type { Micros } from '../../../../protocol/events.ts';
import { type Leg, legOf, type ShownMessages } from '../../../../protocol/highlight.ts';
import type { MessageView, Snapshot } from '../../../../protocol/snapshot.ts';
import { machineNamed } from '../../../state/rows.ts';
import { dispatcherOf } from '../dispatcher-of.ts';
import { firstInEachInterval, LOST_AT, type Mark, shownFor, showsRoutine } from './mark.ts';
import { isOnSession, type MessageKind, type MessageLook, messageLook } from './message-looks.ts';

/** `from` and `to` are the hosts at the ends of its whole route, even if a manager relays it. */
export interface MessageMark extends Mark, MessageLook, Leg {
  message: MessageView;
  isRoutine: boolean;
  isLost: boolean;
}

type Sighting = Omit<MessageMark, 'phase' | 'since' | 'until'>;

/** The time on screen of routine messages. In the Raft view, a request and its reply share it. */
const TRAVEL_MS: Partial<Record<MessageKind, number>> = { heartbeat: 800, entries: 800, 'node-heartbeat': 1200 };
const ROUTINE_GAP_MS = 400;
/** No message that ended longer ago is drawn, or keeps another from being drawn. */
const OLDEST_MS = 1600;
const LOST_MS = 450;
const TRAIL_MS = 700;
const MAX_TRAILS = 6;
/** Of hundreds of assignments that leave together, this many are drawn without a label. */
const MAX_UNLABELLED = 12;

/** Returns the marks from the snapshot's time on, in the order of their messages within each phase. */
export function messageMarks(snapshot: Snapshot, speed: number, shown: Exclude<ShownMessages, 'none'>): MessageMark[] {
  const all = sightings(snapshot, speed, shown);
  const routine = firstInEachInterval(
    // A relayed one is drawn once, for its last leg.
    all.filter(({ isRoutine, end, message }) => isRoutine && (end === 1 || message.dropped) && showsRoutine(speed)),
    shownFor(ROUTINE_GAP_MS, speed),
    ({ from, to, message }) => [`${message.kind} ${from} ${to}`, message.departs],
  );
  const isCurrent = ({ until, isPending }: Mark): boolean => until > snapshot.now || isPending === true;
  const exact = all.flatMap((one) => (one.isRoutine ? [] : exactMarks(one, speed))).filter(isCurrent);
  const trails = exact.filter(({ phase }) => phase === 'trail');
  return [
    ...exact.filter(({ label }) => label),
    ...exact.filter(({ label, phase }) => !label && phase !== 'trail').slice(0, MAX_UNLABELLED),
    ...[...new Map(trails.map((one) => [`${one.kind} ${one.from} ${one.to}`, one])).values()].slice(-MAX_TRAILS),
    ...routine.flatMap((one) => routineMarks(one, speed, shown === 'raft')).filter(isCurrent),
  ];
}

function sightings(snapshot: Snapshot, speed: number, shown: Exclude<ShownMessages, 'none'>): Sighting[] {
  const { now, messages, recentMessages = [], highlights = [] } = snapshot;
  const leader = dispatcherOf(snapshot);
  // One that is overdue waits in a clogged link, or for the user.
  const underWay = new Set(messages.filter(({ dropped, arrives }) => !dropped && arrives >= now));
  const oldest = now - shownFor(OLDEST_MS, speed);
  return [...underWay, ...recentMessages.filter((message) => endOf(message) >= oldest)]
    .sort((a, b) => a.id - b.id)
    .flatMap((message): Sighting | [] => {
      const { id, from, to } = message;
      const look = messageLook(message, snapshot, shown);
      const leg = look && (isOnSession(look.kind) ? leader && legOf(message, leader) : { from, to, start: 0, end: 1 });
      if (!look || !leg || leg.from === leg.to) return [];
      const isHighlight = highlights.some((one) => one.id === id && one.topic !== 'decision');
      const label = isHighlight || look.kind === 'vote' || shown === 'raft' ? look.label : '';
      const isRoutine = look.kind in TRAVEL_MS && !label;
      // The network delivers to a host even if no manager listens there.
      const isLost = message.dropped !== undefined || (shown === 'raft' && !machineNamed(snapshot, to)?.raft);
      return {
        ...look,
        ...leg,
        key: `message ${id}`,
        message,
        label,
        isRoutine,
        isLost,
        isPending: underWay.has(message),
      };
    });
}

export const endOf = ({ dropped, arrives }: MessageView): Micros => dropped?.at ?? arrives;

function exactMarks(one: Sighting, speed: number): MessageMark[] {
  const { message, isPending, end } = one;
  const journey: MessageMark = { ...one, phase: 'travels', since: message.departs, until: endOf(message) };
  if (one.isLost) return lost(journey, speed);
  if (isPending) return [journey];
  const { arrives } = message;
  return end < 1
    ? []
    : [{ ...one, phase: 'trail', label: '', since: arrives, until: arrives + shownFor(TRAIL_MS, speed) }];
}

function routineMarks(one: Sighting, speed: number, hasReplies: boolean): MessageMark[] {
  const { kind, departs, arrives } = one.message;
  const least = shownFor(TRAVEL_MS[one.kind]! / (hasReplies ? 2 : 1), speed);
  // A reply waits for the dot of its request, which took about as long as it does.
  const since = departs + (kind.endsWith('-reply') ? Math.max(0, least - (arrives - departs)) : 0);
  const until = Math.max(since + least * (one.isLost ? LOST_AT : 1), endOf(one.message));
  const journey: MessageMark = { ...one, phase: 'travels', since, until, start: 0, isPending: false };
  return one.isLost ? lost(journey, speed) : [journey];
}

function lost(journey: MessageMark, speed: number): MessageMark[] {
  const since = journey.until;
  const until = since + shownFor(LOST_MS, speed);
  return [
    { ...journey, end: LOST_AT, willRest: true },
    { ...journey, phase: 'rests', label: '', since, until, start: LOST_AT, end: LOST_AT },
  ];
}
