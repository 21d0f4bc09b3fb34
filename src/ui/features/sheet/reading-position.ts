/** Keeps the scroll position of a lab sheet across reloads and layout changes, and lets a clicker page through it. */
import { type RefObject, useLayoutEffect } from 'react';
import { onClicker } from '../../actions/clicker.ts';
import { setActivityPosition, useActivity } from '../../state/activity/activity.ts';
import { throttled } from '../../state/throttle.ts';

/** Browsers limit how often a page may write its history. */
const SAVE_MS = 500;
/** A page turn leaves the last lines in sight. */
const PAGE_FRACTION = 0.8;

/** The position is the index of the topmost block, plus the fraction of it that has been scrolled past. */
export function useReadingPosition(ref: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const container = ref.current!;
    const blocks = container.children as HTMLCollectionOf<HTMLElement>;
    const { activity, signal } = useActivity.getState();
    if (activity.kind !== 'sheet') return;
    let { at = 0 } = activity;
    const first = blocks[Math.floor(at)];
    if (first && at > 0) container.scrollTop = first.offsetTop + (at % 1) * first.offsetHeight;
    const save = (): void => {
      if (!signal.aborted) setActivityPosition({ ...activity, at });
    };
    const saveSoon = throttled(save, SAVE_MS);
    const onScroll = (): void => {
      const { scrollTop } = container;
      const index = [...blocks].findIndex(({ offsetTop, offsetHeight }) => offsetTop + offsetHeight > scrollTop);
      const block = blocks[index];
      if (block) at = index + Math.max(0, (scrollTop - block.offsetTop) / block.offsetHeight);
      saveSoon(undefined);
    };
    container.addEventListener('scroll', onScroll);
    const stopClicker = onClicker('lesson', (direction) => {
      container.scrollTop += container.clientHeight * PAGE_FRACTION * (direction === 'next' ? 1 : -1);
      return true;
    });
    return () => {
      container.removeEventListener('scroll', onScroll);
      stopClicker();
      saveSoon.cancel();
      save();
    };
  }, [ref]);
}
