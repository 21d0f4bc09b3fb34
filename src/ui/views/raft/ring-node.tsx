/** One manager on the ring: its name, role and term inside its election timer, and its buttons. */
import { t } from '@lingui/core/macro';
import { Lock } from 'lucide-react';
import { type JSX, useLayoutEffect, useRef } from 'react';
import { useHeadline } from '../../state/caption-subject.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { onTick } from '../../state/ui-tick.ts';
import { currentTimer, ElectionRing } from '../parts/clocks.tsx';
import { ROLE_ICONS, roleHint, roleOf } from '../parts/role-badge.tsx';
import { NodeSymbol } from '../shared/node-symbol.tsx';
import { objectProps, useEmphasis } from '../shared/objects/object-props.ts';
import { timerText } from './labels.ts';
import { ManagerButtons } from './manager-buttons.tsx';
import { type ManagerSummary, useManagerSummary } from './manager-summary.ts';
import type { Manager } from './managers.ts';
import { LARGE_RADIUS, type RingPosition } from './ring-layout.ts';
import '../parts/parts.css';

interface Props {
  manager: Manager;
  position: RingPosition;
  radius: number;
  hasButtonLabel: boolean;
  /** The manager does not match the filter. */
  isDimmed: boolean;
}

const RIM_TAG_CLASSES =
  'absolute left-1/2 z-2 flex -translate-x-1/2 items-center gap-1 rounded-full border border-line2 bg-card px-1.5 text-small/4 font-semibold whitespace-nowrap text-t1';
const TONES = { plain: '', accent: 'text-accent', danger: 'text-danger' } as const;
const TEXT_COLOURS: Partial<Record<ManagerSummary['tone'], string>> = {
  candidate: 'text-accent',
  failed: 'text-danger',
};

export function RingNode({ manager, position, radius, hasButtonLabel, isDimmed }: Props): JSX.Element | null {
  const { name, raft } = manager;
  const { center, button } = position;
  const summary = useManagerSummary(name);
  const emphasis = useEmphasis(`machine:${name}`);
  const hasCaption = useHiddenParts(({ hidden }) => !hidden.includes('caption'));
  const isSubject = useHeadline(({ words }) => hasCaption && words.includes(name));
  if (!summary) return null;
  const { role, tone } = summary;
  const node = { ...summary, isManager: true };
  const Icon = ROLE_ICONS[roleOf(node)];
  const term = raft?.term;
  const isLarge = radius >= LARGE_RADIUS;
  const hasTimer = manager.role !== null && manager.role !== 'leader' && Boolean(raft?.electionTimeout);
  const text = isLarge ? 'text-body' : 'text-small/3.5';
  return (
    <div className={isDimmed ? 'opacity-35' : undefined}>
      <div
        {...objectProps(`machine:${name}`)}
        data-round=""
        data-tone={tone}
        data-highlight={emphasis ?? (isSubject ? 'subject' : undefined)}
        data-hint={roleHint(node)}
        className="node rounded-full"
        style={{ left: center.x - radius, top: center.y - radius, width: 2 * radius, height: 2 * radius }}
      >
        <button
          type="button"
          aria-label={term === undefined ? `${name}, ${role}` : t`${name}, ${role}, term ${term}`}
          aria-pressed={emphasis === 'selected'}
          className="block size-full rounded-full focus-visible:outline-offset-2"
        >
          <span
            data-role={tone}
            className={tone === 'leader' ? 'node-role inset-0 z-auto!' : 'grid size-full place-items-center'}
          >
            <span className={`flex w-full min-w-0 flex-col items-center ${TEXT_COLOURS[tone] ?? ''}`}>
              {(isLarge || !hasTimer) && <Icon size={isLarge ? 20 : 13} aria-hidden="true" />}
              <b className={`max-w-[82%] truncate ${isLarge ? 'text-heading/5' : 'text-prominent/4'}`}>{name}</b>
              <span className={`px-1 font-semibold ${text}`}>{role}</span>
              {term !== undefined && (
                <span data-hint={t`Term: a number that rises with every election`} className={text}>
                  {t`Term ${term}`}
                </span>
              )}
            </span>
          </span>
          {hasTimer && <ElectionRing node={name} isLarge />}
        </button>
        {hasTimer && <TimeLeft name={name} hasWords={isLarge} />}
        <StatusTag manager={manager} summary={summary} isLarge={isLarge} />
      </div>
      <ManagerButtons manager={manager} isOn={summary.power} box={button} hasLabels={hasButtonLabel} />
    </div>
  );
}

/** The tag on a manager's upper rim says what is wrong with it, and where it stands in an election. */
function StatusTag(props: { manager: Manager; summary: ManagerSummary; isLarge: boolean }): JSX.Element | null {
  const { manager, summary, isLarge } = props;
  const { fault, votes } = summary;
  const { isMember, role, machine } = manager;
  const className = `${RIM_TAG_CLASSES} -top-1.5`;
  if (!isMember && role) return <span data-round="" className={`${className} text-danger!`}>{t`Not a member`}</span>;
  const ownVotes = votes && role ? { text: votes.short, hint: votes.hint } : heldVoteStatus(manager);
  // A small manager has space for only one of the two, and the row above the ring counts the votes.
  const voteStatus = fault && !isLarge ? null : ownVotes;
  if (fault || voteStatus)
    return (
      <span data-round="" className={className}>
        {fault && (
          <span data-hint={fault.hint} className={`flex items-center gap-1 ${TONES[fault.tone]}`}>
            {fault.condition && <NodeSymbol condition={fault.condition} />}
            {fault.short ?? fault.text}
          </span>
        )}
        {fault && voteStatus && <span aria-hidden="true">·</span>}
        {voteStatus && <span data-hint={voteStatus.hint}>{voteStatus.text}</span>}
      </span>
    );
  return machine.hasLockedKeys && isMember ? (
    <span data-round="" data-hint={t`After a restart, it needs the unlock key`} className={className}>
      <Lock size={13} aria-hidden="true" />
      {t`Autolock`}
    </span>
  ) : null;
}

/**
 * Says what decides a follower's next vote while messages are held: that it has heard its leader within the election
 * timeout, or that it has already voted for another. Null if neither holds.
 */
function heldVoteStatus({ name, role, raft }: Manager): { text: string; hint: string } | null {
  if (role !== 'follower' || raft?.heldAt === undefined) return null;
  const { leaderMachine: leader, votedFor: candidate } = raft;
  if (leader)
    return raft.heldAt < raft.electionTimeoutBase
      ? { text: t`heard ${leader}`, hint: t`It has just heard its leader, so it ignores candidates` }
      : null;
  return candidate && candidate !== name ? { text: t`vote: ${candidate}`, hint: t`Its one vote in this term` } : null;
}

/** The election timer as a number, which follows the virtual clock without a render. */
function TimeLeft({ name, hasWords }: { name: string; hasWords: boolean }): JSX.Element {
  const text = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const draw = (): void => {
      const timer = currentTimer(name, 'election');
      const label = timer ? timerText(Math.max(0, timer.left), timer.total) : '';
      if (text.current && text.current.textContent !== label) text.current.textContent = label;
    };
    draw();
    return onTick(draw);
  }, [name]);
  return (
    <span
      data-round=""
      data-hint={t`Time left until it starts an election`}
      className={`${RIM_TAG_CLASSES} -bottom-2 px-1!`}
    >
      {hasWords && (
        <span className="font-normal text-t2">{t({ message: 'Timeout in', context: 'before a time' })}</span>
      )}
      <span ref={text} data-election-timer="" className="min-w-9" />
    </span>
  );
}
