/** The tour: frames one part of the page after another, with a card that explains it. The page stays usable. */

import { t } from '@lingui/core/macro';
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { useDock } from '../../state/dock.ts';
import { endTour, useTour } from '../../state/tour-state.ts';
import { cardPosition, type Rectangle } from './card-position.ts';

interface Stop {
  /** The selector of the element to frame. */
  at: string;
  title: string;
  text: string;
}

const stops: readonly Stop[] = [
  {
    at: '#stage',
    title: t`The swarm`,
    text: t`Each card is a node, and the boxes in it are its tasks. Press Kill on one and watch the swarm recover. Select anything to see why it is there.`,
  },
  {
    at: '[data-tour="terminal"]',
    title: t`The terminal`,
    text: t`Type docker commands as on a real host, or choose a suggested one. Every button prints its command here.`,
  },
  {
    at: '[data-tour="time"]',
    title: t`Time`,
    text: t`Pause, change the speed, or drag back to an earlier moment. Timeline and Events show what happened in detail.`,
  },
  {
    at: '[role="tablist"]:has(> #stage-tab-cluster)',
    title: t`Five views`,
    text: t`They show the same swarm at the same moment: its nodes, its services, its elections, its packets and its scheduling decisions.`,
  },
  {
    at: '[data-tour="learn"]',
    title: t`Learn`,
    text: t`Lessons take you from your first service to quorum and networking, and check what you do.`,
  },
  {
    at: '[data-tour="more"]',
    title: t`More`,
    text: t`Search, comparisons, presentation mode, help and this tour are in this menu.`,
  },
];

export default function Tour() {
  const index = useTour(({ stop }) => stop) ?? 0;
  const stop = stops[index]!;
  useReturnOfFocus();
  useEffect(() => {
    // On a phone, open panels would leave little of the picture.
    useDock.setState({ tab: 'terminal', sheetUp: false, sheet: 'inspector' });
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

/** Draws the frame and the card. */
function StopView({ stop, index }: { stop: Stop; index: number }) {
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
      setPlace({ thing, ...cardPosition(thing, { width, height }, { width: innerWidth, height: innerHeight }) });
    };
    lay();
    // The element moves when a panel opens or the window is resized.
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
  const position = index + 1;
  const count = stops.length;
  return (
    <>
      {place && (
        <div
          aria-hidden="true"
          className="pointer-events-none fixed z-30 outline-[2.5px] -outline-offset-[3px] outline-accent outline-solid"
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
        className="fixed z-40 w-80 max-w-[calc(100vw-24px)] rounded-card border border-line2 bg-stage p-4 text-t1 shadow-overlay"
        style={{ left: place?.left ?? 12, top: place?.top ?? 12, opacity: place ? 1 : 0 }}
      >
        <div className="flex items-start gap-2">
          <h2 id={titleId} className="min-w-0 flex-1 font-[650]">
            {stop.title}
          </h2>
          <CloseButton aria-label={t`End the tour`} shortcut="Escape" onClick={endTour} className="-mt-2 -mr-2" />
        </div>
        <p id={textId} className="mt-1 mb-3 text-t2">
          {stop.text}
        </p>
        <div className="flex items-center gap-2">
          <Button ref={next} variant="primary" onClick={() => go(index + 1)}>
            {position < count ? t`Next` : t`Done`}
          </Button>
          {index > 0 && <Button variant="quiet" onClick={() => go(index - 1)}>{t`Back`}</Button>}
          <span className="ml-auto text-caption text-t3">{t`${position} of ${count}`}</span>
        </div>
      </div>
    </>
  );
}

/** Returns the focus to where it was before the tour. */
function useReturnOfFocus(): void {
  useEffect(() => {
    const before = document.activeElement;
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }, []);
}
