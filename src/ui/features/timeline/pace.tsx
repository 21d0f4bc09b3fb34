/** How the pace changes by itself: the reason for the rate that is shown, and a switch for each such change. */
import { t } from '@lingui/core/macro';
import { Gauge } from 'lucide-react';
import { Suspense, useEffect, useId, useRef, useState } from 'react';
import { part } from '../../components/part.tsx';
import { useWorld, type WorldState, wantedTime } from '../../state/world.ts';

const PaceChoices = part(async () => ({ default: (await import('./pace-choices.tsx')).PaceChoices }));

/** Why time does not run at the speed that was asked for; empty when it does. */
function paceWords({ isRecorded, time: { slowed, skipping } }: Pick<WorldState, 'isRecorded' | 'time'>): string {
  if (isRecorded) return t`recorded picture: the engine is still being fetched`;
  if (slowed) return t`slowed by itself: ${slowed}`;
  return skipping ? t`faster by itself: ${skipping}` : '';
}

/** The reason, and the way to the switches. */
export function PaceControl() {
  const words = useWorld(paceWords);
  return (
    <span className="ml-2 flex min-w-0 items-center gap-3 text-small">
      <PaceSwitches />
      <span className="truncate text-t1" title={words}>
        {words}
      </span>
    </span>
  );
}

/** On a phone there is room for the reason only, left of the time that is shown. */
export function PaceReason() {
  const words = useWorld(paceWords);
  if (!words) return null;
  return (
    <p className="pointer-events-none absolute top-0 right-[92px] left-[14px] z-10 truncate text-caption text-t1">
      {words}
    </p>
  );
}

function PaceSwitches() {
  const pace = useWorld((state) => wantedTime(state).pace);
  const [isOpen, setOpen] = useState(false);
  const box = useRef<HTMLSpanElement>(null);
  const panel = useId();
  useEffect(() => {
    if (!isOpen) return;
    const close = (event: Event) => {
      if (event instanceof KeyboardEvent ? event.key === 'Escape' : !box.current?.contains(event.target as Node))
        setOpen(false);
    };
    addEventListener('pointerdown', close);
    addEventListener('keydown', close);
    return () => {
      removeEventListener('pointerdown', close);
      removeEventListener('keydown', close);
    };
  }, [isOpen]);
  const changes = Object.values(pace);
  const on = changes.filter(Boolean).length;
  return (
    <span ref={box} className="relative flex-none">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={panel}
        onClick={() => setOpen(!isOpen)}
        className="inline-flex h-8 items-center gap-2 rounded-control px-2 text-t2 hover:bg-raise hover:text-t1"
      >
        <Gauge size={17} strokeWidth={1.75} aria-hidden="true" />
        {on === changes.length
          ? t`paced by itself`
          : on === 0
            ? t`even pace`
            : t`paced by itself: ${on} of ${changes.length}`}
      </button>
      {isOpen && (
        <fieldset
          id={panel}
          aria-label={t`Changes of pace`}
          className="absolute bottom-full left-0 z-30 mb-2 w-[360px] max-w-[calc(100vw-24px)] border border-line2 bg-chrome p-3 shadow-[0_8px_24px_#0006]"
        >
          <Suspense fallback={null}>
            <PaceChoices />
          </Suspense>
        </fieldset>
      )}
    </span>
  );
}
