/** The caption's text in a box of fixed size. It takes the largest type that fits, and scrolls as a last resort, so nothing is cut off. */
import { useLayoutEffect, useRef } from 'react';
import type { CaptionText } from '../../../content/words/wording.ts';

const SIZES = [19, 18, 17, 16, 15, 14, 13];

/** The box and its content must have no transition, not even the instant one of reduced motion, or the old size is measured. */
function fitType(box: HTMLElement): void {
  const overflows = (): boolean => box.scrollHeight > box.clientHeight;
  for (const size of SIZES) {
    box.style.fontSize = `${size}px`;
    if (!overflows()) break;
  }
  if (overflows()) box.tabIndex = 0;
  else box.removeAttribute('tabindex');
}

export function FittedText({ text: { lead, rest, isAlarming }, className }: { text: CaptionText; className: string }) {
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text has to be measured again
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    const refit = (): void => fitType(element);
    refit();
    const observer = new ResizeObserver(refit);
    observer.observe(element);
    document.fonts.addEventListener('loadingdone', refit);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', refit);
    };
  }, [lead, rest]);
  return (
    <div
      ref={box}
      role="status"
      className={`${className} min-h-0 min-w-0 overflow-y-auto leading-[1.25] font-[450] transition-none [overflow-wrap:anywhere] **:transition-none`}
    >
      <p className="flex min-h-[42px] items-center compact:min-h-full">
        <span>
          <b className={isAlarming ? 'text-danger' : undefined}>{lead}</b> {rest}
        </span>
      </p>
    </div>
  );
}
