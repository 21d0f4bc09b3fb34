/**
 * Draws the labels on the ring of managers: the messages on their links, and beside each manager its latest decision.
 * During a `hold`, Raft messages wait until the user delivers them, and each is a button.
 */

import { plural, t } from '@lingui/core/macro';
import { ArrowRight, Check, Heart, Hourglass, X } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import type { RaftHold } from '../../../protocol/raft-messages.ts';
import type { MessageView } from '../../../protocol/snapshot.ts';
import { withShownWords } from '../../components/label-in-name.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box, Point } from '../../state/geometry.ts';
import { SMALL_FONT_SIZE } from '../parts/sizes.ts';
import { boxStyle } from '../shared/geometry.ts';
import { placeLabels } from '../shared/labels/place-labels.ts';
import { useMeasure } from '../shared/measure.ts';
import { boxAround } from '../shared/request/request-trail.ts';
import type { DecisionText } from './decision-text.ts';
import { decisionsOf } from './decisions.ts';
import { isHeartbeat } from './kept-messages.ts';
import { messageColors } from './labels.ts';
import type { Manager } from './managers.ts';
import { openMessages, takeKeyboardMove } from './message-card.tsx';
import { shortLabel } from './message-text.ts';
import { candidatesBeside, candidatesOnLink, ringBounds, ringObstacles } from './ring-label-boxes.ts';
import { pointOnLink, type RingLayout } from './ring-layout.ts';
import { RingMessages } from './ring-messages.tsx';

interface Props {
  managers: readonly Manager[];
  layout: RingLayout;
  centers: ReadonlyMap<string, Point>;
  now: Micros;
}

const DOT = { w: 28, h: 28 };
const HEARTBEAT = { w: 36, h: 24 };
/** A label needs this width for its icon and its padding. */
const ICON_SPACE = 32;

/** Returns the waiting messages of each direction of a link or, if there are none, one that the latest move has lost. */
function queuesOf(messages: readonly MessageView[], { movedAt }: RaftHold): MessageView[][] {
  const queues = new Map<string, MessageView[]>();
  const keyOf = ({ from, to }: MessageView): string => `${from} ${to}`;
  for (const message of messages.toSorted((a, b) => a.id - b.id))
    if (message.isPending) queues.set(keyOf(message), [...(queues.get(keyOf(message)) ?? []), message]);
  for (const message of messages) {
    const isJustLost = message.raft && message.dropped && message.dropped.at >= movedAt && !isHeartbeat(message);
    if (isJustLost && !queues.has(keyOf(message))) queues.set(keyOf(message), [message]);
  }
  return [...queues.values()];
}

export function RingLabels({ managers, layout, centers, now }: Props): JSX.Element {
  const hold = useCluster(({ snapshot }) => snapshot?.raftHold ?? null);
  const messages = useCluster(({ snapshot }) => (snapshot?.raftHold ? snapshot.messages : null));
  const measure = useMeasure();
  const widthOf = (text: string): number => Math.ceil(measure(text, SMALL_FONT_SIZE, 600)) + ICON_SPACE;
  const layer = useRef<HTMLDivElement>(null);
  // After a delivery, the keyboard follows the conversation to the newest message.
  useEffect(() => {
    if (hold && takeKeyboardMove()) (layer.current?.lastElementChild as HTMLElement | null)?.focus();
  }, [hold]);
  const decisions = managers.flatMap((manager) => {
    const latest = decisionsOf(manager, hold, now).at(-1);
    if (!latest) return [];
    const decision = hold ? latest : { ...latest, short: latest.outcome ?? latest.short };
    const center = centers.get(manager.name)!;
    const places = candidatesBeside(layout, center, { w: widthOf(decision.short) - 8, h: 22 });
    return { priority: 1, places, name: manager.name, decision, center };
  });
  const queues = (hold && messages ? queuesOf(messages, hold) : []).flatMap((queue) => {
    const first = queue[0]!;
    const [start, end] = [centers.get(first.from), centers.get(first.to)];
    if (!start || !end) return [];
    const sizes = isHeartbeat(first) ? [HEARTBEAT] : [{ w: widthOf(shortLabel(first)), h: 26 }, DOT];
    return {
      priority: 0,
      places: candidatesOnLink(layout, start, end, sizes),
      key: `${first.id} ${first.from} ${first.to}`,
      queue,
      start,
      end,
    };
  });
  const boxes = placeLabels([...decisions, ...queues], ringObstacles(layout), ringBounds(layout));
  return (
    <>
      {decisions.map(({ name, decision, center }, index) => {
        const box = boxes[index];
        return box && <DecisionBubble key={name} {...{ name, decision, box, center }} radius={layout.radius} />;
      })}
      <div ref={layer}>
        {queues.map(({ key, queue, start, end }, index) => {
          // A held message is a control, so it stays even on a full ring.
          const box = boxes[decisions.length + index] ?? boxAround(pointOnLink(start, end, layout.radius, 0.25), DOT.w);
          const angle = Math.atan2(end.y - start.y, end.x - start.x);
          return <HeldMessageQueue key={key} queue={queue} box={box} angle={angle} />;
        })}
      </div>
      {!hold && <RingMessages {...{ layout, centers }} bubbles={boxes.filter((box) => box !== undefined)} />}
    </>
  );
}

/** A speech bubble that points at its manager. */
function DecisionBubble(props: {
  name: string;
  decision: DecisionText;
  box: Box;
  center: Point;
  radius: number;
}): JSX.Element {
  const { name, decision, box, center, radius } = props;
  const Icon = decision.isRefusal ? X : decision.isWaiting ? Hourglass : Check;
  const base = { x: Math.max(box.x + 12, Math.min(center.x, box.x + box.w - 12)), y: box.y + box.h / 2 };
  const tail = [
    pointOnLink(center, base, radius + 6, 0),
    pointOnLink(base, center, 0, 0, 9),
    pointOnLink(base, center, 0, 0, -9),
  ];
  return (
    <div
      data-decision={name}
      data-hint={decision.sentence}
      data-transient=""
      aria-hidden="true"
      className={`absolute isolate flex items-center justify-center gap-0.5 rounded-control text-small font-semibold whitespace-nowrap text-on-inverse ${decision.isRefusal ? 'bg-danger fill-danger' : 'bg-inverse fill-inverse'}`}
      style={boxStyle(box)}
    >
      <svg aria-hidden="true" className="pointer-events-none absolute inset-0 -z-1 size-full overflow-visible">
        <polygon points={tail.map(({ x, y }) => `${x - box.x},${y - box.y}`).join(' ')} />
      </svg>
      <Icon size={13} strokeWidth={3} className="flex-none" />
      {decision.short}
    </div>
  );
}

function HeldMessageQueue({ queue, box, angle }: { queue: MessageView[]; box: Box; angle: number }): JSX.Element {
  const first = queue[0]!;
  const { from, to, dropped } = first;
  const more = queue.length - 1;
  const name = [
    shortLabel(first),
    dropped ? t`from ${from} to ${to}, lost` : t`from ${from} to ${to}`,
    ...(more > 0 ? [plural(more, { one: '# more behind it', other: '# more behind it' })] : []),
  ].join(', ');
  const label = !isHeartbeat(first) && box.w > DOT.w && shortLabel(first);
  const waitingColors = isHeartbeat(first) ? 'border-line2 bg-card text-t2' : messageColors(first);
  const colors = dropped ? 'border-dashed border-danger bg-danger-soft text-danger' : waitingColors;
  return (
    <button
      type="button"
      data-held={`${from} ${to}`}
      aria-label={withShownWords(name, label, more > 0 && `+${more}`)}
      aria-haspopup="dialog"
      data-hint={name}
      className={`absolute flex items-center justify-center gap-0.5 rounded-full border-2 text-small font-semibold whitespace-nowrap outline-offset-2 hover:brightness-110 phone:before:absolute phone:before:-inset-2.5 ${colors}`}
      style={boxStyle(box)}
      onClick={({ currentTarget }) => openMessages(currentTarget, queue)}
    >
      {isHeartbeat(first) ? <Heart size={12} fill={first.kind.endsWith('reply') ? 'none' : 'currentColor'} /> : label}
      {dropped ? (
        <X size={14} strokeWidth={3} className="flex-none" />
      ) : (
        <ArrowRight size={14} strokeWidth={3} className="flex-none" style={{ rotate: `${angle}rad` }} />
      )}
      {more > 0 && (
        <span className="absolute -top-3 -right-2 rounded-full bg-inverse px-1 text-small/4 text-on-inverse">
          +{more}
        </span>
      )}
    </button>
  );
}
