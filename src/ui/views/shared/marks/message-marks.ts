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
import { firstInEachInterval, LOST_AT, type Mark, screenToVirtualTime, showsRoutine } from './mark.ts';
import { isSessionMessage, type MessageKind, type MessageStyle, messageStyle } from './message-styles.ts';

/**
 * `from` and `to` are the hosts at the ends of its whole route, even if a manager relays it. `start` and `end` are the
 * part of that route which this message covers.
 */
export interface MessageMark extends Mark, MessageStyle, Leg {
  message: MessageView;
  isRoutine: boolean;
  isLost: boolean;
}

type VisibleMessage = Omit<MessageMark, 'phase' | 'since' | 'until'>;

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
  const all = visibleMessages(snapshot, speed, shown);
  // Routine messages are thinned out to one per link and interval. The others are drawn at their exact times.
  const routine = firstInEachInterval(
    // A relayed one is drawn once, for its last leg.
    all.filter(({ isRoutine, end, message }) => isRoutine && (end === 1 || message.dropped) && showsRoutine(speed)),
    screenToVirtualTime(ROUTINE_GAP_MS, speed),
    ({ from, to, message }) => [`${message.kind} ${from} ${to}`, message.departs],
  );
  const isCurrent = ({ until, isPending }: Mark): boolean => until > snapshot.now || isPending === true;
  const realTime = all.flatMap((one) => (one.isRoutine ? [] : realTimeMarks(one, speed))).filter(isCurrent);
  const trails = realTime.filter(({ phase }) => phase === 'trail');
  const lastTrailPerLink = new Map(trails.map((one) => [`${one.kind} ${one.from} ${one.to}`, one]));
  return [
    ...realTime.filter(({ label }) => label),
    ...realTime.filter(({ label, phase }) => !label && phase !== 'trail').slice(0, MAX_UNLABELLED),
    ...[...lastTrailPerLink.values()].slice(-MAX_TRAILS),
    ...routine.flatMap((one) => routineMarks(one, speed, shown === 'raft')).filter(isCurrent),
  ];
}

function visibleMessages(snapshot: Snapshot, speed: number, shown: Exclude<ShownMessages, 'none'>): VisibleMessage[] {
  const { now, messages, recentMessages = [], highlights = [] } = snapshot;
  const leader = dispatcherOf(snapshot);
  // Leaves out overdue messages, which are held in a clogged link or wait for the user.
  const inFlight = new Set(messages.filter(({ dropped, arrives }) => !dropped && arrives >= now));
  const oldest = now - screenToVirtualTime(OLDEST_MS, speed);
  return [...inFlight, ...recentMessages.filter((message) => endOf(message) >= oldest)]
    .sort((a, b) => a.id - b.id)
    .flatMap((message): VisibleMessage | [] => {
      const { id, from, to } = message;
      const style = messageStyle(message, snapshot, shown);
      if (!style) return [];
      const leg = isSessionMessage(style.kind) ? leader && legOf(message, leader) : { from, to, start: 0, end: 1 };
      if (!leg || leg.from === leg.to) return [];
      const isHighlight = highlights.some((one) => one.id === id && one.topic !== 'decision');
      const label = isHighlight || style.kind === 'vote' || shown === 'raft' ? style.label : '';
      const isRoutine = style.kind in TRAVEL_MS && !label;
      // The Raft view also draws a message as lost if it reaches a host on which no manager listens.
      const isLost = message.dropped !== undefined || (shown === 'raft' && !machineNamed(snapshot, to)?.raft);
      return {
        ...style,
        ...leg,
        key: `message ${id}`,
        message,
        label,
        isRoutine,
        isLost,
        isPending: inFlight.has(message),
      };
    });
}

export const endOf = ({ dropped, arrives }: MessageView): Micros => dropped?.at ?? arrives;

/** Returns a message's journey while it is in flight or lost, and its trail once it has reached its route's end. */
function realTimeMarks(visible: VisibleMessage, speed: number): MessageMark[] {
  const { message, isPending, end } = visible;
  const journey: MessageMark = { ...visible, phase: 'travels', since: message.departs, until: endOf(message) };
  if (visible.isLost) return lostMarks(journey, speed);
  if (isPending) return [journey];
  const { arrives } = message;
  if (end < 1) return [];
  const until = arrives + screenToVirtualTime(TRAIL_MS, speed);
  return [{ ...visible, phase: 'trail', label: '', since: arrives, until }];
}

function routineMarks(visible: VisibleMessage, speed: number, hasReplies: boolean): MessageMark[] {
  const { kind, departs, arrives } = visible.message;
  const minDuration = screenToVirtualTime(TRAVEL_MS[visible.kind]! / (hasReplies ? 2 : 1), speed);
  // A reply waits for the dot of its request, which took about as long as it does.
  const since = departs + (kind.endsWith('-reply') ? Math.max(0, minDuration - (arrives - departs)) : 0);
  const until = Math.max(since + minDuration * (visible.isLost ? LOST_AT : 1), endOf(visible.message));
  const journey: MessageMark = { ...visible, phase: 'travels', since, until, start: 0, isPending: false };
  return visible.isLost ? lostMarks(journey, speed) : [journey];
}

function lostMarks(journey: MessageMark, speed: number): MessageMark[] {
  const since = journey.until;
  const until = since + screenToVirtualTime(LOST_MS, speed);
  return [
    { ...journey, end: LOST_AT, willRest: true },
    { ...journey, phase: 'rests', label: '', since, until, start: LOST_AT, end: LOST_AT },
  ];
}
