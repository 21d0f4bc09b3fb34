/** The scrolling text of a lesson step. It shows a "Read on" button while more text is below. */
import { t } from '@lingui/core/macro';
import { ChevronDown } from 'lucide-react';
import {
  createContext,
  type JSX,
  type ReactNode,
  type RefObject,
  useContext,
  useEffect,
  useRef,
  useState,
} from 'react';
import { Button } from '../../components/button.tsx';
import { SCROLLING } from '../../state/breakpoints.ts';

/** Less hidden content than this, in pixels, is only padding. */
const PADDING_TOLERANCE = 12;

/** Scrolls at once if the whole page scrolls, where an animation would outlast the step and hide the next title. */
const scrollBehavior = (): ScrollBehavior =>
  matchMedia(`(prefers-reduced-motion: reduce), ${SCROLLING}`).matches ? 'instant' : 'smooth';

/** The content that appeared last. It stays in sight while the text around it changes, until the learner scrolls. */
const Newest = createContext<RefObject<HTMLElement | null>>({ current: null });

/** Scrolls the box into view, from its top if it is too tall. */
function reveal(box: HTMLElement): void {
  const isTall = box.offsetHeight > (box.closest('[data-step-text]')?.clientHeight ?? 0);
  box.scrollIntoView({ block: isTall ? 'start' : 'nearest', behavior: scrollBehavior() });
}

export function StepScroller({ className, children }: { className: string; children: ReactNode }): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const newest = useRef<HTMLElement>(null);
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => {
    const element = scroller.current!;
    // Compares with the parent's height, which includes the button's row, because the text gets that row without it.
    const measure = (): void =>
      setHasMore(element.scrollHeight - element.parentElement!.clientHeight - element.scrollTop > PADDING_TOLERANCE);
    const resizes = new ResizeObserver(() => {
      measure();
      // Where the whole page scrolls, the learner may be looking at the picture.
      if (newest.current?.isConnected && !matchMedia(SCROLLING).matches) reveal(newest.current);
    });
    resizes.observe(element);
    resizes.observe(element.firstElementChild!);
    element.addEventListener('scroll', measure);
    return () => {
      resizes.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, []);
  const pageDown = (): void =>
    scroller.current?.scrollBy({ top: scroller.current.clientHeight * 0.7, behavior: scrollBehavior() });
  const release = (): void => {
    newest.current = null;
  };
  return (
    <div
      className="relative flex min-h-0 flex-1 flex-col"
      onWheelCapture={release}
      onPointerDownCapture={release}
      onKeyDownCapture={release}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the text. */}
      <div ref={scroller} tabIndex={0} data-step-text="" className="relative min-h-0 flex-1 overflow-y-auto">
        <div className={className}>
          <Newest value={newest}>{children}</Newest>
        </div>
      </div>
      {hasMore && (
        <div className="flex flex-none justify-center">
          <Button
            variant="inviting"
            size="small"
            icon={ChevronDown}
            tabIndex={-1}
            onClick={pageDown}
            className="phone:min-h-6!"
          >
            {t`Read on`}
          </Button>
        </div>
      )}
    </div>
  );
}

/** Content that the learner has just caused to appear. It scrolls into view. */
export function ScrollIntoView({ className, children }: { className: string; children: ReactNode }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const newest = useContext(Newest);
  useEffect(() => {
    newest.current = element.current;
    reveal(element.current!);
  }, [newest]);
  return (
    <div ref={element} className={`scroll-my-2.5 ${className}`}>
      {children}
    </div>
  );
}
