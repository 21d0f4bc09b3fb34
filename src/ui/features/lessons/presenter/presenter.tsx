/** The presenter's overlays (the bar with the current scene, the blank screen, the spotlight) and the window with the speaker notes. */
import { t } from '@lingui/core/macro';
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { lectureScenes } from '../../../../content/scenarios/lecture-scenes.ts';
import { click, onClickerKey } from '../../../actions/clicker.ts';
import { Button } from '../../../components/button.tsx';
import { Menu } from '../../../components/menu.tsx';
import { useCluster } from '../../../state/cluster-store.ts';
import { unzoomedSize } from '../../../state/element-scale.ts';
import type { Box } from '../../../state/geometry.ts';
import { type ObjectBoxes, watchObjectBoxes } from '../../../views/canvas/objects/object-boxes.ts';
import { beginScene, presentLinkedScene, stepBack, stopPresenting, usePresenter } from './presenter-state.ts';

export default function Presenter() {
  const { scene: show, next, blank, spotlight, busy, unknownScene } = usePresenter();
  const hasCluster = useCluster((state) => state.snapshot !== null);
  useEffect(() => {
    if (hasCluster) presentLinkedScene();
  }, [hasCluster]);
  const [notes, setNotes] = useState<Window | null>(null);
  const [isBlocked, setBlocked] = useState(false);
  useEffect(() => () => notes?.close(), [notes]);
  const openNotes = () => {
    const opened = window.open('', 'swarmscope-notes', 'width=560,height=640');
    setBlocked(opened === null);
    if (opened) setNotes(prepareWindow(opened, () => setNotes(null)));
  };
  const scenes = lectureScenes.map((one, index) => ({
    label: one.title,
    shortcut: `Shift+${index + 1}`,
    checked: one === show,
    onAction: () => void beginScene(one),
  }));
  return (
    <>
      {/* The bar floats over the top bar where that has room for it. Otherwise it is the last row of the page. */}
      <aside
        aria-label={t`Presenter`}
        className="flex flex-none flex-wrap items-center justify-end gap-1.5 border-t border-line2 bg-chrome p-1 lg:fixed lg:top-0.5 lg:right-16 lg:z-20 lg:rounded-card lg:border"
      >
        {unknownScene && (
          <p role="alert" className="max-w-64 truncate px-2 text-danger">{t`There is no scene “${unknownScene}”.`}</p>
        )}
        <Menu variant={show ? 'quiet' : 'primary'} sections={[{ selection: 'single', items: scenes }]}>
          {show ? `${show.title} ${next}/${show.steps.length}${busy ? ' …' : ''}` : t`Choose a scene`}
        </Menu>
        {show && (
          <>
            <Button
              icon={ChevronLeft}
              aria-label={t`Previous step`}
              shortcut="PageUp"
              onClick={() => void stepBack()}
            />
            <Button icon={ChevronRight} aria-label={t`Next step`} shortcut="PageDown" onClick={() => click('next')} />
          </>
        )}
        {!notes && <Button onClick={openNotes}>{isBlocked ? t`Pop-up blocked. Try again` : t`Speaker notes`}</Button>}
        <Button variant="quiet" onClick={stopPresenting}>
          {t`End`}
        </Button>
      </aside>
      {spotlight && <Spotlight />}
      {blank && (
        <div
          role="img"
          aria-label={t`Blank screen. Press B to show the page.`}
          className="fixed inset-0 z-50 bg-[#000]"
        />
      )}
      {notes && createPortal(<Notes />, notes.document.body)}
    </>
  );
}

/** The radius of the spotlight around the pointer, in pixels. */
const SPOT = 150;
/** The margin of the spotlight around an object. */
const MARGIN = 14;

/** Dims everything but the selected object, else the hovered one, else a circle around the pointer. */
function Spotlight() {
  const spot = useRef<HTMLDivElement>(null);
  // A layout effect stops the loop before a frame can run without the element.
  useLayoutEffect(() => {
    let pointer = { x: innerWidth / 2, y: innerHeight / 3 };
    let frame = 0;
    let boxes: ObjectBoxes = new Map();
    const stopWatching = watchObjectBoxes((next) => {
      boxes = next;
    });
    const follow = () => {
      const { selection, hover } = useCluster.getState();
      const ref = selection ?? hover;
      const place = (ref && spotAround(boxes.get(ref))) || {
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
      stopWatching();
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

/** Converts an object's box in the view to the spotlight's place on the page. */
function spotAround(box: Box | undefined): (Box & { round: number }) | null {
  const stage = document.getElementById('stage');
  if (!box || !stage) return null;
  const { left, top } = stage.getBoundingClientRect();
  const { scale } = unzoomedSize(stage);
  return {
    x: left + box.x * scale - MARGIN,
    y: top + box.y * scale - MARGIN,
    w: box.w * scale + 2 * MARGIN,
    h: box.h * scale + 2 * MARGIN,
    round: MARGIN,
  };
}

/** The speaker notes: the current step, the next one, and the list of scenes. */
function Notes() {
  const { scene: show, next, busy } = usePresenter();
  const done = show?.steps[next - 1];
  const coming = show?.steps[next];
  const note = coming?.note ?? '';
  return (
    <main className="min-h-dvh bg-chrome p-5 text-[20px] leading-[28px] text-t1">
      <h1 className="mb-3 text-heading font-[650]">{show?.title ?? t`Choose a scene`}</h1>
      {done && <p className="mb-4">{done.note}</p>}
      {show && (
        <p className="mb-4 text-t2">
          {coming ? t`Next: ${note}` : t`That was the last step. You can keep working with this cluster.`}
        </p>
      )}
      {show && (
        <p className="mb-5 flex gap-3">
          <Button size="large" disabled={next === 0} onClick={() => void stepBack()}>
            {t`Back`}
          </Button>
          <Button size="large" onClick={() => click('next')}>
            {busy ? t`Next` : t`Next step`}
          </Button>
        </p>
      )}
      <ol className="border-t border-line text-body">
        {lectureScenes.map((one, index) => (
          <li key={one.id} className="border-b border-line">
            <button
              type="button"
              aria-current={one === show ? 'true' : undefined}
              onClick={() => void beginScene(one)}
              className="w-full px-2 py-2 text-left hover:bg-raise aria-[current]:font-[650]"
            >
              <span className="font-mono text-t3">Shift {index + 1}</span> {one.title}
            </button>
          </li>
        ))}
      </ol>
      <p className="mt-4 text-small text-t2">
        {t`PageDown: next step. PageUp: previous step. B or period: blank screen. S: spotlight on the selection or the pointer.`}
      </p>
    </main>
  );
}

/** Gives the notes window the page's styles and theme. */
function prepareWindow(other: Window, onClosed: () => void): Window {
  const { document: its } = other;
  its.title = t`Swarmscope: speaker notes`;
  its.head.replaceChildren(
    ...[...document.querySelectorAll('link[rel="stylesheet"], style')].map((style) => {
      const copy = its.importNode(style, true);
      if (style instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = style.href;
      return copy;
    }),
  );
  its.documentElement.dataset.theme = document.documentElement.dataset.theme;
  its.body.replaceChildren();
  other.addEventListener('keydown', onClickerKey, true);
  other.addEventListener('pagehide', onClosed);
  return other;
}
