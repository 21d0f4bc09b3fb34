/** What presenting lays over the page: the scene and its step, blank screen, spotlight; and the window for the presenter's eyes. */
import { t } from '@lingui/core/macro';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { shows } from '../../../../scenarios/shows.ts';
import { ownSize } from '../../../state/element-scale.ts';
import { type Lens, useWorld } from '../../../state/world.ts';
import { thingsOf } from '../../../views/canvas/lens-things.ts';
import type { Box } from '../../../views/canvas/scene.ts';
import { beginShow, nextStep, stepBack, stopPresenting, usePresenter } from './presenter-state.ts';

export default function Presenter() {
  const { show, next, blank, spotlight, busy } = usePresenter();
  const [notes, setNotes] = useState<Window | null>(null);
  const [isBlocked, setBlocked] = useState(false);
  useEffect(() => () => notes?.close(), [notes]);
  const openNotes = () => {
    const opened = window.open('', 'swarmscope-notes', 'width=560,height=640');
    setBlocked(opened === null);
    if (opened) setNotes(dressed(opened, () => setNotes(null)));
  };
  const key = 'rounded-[3px] border border-line2 px-1 font-mono text-caption';
  return (
    <>
      <aside
        aria-label={t`Presenting`}
        className="fixed top-2 left-1/2 z-20 flex max-w-[calc(100vw-24px)] -translate-x-1/2 items-center gap-3 border border-line2 bg-chrome px-3 py-1 shadow-[0_4px_16px_#0004]"
      >
        {!notes && (
          <button
            type="button"
            onClick={openNotes}
            className="h-8 flex-none rounded-control border border-line2 px-3 hover:bg-raise"
          >
            {isBlocked ? t`The browser has blocked the window: try again` : t`Notes in a second window`}
          </button>
        )}
        <span className="flex-none text-small text-t2">
          {show ? (
            `${show.title} ${next}/${show.steps.length}${busy ? ' …' : ''}`
          ) : (
            <span>
              <kbd className={key}>Shift</kbd> <kbd className={key}>1</kbd>–<kbd className={key}>{shows.length}</kbd>{' '}
              {t`scenes`}
            </span>
          )}
        </span>
        <button
          type="button"
          onClick={stopPresenting}
          className="h-8 flex-none rounded-control px-2 text-t2 hover:bg-raise"
        >
          {t`End`}
        </button>
      </aside>
      {spotlight && <Spotlight />}
      {blank && (
        <div role="img" aria-label={t`Blank screen; B shows the page again`} className="fixed inset-0 z-50 bg-black" />
      )}
      {notes && createPortal(<Notes />, notes.document.body)}
    </>
  );
}

/** Around the pointer, in pixels. */
const SPOT = 150;
/** Left free around a thing. */
const MARGIN = 14;

/** The selected thing stays bright, else the one under the pointer, else a circle around the pointer. */
function Spotlight() {
  const spot = useRef<HTMLDivElement>(null);
  // Ends with the element, before the next frame.
  useLayoutEffect(() => {
    let pointer = { x: innerWidth / 2, y: innerHeight / 3 };
    let frame = 0;
    // Things move, too.
    const follow = () => {
      const { selection, hover, lens } = useWorld.getState();
      const ref = selection ?? hover;
      const place = (ref && placeOf(ref, lens)) || {
        x: pointer.x - SPOT,
        y: pointer.y - SPOT,
        w: 2 * SPOT,
        h: 2 * SPOT,
        round: SPOT,
      };
      Object.assign(spot.current!.style, {
        transform: `translate(${place.x}px, ${place.y}px)`,
        width: `${place.w}px`,
        height: `${place.h}px`,
        borderRadius: `${place.round}px`,
      });
      frame = requestAnimationFrame(follow);
    };
    const move = (event: PointerEvent) => {
      pointer = { x: event.clientX, y: event.clientY };
    };
    document.addEventListener('pointermove', move);
    follow();
    return () => {
      cancelAnimationFrame(frame);
      document.removeEventListener('pointermove', move);
    };
  }, []);
  return (
    <div aria-hidden="true" className="pointer-events-none fixed inset-0 z-30 overflow-hidden">
      <div ref={spot} data-spot className="absolute top-0 left-0 shadow-[0_0_0_200vmax_#000c]" />
    </div>
  );
}

/** Where a thing stands on the page; null: it is not on the stage. */
function placeOf(ref: ObjectRef, lens: Lens): (Box & { round: number }) | null {
  const box = thingsOf(lens)?.get(ref)?.box;
  const stage = document.getElementById('stage');
  if (!box || !stage) return null;
  const { left, top } = stage.getBoundingClientRect();
  const { scale } = ownSize(stage);
  return {
    x: left + box.x * scale - MARGIN,
    y: top + box.y * scale - MARGIN,
    w: box.w * scale + 2 * MARGIN,
    h: box.h * scale + 2 * MARGIN,
    round: MARGIN,
  };
}

/** What only the presenter sees: what this step is about, what comes next, and every scene. */
function Notes() {
  const { show, next, busy } = usePresenter();
  const done = show?.steps[next - 1];
  const coming = show?.steps[next];
  const button = 'rounded-control border border-line2 px-4 py-2 hover:bg-raise disabled:text-t3';
  return (
    <main className="min-h-dvh bg-chrome p-5 text-[20px] leading-[28px] text-t1">
      <h1 className="mb-3 text-heading font-[650]">{show?.title ?? t`Choose a scene`}</h1>
      {done && <p className="mb-4">{done.note}</p>}
      {show && (
        <p className="mb-4 text-t2">
          {coming ? t`Next: ${coming.note}` : t`This was the last step. The world is yours to play in.`}
        </p>
      )}
      {show && (
        <p className="mb-5 flex gap-3">
          <button type="button" className={button} disabled={next === 0 || busy} onClick={() => void stepBack()}>
            {t`Back`}
          </button>
          <button type="button" className={button} disabled={!coming || busy} onClick={() => void nextStep()}>
            {busy ? t`It is under way` : t`Next step`}
          </button>
        </p>
      )}
      <ol className="border-t border-line text-body">
        {shows.map((one, index) => (
          <li key={one.id} className="border-b border-line">
            <button
              type="button"
              aria-current={one === show ? 'true' : undefined}
              disabled={busy}
              onClick={() => void beginShow(one)}
              className="w-full px-2 py-2 text-left hover:bg-raise aria-[current]:font-[650]"
            >
              <span className="font-mono text-t3">Shift {index + 1}</span> {one.title}
            </button>
          </li>
        ))}
      </ol>
      <p className="mt-4 text-small text-t2">
        {t`PageDown: next step. PageUp: back. B or a full stop: blank. S: spotlight, on what is selected or under the pointer.`}
      </p>
    </main>
  );
}

/** The second window has the page's looks. */
function dressed(other: Window, onClosed: () => void): Window {
  const { document: its } = other;
  its.title = t`Swarmscope: notes`;
  its.head.replaceChildren(
    ...[...document.querySelectorAll('link[rel="stylesheet"], style')].map((style) => {
      const copy = its.importNode(style, true);
      if (style instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = style.href;
      return copy;
    }),
  );
  its.documentElement.dataset.theme = document.documentElement.dataset.theme;
  its.body.replaceChildren();
  other.addEventListener('pagehide', onClosed);
  return other;
}
