/** The parts of a card that follow the virtual clock. They update their own elements on every tick, without a render. */
import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect, useRef } from 'react';
import type { Micros } from '../../../protocol/events.ts';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { onTick, tickAfter } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { TIME } from '../canvas/node-line.ts';
import { type Countdown, secondsText } from '../canvas/node-status.ts';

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
        viewBox="0 0 42 42"
        role="img"
        aria-label={t`Election timer of ${node}`}
        className="node-timer"
        fill="none"
        strokeWidth="4"
      >
        <circle cx="21" cy="21" r="19" stroke="var(--line)" />
        <circle ref={arc} data-timer-arc cx="21" cy="21" r="19" stroke="var(--accent)" pathLength={RING_STEPS} />
      </svg>
    </Tooltip>
  );
}

interface CountdownProps {
  node: string;
  countdown: Countdown;
  /** `TIME` stands for the seconds that are left. */
  text: string;
}

export function CountdownText({ node, countdown, text }: CountdownProps): JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    let shown = -1;
    const draw = (): void => {
      const left = timerOf(node, countdown)?.left ?? 0;
      if (left > 0) tickAfter(left % 1e6);
      const seconds = Math.ceil(left / 1e6);
      if (seconds !== shown && element.current) element.current.textContent = text.replace(TIME, secondsText(left));
      shown = seconds;
    };
    draw();
    return onTick(draw);
  }, [node, countdown, text]);
  return <span ref={element} />;
}
