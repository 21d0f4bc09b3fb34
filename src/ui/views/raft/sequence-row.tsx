/** One row of the message sequence chart: a note on a lifeline, or labelled arrows between lifelines. */
import { plural, t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { roleHint } from '../parts/role-badge.tsx';
import { messageLabel } from '../shared/marks/raft-message-label.ts';
import { conditionNote } from '../shared/node-condition.ts';
import { raftMessages } from './kept-messages.ts';
import { openMessages } from './message-card.tsx';
import {
  type Delivery,
  isReply,
  type Lifeline,
  type LifelineNote,
  type MessageRow,
  messagesOfRow,
  type NoteRow,
  type Row,
} from './sequence.ts';

const lifelineStyles: Record<Lifeline, string> = {
  follower: 'border-l border-line2',
  candidate: 'border-l-4 border-dotted border-accent/50',
  leader: 'border-l-4 border-accent/50',
  down: 'border-l border-dashed border-danger/60',
};

const FAULT_CLASSES = 'border-danger bg-danger-soft font-semibold text-danger';
const DISK_CLASSES = 'border-inverse bg-inverse font-semibold text-on-inverse';
const noteColors: Partial<Record<LifelineNote['type'], string>> = {
  leader: 'border-accent bg-accent font-semibold text-on-inverse',
  candidate: 'border-accent bg-accent-soft font-semibold text-accent',
  silence: 'border-dashed border-accent bg-card font-semibold text-accent',
  killed: FAULT_CLASSES,
  stopped: FAULT_CLASSES,
  paused: FAULT_CLASSES,
  locked: FAULT_CLASSES,
  snapshot: DISK_CLASSES,
  'new-key': DISK_CLASSES,
  unlocked: DISK_CLASSES,
  restored: DISK_CLASSES,
  forced: DISK_CLASSES,
};

/** A row that covers more time than this shows its end, too. */
const LONG_ROW_DURATION = 900_000;

interface Props {
  row: Row;
  /** Empty if the row above has the same time. */
  time: string;
  managers: readonly string[];
  /** Only the newest message is a stop of the Tab key. The arrow keys reach the others. */
  isTabStop: boolean;
}

/** Horizontal positions (`x`, `xOf`) are in percent of the chart's width. */
export function SequenceRow({ row, time, managers, isTabStop }: Props): JSX.Element {
  const xOf = (name: string): number => ((managers.indexOf(name) + 0.5) / managers.length) * 100;
  return (
    <li className="flex">
      <span className="w-15 flex-none self-center pr-1 text-right text-small text-t3">{time}</span>
      <div className="relative min-w-0 flex-1">
        <Lifelines managers={managers} lifelines={row.lifelines} />
        {'note' in row ? (
          <NoteBadge row={row} x={xOf(row.node)} />
        ) : (
          <button
            type="button"
            aria-haspopup="dialog"
            data-hint={`${arrowText(row)}: ${routesText(row)}`}
            tabIndex={isTabStop ? 0 : -1}
            className="relative block w-full -outline-offset-2 hover:bg-accent/10 phone:min-h-11"
            onClick={({ currentTarget }) =>
              openMessages(currentTarget, messagesOfRow(row, raftMessages(useCluster.getState().snapshot)))
            }
          >
            <Arrows row={row} xOf={xOf} />
          </button>
        )}
      </div>
    </li>
  );
}

const lifelineHint = (name: string, lifeline: Lifeline = 'follower'): string =>
  lifeline === 'down'
    ? t`${name} takes no part in Raft`
    : roleHint({ role: name, tone: lifeline === 'follower' ? 'member' : lifeline, power: true, isManager: true });

export function Lifelines(props: { managers: readonly string[]; lifelines: Row['lifelines'] }): JSX.Element {
  return (
    <div className="absolute inset-0 flex">
      {props.managers.map((name) => (
        <div
          key={name}
          data-hint={lifelineHint(name, props.lifelines.get(name))}
          className="flex flex-1 justify-center"
        >
          <div className={lifelineStyles[props.lifelines.get(name) ?? 'follower']} />
        </div>
      ))}
    </div>
  );
}

/** Centres its content on `x` percent, or as near to it as the chart's edges allow. */
function Centered({ x, children }: { x: number; children: ReactNode }): JSX.Element {
  return (
    <div
      className={`relative flex min-w-fit justify-center text-center ${x > 50 ? 'ml-auto' : ''}`}
      style={{ width: `${2 * Math.min(x, 100 - x)}%` }}
    >
      {children}
    </div>
  );
}

function NoteBadge({ row: { node, note }, x }: { row: NoteRow; x: number }): JSX.Element {
  const colors = noteColors[note.type] ?? 'border-line bg-card text-t2';
  // On one line, this note would span two lifelines.
  const width = note.type === 'candidate' && note.isForced ? 'max-w-36' : '';
  return (
    <Centered x={x}>
      <span className={`my-[3px] rounded-control border px-2 text-small ${colors} ${width}`}>
        <span className="sr-only">{node}: </span>
        {noteText(note)}
      </span>
    </Centered>
  );
}

function noteText(note: LifelineNote): string {
  switch (note.type) {
    case 'candidate': {
      const { term } = note;
      return note.isForced ? t`Timed out by hand: candidate, term ${term}` : t`Candidate, term ${term}`;
    }
    case 'leader': {
      const { votes, members } = note;
      return t`Leader, ${votes} of ${plural(members, { one: '# vote', other: '# votes' })}`;
    }
    case 'follower': {
      const { term } = note;
      return t`Follower, term ${term}`;
    }
    case 'committed': {
      const { first, last } = note;
      return first === last ? t`Committed entry ${first}` : t`Committed up to entry ${last}`;
    }
    case 'snapshot': {
      const index = note.last;
      return t`Own snapshot up to ${index}`;
    }
    case 'silence': {
      const { seconds } = note;
      return t`Timeout after ${seconds} s of silence`;
    }
    case 'new-key':
      return t`New unlock key`;
    case 'locked':
      return t`Locked`;
    case 'unlocked':
      return t`Unlocked with the key`;
    case 'restored':
      return t`Log restored from a backup`;
    case 'forced':
      return t`Forced a new cluster`;
    case 'killed':
      return conditionNote('off').text;
    case 'stopped':
      return t`Stopped`;
    case 'started':
      return t`Started`;
    case 'paused':
      return t`Paused`;
    case 'resumed':
      return t`Resumed`;
  }
}

function arrowText({ type, term, ok, detail, at, until }: MessageRow): string {
  if (type === 'vote-request' && term !== undefined) return t`RequestVote, term ${term}`;
  const end = timeText(until, 0);
  if (type === 'heartbeat' && until - at > LONG_ROW_DURATION) return t`Heartbeats until ${end}`;
  if (type === 'append' && until - at > LONG_ROW_DURATION) return t`AppendEntries until ${end}`;
  if (type === 'append') return messageLabel(type, ok, Number(detail));
  return detail ? `${messageLabel(type, ok)}. ${detail}` : messageLabel(type, ok);
}

/** The arrow of a lost message ends this many pixels short of its receiver. */
const LOST_GAP = 16;
/** The arrow of a message in flight ends this many percent of the chart's width short of its receiver. */
const IN_FLIGHT_GAP = 6;

function arrowsOf(row: MessageRow): { from: string; to: string; delivery: Delivery }[] {
  return [...row.peers].map(([peer, delivery]) => {
    const [from, to] = isReply(row.type) ? [peer, row.node] : [row.node, peer];
    return { from, to, delivery };
  });
}

const routesText = (row: MessageRow): string =>
  arrowsOf(row)
    .map(({ from, to, delivery }) => (delivery === 'lost' ? t`from ${from} to ${to}, lost` : t`from ${from} to ${to}`))
    .join('; ');

function Arrows(props: { row: MessageRow; xOf: (name: string) => number }): JSX.Element {
  const { row, xOf } = props;
  // The label stands over the longer side. Arrows on one side share the line of the longest.
  const ownX = xOf(row.node);
  const peers = [...row.peers.keys()].map(xOf);
  const [left, right] = [Math.min(ownX, ...peers), Math.max(ownX, ...peers)];
  const labelX = ownX - left > right - ownX ? (left + ownX) / 2 : (ownX + right) / 2;
  const isRare = row.type.includes('vote') || row.type === 'snapshot';
  const color = row.ok === false ? 'text-danger' : isRare ? 'text-accent' : 'text-t2';
  return (
    <div className={color}>
      <Centered x={labelX}>
        <span className={`bg-stage px-1 text-small/4 ${isRare ? 'font-semibold' : ''}`}>{arrowText(row)}</span>
      </Centered>
      <span className="sr-only">{routesText(row)}</span>
      <svg aria-hidden="true" className="relative block h-3 w-full overflow-visible" fill="currentColor">
        {arrowsOf(row).map(({ from, to, delivery }) => {
          const [start, target] = [xOf(from), xOf(to)];
          const sign = Math.sign(target - start);
          const isLost = delivery === 'lost';
          const isLongestOnSide = [left, right].includes(start === ownX ? target : start);
          const end = delivery === 'in-flight' ? target - sign * IN_FLIGHT_GAP : target;
          return (
            <g key={`${from} ${to}`} data-delivery={delivery}>
              {isLongestOnSide && (
                <line
                  x1={`${start}%`}
                  x2={`${end}%`}
                  y1={4}
                  y2={4}
                  transform={isLost ? undefined : `translate(${-2 * sign})`}
                  stroke="currentColor"
                  strokeWidth={1.5}
                  strokeDasharray={isReply(row.type) ? '5 3' : undefined}
                />
              )}
              <circle cx={`${start}%`} cy={4} r={3} />
              <svg aria-hidden="true" x={`${end}%`} y={4} className="overflow-visible">
                <g transform={`scale(${sign} 1)`}>
                  {isLost ? (
                    <>
                      <rect x={-LOST_GAP} y={-2} width={LOST_GAP} height={4} className="fill-stage" />
                      <path d={`M${-LOST_GAP} -4.5l9 9m0 -9l-9 9`} strokeWidth={2.2} className="stroke-danger" />
                    </>
                  ) : (
                    <path d="M0 0l-10 -4.5v9z" />
                  )}
                </g>
              </svg>
            </g>
          );
        })}
      </svg>
    </div>
  );
}
