/** Countdowns on a node's card. They update their own DOM on every tick of simulated time, without a React render. */

import { t } from '@lingui/core/macro';
import { type JSX, useLayoutEffect, useRef } from 'react';
import { Tooltip } from '../../components/tooltip.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { onTick, tickAfter } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { TIME_PLACEHOLDER } from '../shared/node-line.ts';
import { type Countdown, secondsText } from '../shared/node-status.ts';
import { downTimer, electionTimer, type Timer } from '../shared/node-timer.ts';

/** The ring empties in this many steps; finer ones would cost repaints that nobody sees. */
const RING_STEPS = 48;
const LARGE_RING_STEPS = 240;

export function currentTimer(node: string, countdown: Countdown): Timer | null {
  const { snapshot } = useCluster.getState();
  return countdown === 'down'
    ? downTimer(nodeOfMachine(snapshot, node), virtualNow())
    : electionTimer(machineNamed(snapshot, node), virtualNow());
}

/**
 * A ring that empties as a follower's election timer runs, and fills with every heartbeat. Large rings are full only at
 * the longest possible timeout, so that they can be compared.
 */
export function ElectionRing({ node, isLarge = false }: { node: string; isLarge?: boolean }): JSX.Element {
  const length = isLarge ? LARGE_RING_STEPS : RING_STEPS;
  const arc = useRef<SVGCircleElement>(null);
  useLayoutEffect(() => {
    let shown = -1;
    const draw = (): void => {
      const timer = currentTimer(node, 'election');
      const remainingShare = timer ? timer.left / ((isLarge && timer.longest) || timer.total) : 0;
      const steps = Math.round(Math.max(0, Math.min(1, remainingShare)) * length);
      if (steps !== shown) arc.current?.setAttribute('stroke-dasharray', `${steps} ${length}`);
      shown = steps;
    };
    draw();
    return onTick(draw);
  }, [node, isLarge, length]);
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
        strokeWidth={isLarge ? 3 : 4}
        data-large={isLarge || undefined}
      >
        <circle cx="21" cy="21" r="19" stroke="var(--line)" />
        <circle ref={arc} data-timer-arc cx="21" cy="21" r="19" stroke="var(--accent)" pathLength={length} />
      </svg>
    </Tooltip>
  );
}

interface CountdownProps {
  node: string;
  countdown: Countdown;
  /** The placeholder `TIME_PLACEHOLDER` in it is replaced by the remaining seconds. */
  text: string;
}

export function CountdownText({ node, countdown, text }: CountdownProps): JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    let shown = -1;
    const draw = (): void => {
      const remaining = currentTimer(node, countdown)?.left ?? 0;
      // Ask for a tick at the next whole second, when the text changes. Times are in microseconds.
      if (remaining > 0) tickAfter(remaining % 1e6);
      const seconds = Math.ceil(remaining / 1e6);
      if (seconds !== shown && element.current)
        element.current.textContent = text.replace(TIME_PLACEHOLDER, secondsText(remaining));
      shown = seconds;
    };
    draw();
    return onTick(draw);
  }, [node, countdown, text]);
  return <span ref={element} />;
}
