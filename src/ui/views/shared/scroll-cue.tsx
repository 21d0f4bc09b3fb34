/** Shows that a view continues below its container. Phones draw no scrollbar, and elsewhere it is easy to miss. */
import { ChevronsDown } from 'lucide-react';
import { type JSX, useEffect, useRef, useState } from 'react';

/** An overflow of so few pixels hides only margins. */
const IGNORED_OVERFLOW = 4;
/** Makes only the container's lower edge count. */
const FAR = '100000px';

/**
 * Must follow the content, as a child of the scrolling element. It takes no space. `inset`: the height of a bar that
 * covers the lower edge. `isAtSide` keeps it clear of controls in the middle.
 */
export function ScrollCue({ inset = 0, isAtSide = false }: { inset?: number; isAtSide?: boolean }): JSX.Element {
  const end = useRef<HTMLDivElement>(null);
  const [overflows, setOverflows] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setOverflows(!entries.at(-1)!.isIntersecting), {
      root: end.current!.parentElement,
      rootMargin: `${FAR} ${FAR} ${IGNORED_OVERFLOW - inset}px`,
    });
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, [inset]);
  return (
    <>
      <div ref={end} />
      {overflows && (
        <div aria-hidden="true" className="pointer-events-none sticky left-0 z-2" style={{ bottom: inset }}>
          <div
            data-scroll-cue
            className={`absolute inset-x-0 bottom-0 flex h-5 items-end bg-linear-to-t from-t1/25 to-transparent ${isAtSide ? 'justify-end' : 'justify-center'}`}
          >
            <ChevronsDown className="h-4 w-9 rounded-t-card bg-inverse text-on-inverse" />
          </div>
        </div>
      )}
    </>
  );
}
