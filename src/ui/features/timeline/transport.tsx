/** Virtual time and what can be done with it: pause, step, speed; and why it runs slower than asked. */
import { t } from '@lingui/core/macro';
import { ChevronsRight, Columns2, OctagonPause, Pause, Play, SkipBack, StepBack, StepForward, X } from 'lucide-react';
import { Suspense, useEffect, useRef } from 'react';
import {
  lookAt,
  lookNow,
  positionOf,
  setSpeed,
  speedAt,
  stepToNextEvent,
  stopAt,
  togglePlaying,
} from '../../actions/time-control.ts';
import { IconButton } from '../../components/icon-button.tsx';
import { part } from '../../components/part.tsx';
import { decimalsFor, rateText, timeText } from '../../narration/time-text.ts';
import { onBeat } from '../../state/frames.ts';
import { usePanels } from '../../state/panels.ts';
import { virtualNow } from '../../state/virtual-now.ts';
import { useWatched } from '../../state/watched.ts';
import { useWorld, wantedTime } from '../../state/world.ts';
import { PaceControl } from './pace.tsx';

/** Only who has acted at an earlier moment needs it. */
const BranchPicker = part(async () => ({ default: (await import('./branches.tsx')).BranchPicker }));

export function Transport() {
  if (useWatched()) return <RealTime />;
  return (
    <div className="flex h-11 flex-none items-center gap-[6px] px-4">
      <CommandBackButton className="size-8" />
      <BackButton className="size-8" />
      <PlayButton className="h-8 w-10" />
      <StepButton className="size-8" />
      <NowButton className="size-8" />
      {/* As wide as at the slowest speed: the slider must not move under the hand that pulls it. */}
      <Clock leastDigits={10} className="mr-[6px] ml-[14px]" />
      <Rate />
      <SpeedSlider />
      <Moment />
      <Stops />
      <span className="ml-auto flex flex-none items-center">
        <Branches />
        <CompareButton />
      </span>
    </div>
  );
}

/** Time of a real swarm: it cannot be held or hurried, but one can look back. */
function RealTime() {
  const isPast = useWorld((state) => state.time.newest !== null);
  const isStale = useWorld((state) => Boolean(state.snapshot?.stale));
  return (
    <div className="flex h-11 flex-none items-center gap-[6px] px-4">
      <BackButton className="size-8" />
      <NowButton className="size-8" />
      <Clock leastDigits={10} className="mr-[6px] ml-[14px]" />
      <span className="text-small text-t2">
        {isPast
          ? t`since the connection; the swarm goes on meanwhile`
          : isStale
            ? t`nothing new is heard; the daemon is asked again and again`
            : t`live, since the connection`}
      </span>
    </div>
  );
}

function CompareButton() {
  return (
    <IconButton
      icon={Columns2}
      name={t`Side by side with another world`}
      onClick={() => usePanels.getState().set({ dialog: 'compare' })}
      className="ml-2 size-8"
    />
  );
}

function Branches() {
  const hasSome = useWorld((state) => state.branches.length > 1);
  return hasSome ? (
    <Suspense fallback={null}>
      <BranchPicker />
    </Suspense>
  ) : null;
}

/** What time stops at, and what it has stopped at. A click takes a condition away. */
function Stops() {
  const stops = useWorld((state) => state.stops);
  const stopped = useWorld((state) => state.stopped?.condition);
  if (stops.length === 0) return null;
  return (
    <ul aria-label={t`Time stops when`} className="ml-3 flex min-w-0 flex-none items-center gap-2 text-small">
      {stops.slice(0, SHOWN_STOPS).map((condition) => (
        <li key={condition}>
          <button
            type="button"
            title={t`Time stops at this; click to let it go`}
            onClick={() => void stopAt(stops.filter((other) => other !== condition))}
            className={`inline-flex h-7 items-center gap-[6px] rounded-control border px-2 hover:bg-raise ${
              condition === stopped ? 'border-t1 font-semibold text-t1' : 'border-line2 text-t2'
            }`}
          >
            <OctagonPause size={14} strokeWidth={1.75} aria-hidden="true" />
            {condition === stopped ? t`Stopped: ${condition}` : condition}
            <X size={13} strokeWidth={1.75} aria-hidden="true" />
          </button>
        </li>
      ))}
      {stops.length > SHOWN_STOPS && (
        <li className="text-t2">
          {t`and`} {stops.length - SHOWN_STOPS} {t`more`}
        </li>
      )}
    </ul>
  );
}

const SHOWN_STOPS = 2;

/** Where one is in time when that is not now; else whether time slows down by itself. */
function Moment() {
  const newest = useWorld((state) => state.time.newest);
  if (newest === null) return <PaceControl />;
  return (
    <p className="ml-3 min-w-0 truncate text-small text-t2">
      <b className="font-[650] text-t1">{t`This was.`}</b> {t`The newest moment is`} {timeText(newest, 1)}
      {t`. What you do here begins another branch.`}
    </p>
  );
}

export function BackButton({ className }: { className: string }) {
  return (
    <IconButton
      icon={StepBack}
      name={t`Back to before the last event`}
      shortcut=","
      onClick={() => void lookAt('back')}
      className={className}
    />
  );
}

function CommandBackButton({ className }: { className: string }) {
  return (
    <IconButton
      icon={SkipBack}
      name={t`Back to before the last command or fault`}
      shortcut="<"
      onClick={() => void lookAt('command')}
      className={className}
    />
  );
}

/** Only there when an earlier moment is shown; its room is kept. */
export function NowButton({ className }: { className: string }) {
  const isPast = useWorld((state) => state.time.newest !== null);
  return (
    <IconButton
      icon={ChevronsRight}
      name={t`To the newest moment`}
      shortcut="n"
      onClick={() => void lookNow()}
      className={`${className} ${isPast ? '' : 'invisible'}`}
    />
  );
}

/** Not there where a real swarm is watched: nobody can hold its time. */
export function PlayButton({ className }: { className: string }) {
  const playing = useWorld((state) => wantedTime(state).playing);
  if (useWatched()) return null;
  return (
    <IconButton
      icon={playing ? Pause : Play}
      name={playing ? t`Pause` : t`Play`}
      shortcut={t`Space`}
      strong
      onClick={togglePlaying}
      className={className}
    />
  );
}

export function StepButton({ className }: { className: string }) {
  if (useWatched()) return null;
  return (
    <IconButton
      icon={StepForward}
      name={t`Step to the next event`}
      shortcut="."
      onClick={() => void stepToNextEvent()}
      className={className}
    />
  );
}

interface ClockLook {
  className?: string;
  leastDigits?: number;
  /** Of a second: where there is little room. */
  mostDecimals?: number;
}

/** The virtual clock, written straight into the page with every beat: React has no part in it. */
export function Clock({ className = '', leastDigits = 8, mostDecimals = 6 }: ClockLook) {
  const ref = useRef<HTMLTimeElement>(null);
  useEffect(() => {
    let shown = '';
    const tick = () => {
      const text = timeText(virtualNow(), Math.min(mostDecimals, decimalsFor(useWorld.getState().time.rate)));
      if (text === shown || !ref.current) return;
      ref.current.textContent = text;
      if (text.length !== shown.length) ref.current.style.width = `${Math.max(leastDigits, text.length)}ch`;
      shown = text;
    };
    tick();
    return onBeat(tick);
  }, [leastDigits, mostDecimals]);
  return (
    <time
      ref={ref}
      role="timer"
      aria-label={t`Virtual time`}
      aria-live="off"
      className={`block h-6 flex-none overflow-hidden text-clock font-semibold tracking-[-0.01em] whitespace-nowrap contain-strict ${className}`}
    />
  );
}

/** The rate in force. */
export function Rate({ className = 'h-8 text-lens' }: { className?: string }) {
  const rate = useWorld((state) => state.time.rate);
  if (useWatched()) return null;
  return (
    <span
      title={t`Virtual seconds per second`}
      className={`inline-flex min-w-[calc(7ch+18px)] flex-none items-center justify-center rounded-control border border-line2 px-2 font-mono font-semibold ${className}`}
    >
      {rateText(rate)}
    </span>
  );
}

const decades = [-3, -2, -1, 0, 1, 2, 3];

export function SpeedSlider() {
  const speed = useWorld((state) => wantedTime(state).speed);
  return (
    <span className="relative ml-2 inline-block h-9 w-[190px] flex-none">
      <svg width="190" height="36" aria-hidden="true" className="pointer-events-none absolute inset-0">
        <path d="M8 15H182" stroke="var(--line2)" strokeWidth="1.5" />
        {decades.map((power) => (
          <path key={power} d={`M${tickX(power)} 11v8`} stroke="var(--line2)" strokeWidth="1.5" />
        ))}
        {[
          [-3, '1/1000'],
          [0, '1'],
          [3, '1000'],
        ].map(([power, text]) => (
          <text
            key={text}
            x={tickX(Number(power))}
            y="32"
            fontSize="10"
            fill="var(--t3)"
            fontFamily="var(--mono)"
            textAnchor={power === -3 ? 'start' : power === 3 ? 'end' : 'middle'}
            dx={power === -3 ? -6 : power === 3 ? 6 : 0}
          >
            {text}
          </text>
        ))}
      </svg>
      <input
        type="range"
        min={-3}
        max={3}
        step={0.1}
        value={positionOf(speed)}
        aria-label={t`Speed of virtual time`}
        aria-valuetext={t`${rateText(speed).slice(1)} virtual seconds per second`}
        onChange={(event) => setSpeed(speedAt(snap(event.target.valueAsNumber)))}
        className="speed-slider absolute inset-x-0 top-[3px] h-6 w-full"
      />
    </span>
  );
}

const tickX = (power: number) => 8 + ((power + 3) / 6) * 174;
/** Whole powers of ten draw the thumb a little. */
const snap = (position: number) => (Math.abs(position - Math.round(position)) < 0.06 ? Math.round(position) : position);
