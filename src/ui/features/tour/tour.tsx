/** A walk over the page: one real thing after the other, framed, with a card that says what it is for. The page stays as usable as ever. */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { IconButton } from '../../components/icon-button.tsx';
import { useMedia } from '../../state/hooks.ts';
import { usePanels } from '../../state/panels.ts';
import { endTour, useTour } from '../../state/tour-state.ts';
import { placeOfCard, type Rectangle } from './place.ts';

interface Stop {
  /** What it is about: a selector. */
  at: string;
  title: string;
  text: string;
  /** On a phone, where it stands in other words. */
  phone?: string;
}

const stops: readonly Stop[] = [
  {
    at: '#stage',
    title: t`The swarm`,
    text: t`Machines, and the tasks that run on them. Click a machine and cut its power: the others have to cope.`,
    phone: t`Machines, and the tasks that run on them. Tap a machine and cut its power: the others have to cope.`,
  },
  {
    at: '[data-tour="terminal"]',
    title: t`A terminal on each machine`,
    text: t`Type docker commands as on a real host. What the buttons do is typed here, too.`,
    phone: t`Tap a docker command to run it. The first button shows the terminal.`,
  },
  {
    at: '[data-tour="time"]',
    title: t`Time, and back`,
    text: t`Pause, go faster, or pull the line to an earlier moment. What you do there begins another course.`,
    phone: t`Pause, or pull the line to an earlier moment. What you do there begins another course.`,
  },
  {
    at: '[data-tour="why"]',
    title: t`Why is it so?`,
    text: t`Select anything, and this panel leads from what you see back to the command or the fault behind it.`,
  },
  {
    at: '[role="tablist"]:has(> #stage-tab-cluster)',
    title: t`Four ways to look`,
    text: t`The same swarm at the same moment: its machines, its votes, its packets, its decisions.`,
  },
  {
    at: '[data-tour="learn"]',
    title: t`Learn`,
    text: t`Lessons begin with what a manager is, and look at what you do. Help has this tour again.`,
  },
];

export default function Tour() {
  const index = useTour(({ stop }) => stop) ?? 0;
  const stop = stops[index]!;
  useReturnOfFocus();
  useEffect(() => {
    // On a phone the sheet may be showing something else, or lie over the stage.
    usePanels.getState().set({ browserOpen: false, sheetUp: false, sheet: 'inspector' });
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      endTour();
    };
    document.addEventListener('keydown', onKey, true);
    return () => document.removeEventListener('keydown', onKey, true);
  }, []);
  return <StopView key={stop.at} stop={stop} index={index} />;
}

/** The thing in its frame, and the card. */
function StopView({ stop, index }: { stop: Stop; index: number }) {
  const isNarrow = useMedia('(max-width: 720px)');
  const [place, setPlace] = useState<{ thing: Rectangle; left: number; top: number } | null>(null);
  const card = useRef<HTMLDivElement>(null);
  const next = useRef<HTMLButtonElement>(null);
  const titleId = useId();
  const textId = useId();
  useLayoutEffect(() => {
    const lay = () => {
      const thing = document.querySelector(stop.at)?.getBoundingClientRect();
      if (!thing || !card.current) return;
      const { offsetWidth: width, offsetHeight: height } = card.current;
      setPlace({ thing, ...placeOfCard(thing, { width, height }, { width: innerWidth, height: innerHeight }) });
    };
    lay();
    // What it stands beside may move: a panel opens, the window is turned.
    const watch = new ResizeObserver(lay);
    const thing = document.querySelector(stop.at);
    if (thing) watch.observe(thing);
    addEventListener('resize', lay);
    return () => {
      watch.disconnect();
      removeEventListener('resize', lay);
    };
  }, [stop]);
  useEffect(() => next.current?.focus(), []);
  const go = (to: number) => (to < stops.length ? useTour.setState({ stop: to }) : endTour());
  const button = 'h-9 rounded-control px-3 max-[720px]:h-11';
  return (
    <>
      {place && (
        <div
          aria-hidden="true"
          className="pointer-events-none fixed z-30 outline-[2.5px] -outline-offset-[3px] outline-t1 outline-solid"
          style={{
            left: place.thing.left,
            top: place.thing.top,
            width: place.thing.width,
            height: place.thing.height,
          }}
        />
      )}
      <div
        ref={card}
        role="dialog"
        aria-labelledby={titleId}
        aria-describedby={textId}
        className="fixed z-40 w-80 max-w-[calc(100vw-24px)] border border-line2 bg-chrome p-4 text-t1 shadow-[0_8px_24px_#0006]"
        style={{ left: place?.left ?? 12, top: place?.top ?? 12, opacity: place ? 1 : 0 }}
      >
        <div className="flex items-start gap-2">
          <h2 id={titleId} className="min-w-0 flex-1 font-[650]">
            {stop.title}
          </h2>
          <IconButton
            icon={X}
            name={t`End the tour`}
            shortcut="Escape"
            onClick={endTour}
            className="-mt-2 -mr-2 size-8 max-[720px]:size-11"
          />
        </div>
        <p id={textId} className="mt-1 mb-3 text-t2">
          {(isNarrow && stop.phone) || stop.text}
        </p>
        <div className="flex items-center gap-2">
          <button
            ref={next}
            type="button"
            onClick={() => go(index + 1)}
            className={`${button} bg-inverse font-semibold text-on-inverse focus-visible:outline-offset-2`}
          >
            {index + 1 < stops.length ? t`Next` : t`Done`}
          </button>
          {index > 0 && (
            <button type="button" onClick={() => go(index - 1)} className={`${button} text-t2 hover:bg-raise`}>
              {t`Back`}
            </button>
          )}
          <span className="ml-auto text-caption text-t3">
            {index + 1} {t`of`} {stops.length}
          </span>
        </div>
      </div>
    </>
  );
}

/** Whoever ends the tour goes on where it was begun. */
function useReturnOfFocus(): void {
  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }, []);
}
