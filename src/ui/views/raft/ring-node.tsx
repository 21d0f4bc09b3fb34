/** One manager on the ring: its name, role and term inside its election timer, and its power button. */
import { plural, t } from '@lingui/core/macro';
import { Crown, Lock } from 'lucide-react';
import { type JSX, useEffect, useRef } from 'react';
import { onTick } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { useConditions } from '../canvas/node-chip.tsx';
import { ConditionLabel, DEAD_NODE, NodeSymbol } from '../canvas/node-symbol.tsx';
import { objectProps, useEmphasis } from '../canvas/objects/object-props.ts';
import { roleHint, roleLabel, timerText } from './labels.ts';
import { ManagerButtons } from './manager-buttons.tsx';
import { isRunning, type Manager, timeLeft } from './managers.ts';
import type { RingPosition } from './ring-layout.ts';

interface Props {
  manager: Manager;
  position: RingPosition;
  radius: number;
  hasButtonLabel: boolean;
  /** The manager does not match the filter. */
  isDimmed: boolean;
}

/** From this radius on, a manager has room for larger text. */
const LARGE_RADIUS = 54;

const BADGE =
  'absolute -top-1 left-1/2 flex -translate-x-1/2 items-center gap-1 rounded-full border border-danger bg-card px-1.5 text-caption whitespace-nowrap text-danger';

export function RingNode({ manager, position, radius, hasButtonLabel, isDimmed }: Props): JSX.Element {
  const { name, status, raft, connected, isMember } = manager;
  const { center, button } = position;
  const emphasis = useEmphasis(`machine:${name}`);
  const role = roleLabel(manager);
  const term = raft?.term;
  const isLarge = radius >= LARGE_RADIUS;
  const hasTimer = timeLeft(manager, 0) !== null;
  const stance = isMember && connected ? stanceOf(manager) : null;
  const conditions = useConditions(name).filter((condition) => condition !== 'off');
  const isStranger = !isMember && connected && isRunning(manager);
  const colors =
    status === 'leader'
      ? 'bg-accent text-on-inverse'
      : status === 'candidate'
        ? 'bg-accent-soft text-accent'
        : isRunning(manager)
          ? 'bg-card text-t1'
          : `${DEAD_NODE} text-danger`;
  return (
    <div className={isDimmed ? 'opacity-35' : undefined}>
      <button
        type="button"
        {...objectProps(`machine:${name}`)}
        data-round=""
        data-hint={roleHint(name, status)}
        aria-label={term === undefined ? `${name}, ${role}` : t`${name}, ${role}, term ${term}`}
        className={`absolute flex flex-col items-center justify-center rounded-full outline-offset-2 outline-t1 ${colors} ${emphasis === 'selected' ? 'outline-2' : emphasis === 'hovered' ? 'outline-1' : ''}`}
        style={{ left: center.x - radius, top: center.y - radius, width: 2 * radius, height: 2 * radius }}
      >
        {status === 'leader' && <Crown size={isLarge ? 20 : 13} fill="currentColor" aria-hidden="true" />}
        {status === 'off' && <NodeSymbol condition="off" />}
        <span className={`max-w-[82%] truncate font-bold ${isLarge ? 'text-heading' : 'text-lens/4'}`}>{name}</span>
        <span className={`font-semibold ${isLarge ? 'text-body' : 'text-caption/3.5'}`}>{role}</span>
        {term !== undefined && (
          <span
            data-hint={t`Term: a number that rises with every election`}
            className={isLarge ? 'text-body' : 'text-caption/3.5'}
          >{t`Term ${term}`}</span>
        )}
        {hasTimer && <ElectionTimer manager={manager} radius={radius} />}
        {stance && conditions.length === 0 && (
          <span data-hint={stance.hint} data-round="" className={`${BADGE} border-line2! text-t1!`}>
            {stance.text}
          </span>
        )}
        {manager.hasLockedKeys && isMember && conditions.length === 0 && !stance && (
          <span
            data-hint={t`After a restart, it needs the unlock key`}
            data-round=""
            className={`${BADGE} border-line2! text-t1!`}
          >
            <Lock size={12} aria-hidden="true" />
            {t`Autolock`}
          </span>
        )}
        {isStranger && <span data-round="" className={BADGE}>{t`Not a member`}</span>}
        {conditions.length > 0 && !isStranger && (
          <span data-round="" className={`${BADGE} border-line2!`}>
            {conditions.slice(0, stance || !hasButtonLabel ? 1 : 2).map((condition) => (
              <ConditionLabel key={condition} condition={condition} />
            ))}
            {stance && (
              <span data-hint={stance.hint} className="text-t1">
                {stance.text}
              </span>
            )}
          </span>
        )}
      </button>
      <ManagerButtons manager={manager} box={button} hasLabels={hasButtonLabel} />
    </div>
  );
}

/** Says how many votes a candidate has or, while messages are held, what decides a follower's next vote. */
function stanceOf({ name, status, raft }: Manager): { text: string; hint: string } | null {
  if (!raft) return null;
  const { leaderMachine: leader, votedFor: candidate } = raft;
  const votes = raft.votesGranted.length;
  if (status === 'candidate')
    return raft.preCandidate
      ? null
      : {
          text: plural(votes, { one: '# vote', other: '# votes' }),
          hint: t`The votes that it has received, including its own`,
        };
  if (status !== 'follower' || raft.heldAt === undefined) return null;
  if (leader)
    return raft.heldAt < raft.electionTimeoutBase
      ? { text: t`heard ${leader}`, hint: t`It has just heard its leader, so it ignores candidates` }
      : null;
  return candidate && candidate !== name ? { text: t`vote: ${candidate}`, hint: t`Its one vote in this term` } : null;
}

/**
 * A ring that empties as the election timeout runs out. Each heartbeat from the leader resets it. A full ring is the
 * longest possible timeout, so that the managers can be compared.
 */
function ElectionTimer({ manager, radius }: { manager: Manager; radius: number }): JSX.Element {
  const arc = useRef<SVGCircleElement>(null);
  const text = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const draw = (): void => {
      const left = timeLeft(manager, virtualNow()) ?? 0;
      const longest = 2 * (manager.raft?.electionTimeoutBase ?? 1);
      const label = timerText(left, longest);
      if (text.current && text.current.textContent !== label) text.current.textContent = label;
      arc.current?.setAttribute('stroke-dasharray', `${left / longest} 1`);
    };
    draw();
    return onTick(draw);
  }, [manager]);
  const width = Math.max(5, Math.round(radius / 7));
  const hint = t`Time left until it starts an election`;
  const circle = { cx: radius, cy: radius, r: radius - width / 2, strokeWidth: width, fill: 'none' };
  return (
    <>
      <svg aria-hidden="true" className="absolute inset-0 size-full -rotate-90">
        <circle {...circle} data-hint={hint} className="stroke-line" />
        <circle {...circle} ref={arc} data-hint={hint} pathLength={1} className="stroke-accent" />
      </svg>
      <span
        ref={text}
        data-election-timer=""
        data-hint={hint}
        data-round=""
        className={`absolute -bottom-2 left-1/2 -translate-x-1/2 rounded-full border border-line2 bg-card px-1 font-semibold whitespace-nowrap text-t1 ${radius >= LARGE_RADIUS ? 'min-w-15 text-lens' : 'min-w-12 text-caption'}`}
      />
    </>
  );
}
