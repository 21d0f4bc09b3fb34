/** The basic controls of virtual time: play, step, and the clock. */

import { t } from '@lingui/core/macro';
import { Pause, Play, SkipBack, SkipForward } from 'lucide-react';
import { type JSX, useEffect, useLayoutEffect, useRef } from 'react';
import { onUnhandledClick } from '../../actions/clicker.ts';
import { stepBeat } from '../../actions/step-by-step.ts';
import { togglePlaying } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { decimalsFor, timeText } from '../../narration/time-text.ts';
import { useCapability } from '../../state/capabilities.ts';
import { requestedPlayback, useCluster } from '../../state/cluster-store.ts';
import { useIsUnguided } from '../../state/guide.ts';
import { onTick, tickAfter } from '../../state/ui-tick.ts';
import { virtualNow } from '../../state/virtual-now.ts';

/**
 * Play, between Step back and Step forward. Stepping is off in a troubleshooting exercise, because its stops would give
 * the fault away. With `foldsSteps`, the speed menu has the step commands instead.
 */
export function Transport({ foldsSteps }: { foldsSteps: boolean }): JSX.Element {
  const isWithheld = useCluster(({ withheld }) => withheld !== null);
  const hasKeys = useIsUnguided() && !isWithheld;
  useEffect(
    () =>
      hasKeys ? onUnhandledClick((direction) => void stepBeat(direction === 'next' ? 'next' : 'previous')) : undefined,
    [hasKeys],
  );
  if (foldsSteps) return <PlayButton />;
  const shared = { variant: 'quiet', 'data-control': 'history', disabled: isWithheld } as const;
  return (
    <>
      <Button
        {...shared}
        icon={SkipBack}
        aria-label={t`Step back`}
        {...(hasKeys && { shortcut: 'PageUp' })}
        onClick={() => void stepBeat('previous')}
      />
      <PlayButton />
      <Button
        {...shared}
        icon={SkipForward}
        aria-label={t`Step forward`}
        {...(hasKeys && { shortcut: 'PageDown' })}
        onClick={() => void stepBeat('next')}
      />
    </>
  );
}

/** The button has the accent colour while time is paused. */
function PlayButton(): JSX.Element {
  const playing = useCluster((state) => requestedPlayback(state).playing);
  return (
    <Button
      variant={playing ? 'inverse' : 'primary'}
      size="large"
      icon={playing ? Pause : Play}
      aria-label={playing ? t`Pause` : t`Play`}
      shortcut="Space"
      onClick={togglePlaying}
      className="rounded-full! [&>svg]:size-4 [&>svg]:fill-current"
    />
  );
}

interface ClockProps {
  className?: string;
  maxDecimals?: number;
  /** Shows "Loading" instead of the time until the engine runs. */
  showsLoading?: boolean;
}

/** The virtual clock. It updates outside React, and shows fractions only while paused or in slow motion. */
export function Clock({ className = '', maxDecimals = 3, showsLoading = false }: ClockProps) {
  const hasVirtualTime = useCapability('virtualTime');
  const isLoading = useCluster(({ isRecorded }) => isRecorded && showsLoading);
  const ref = useRef<HTMLTimeElement>(null);
  useLayoutEffect(() => {
    let shown = '';
    const tick = () => {
      const { playing, rate } = useCluster.getState().time;
      const now = virtualNow();
      // Asks for a tick at the next whole virtual second.
      tickAfter(1e6 - (now % 1e6));
      const decimals = playing && rate >= 1 ? 0 : Math.min(maxDecimals, decimalsFor(rate));
      const text = isLoading ? t`Loading` : timeText(now, decimals);
      if (text === shown || !ref.current) return;
      ref.current.textContent = text;
      if (text.length !== shown.length) ref.current.style.width = `${text.length}ch`;
      shown = text;
    };
    tick();
    return onTick(tick);
  }, [maxDecimals, isLoading]);
  return (
    <time
      translate="no"
      ref={ref}
      role="timer"
      aria-label={hasVirtualTime ? t`Virtual time` : t`Time of day`}
      aria-live="off"
      className={`block h-6 flex-none overflow-hidden text-prominent leading-6 font-semibold whitespace-nowrap contain-strict ${className}`}
    />
  );
}
