/**
 * Shows a projector's controls while somebody reaches for them, and lets them fade afterwards. They only become
 * transparent (`look/projector.css`), so the keyboard and screen readers always find them.
 */
import { create } from 'zustand';
import type { PagePart } from '../../course/format/page-parts.ts';

const REST_AFTER_MS = 3000;
const CONTROLS =
  ':is([data-on-demand], [data-control]:not([data-control=caption], [data-control=cluster]), #stage :is(button, [tabindex]))';
const IN_USE = `:is([data-on-demand]:hover, ${CONTROLS}:focus-visible, ${CONTROLS} :focus-visible, [aria-haspopup][aria-expanded=true])`;

/** `pinned` stay in sight at rest. */
const useControls = create(() => ({ isAwake: false, pinned: [] as readonly (PagePart | 'all')[] }));

export const pinControls = (pinned: readonly (PagePart | 'all')[]): void => useControls.setState({ pinned });

/** Returns a function that stops listening. */
export function showControlsOnDemand(): () => void {
  const stopApplying = useControls.subscribe(({ isAwake, pinned }) => {
    const words = [...pinned, ...(isAwake ? ['all'] : [])].join(' ');
    if (document.body.dataset.controls !== words) document.body.dataset.controls = words;
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  const setAwake = (wakes: boolean): void => {
    useControls.setState({ isAwake: wakes });
    clearTimeout(timer);
    if (wakes) timer = setTimeout(() => setAwake(document.querySelector(IN_USE) !== null), REST_AFTER_MS);
  };
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  // The browser also reports a pointer that stands still while the page changes under it.
  let [x, y] = [0, 0];
  const onMove = ({ pointerType, screenX, screenY }: PointerEvent): void => {
    if (pointerType !== 'touch' && (screenX !== x || screenY !== y)) setAwake(true);
    [x, y] = [screenX, screenY];
  };
  addEventListener('pointermove', onMove, options);
  // A finger wakes them only once its tap is over, so that it presses nothing that it could not see.
  addEventListener('click', () => setAwake(true), options);
  addEventListener('focusin', () => document.querySelector(IN_USE) && setAwake(true), options);
  // The class should see the command, and not the controls with which the teacher has got there.
  addEventListener('keydown', ({ target }) => (target as Element).closest?.('.xterm') && setAwake(false), options);
  setAwake(true);
  return () => {
    listening.abort();
    setAwake(false);
    stopApplying();
  };
}
