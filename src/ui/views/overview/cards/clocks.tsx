/** The parts of a card that follow the virtual clock. They update their own elements on every tick, without a render. */
import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect, useRef } from 'react';
import type { Micros } from '../../../../protocol/events.ts';
import { Tooltip } from '../../../components/tooltip.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { machineNamed, nodeOfMachine } from '../../../state/rows.ts';
import { onTick, tickAfter } from '../../../state/ui-tick.ts';
import { virtualNow } from '../../../state/virtual-now.ts';
import { type Countdown, countdownText } from '../model/node-status.ts';

/** The ring empties in this many steps; finer ones would cost repaints that nobody sees. */
const RING_STEPS = 48;

function timerOf(node: string, countdown: Countdown): { left: Micros; total: Micros } | null {
  const { snapshot } = useCluster.getState();
  if (countdown === 'down') {
    const silence = nodeOfMachine(snapshot, node)?.silence;
    return silence ? { left: silence.downAt - virtualNow(), total: silence.downAt - silence.heardAt } : null;
  }
  const raft = machineNamed(snapshot, node)?.raft;
  if (!raft) return null;
  return { left: raft.electionTimerStarted + raft.electionTimeout - virtualNow(), total: raft.electionTimeout };
}

/** A ring that empties as a follower's election timer runs, and fills with every heartbeat. */
export function ElectionRing({ node }: { node: string }): JSX.Element {
  const arc = useRef<SVGCircleElement>(null);
  useLayoutEffect(() => {
    let shown = -1;
    const draw = (): void => {
      const timer = timerOf(node, 'election');
      const steps = timer ? Math.round(Math.max(0, Math.min(1, timer.left / timer.total)) * RING_STEPS) : 0;
      if (steps !== shown) arc.current?.setAttribute('stroke-dasharray', `${steps} ${RING_STEPS}`);
      shown = steps;
    };
    draw();
    return onTick(draw);
  }, [node]);
  return (
    <Tooltip
      content={t`Election timer. Every heartbeat from the leader resets it; if it runs out, this manager starts an election.`}
    >
      <svg
        viewBox="0 0 16 16"
        role="img"
        aria-label={t`Election timer of ${node}`}
        className="overview-icon -rotate-90"
        fill="none"
        strokeWidth="3"
      >
        <circle cx="8" cy="8" r="6.5" stroke="var(--line)" />
        <circle ref={arc} data-timer-arc cx="8" cy="8" r="6.5" stroke="var(--accent)" pathLength={RING_STEPS} />
      </svg>
    </Tooltip>
  );
}

export function CountdownText({ node, countdown }: { node: string; countdown: Countdown }): JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    let shown = -1;
    const draw = (): void => {
      const left = timerOf(node, countdown)?.left ?? 0;
      if (left > 0) tickAfter(left % 1e6);
      const seconds = Math.ceil(left / 1e6);
      if (seconds !== shown && element.current) element.current.textContent = countdownText(countdown, left);
      shown = seconds;
    };
    draw();
    return onTick(draw);
  }, [node, countdown]);
  return <span ref={element} />;
}
