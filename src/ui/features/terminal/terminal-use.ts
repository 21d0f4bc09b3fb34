/**
 * Tracks whether the terminal is in use, which makes it taller. Its height never changes while a pointer is down, so a
 * click always ends on the element on which it began.
 */
import { useDock } from '../../state/dock.ts';

/** Listens on the whole page. Returns a function that stops it. */
export function watchTerminalUse(): () => void {
  let pressed: EventTarget | null = null;
  const visit = (target: EventTarget | null): void => {
    const element = target instanceof Element ? target : null;
    const isInside = Boolean(element?.closest('#terminal'));
    // The time bar and the terminal's header move with its height, and so do their menus. A lesson and a finding set it themselves.
    if (!isInside && element?.closest('[data-dock], [data-overlay], [data-lesson], [data-keeps-terminal]')) return;
    const { terminalInUse, set } = useDock.getState();
    if (isInside !== terminalInUse) set({ terminalInUse: isInside });
  };
  const release = (): void => {
    const target = pressed;
    pressed = null;
    // A press that dismisses a menu says nothing about the terminal.
    if (target instanceof Element && !target.isConnected) return;
    if (target) setTimeout(() => visit(document.activeElement?.closest('#terminal') ?? target));
  };
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  document.addEventListener(
    'pointerdown',
    (event) => {
      pressed = event.target;
    },
    options,
  );
  document.addEventListener('pointerup', release, options);
  document.addEventListener('pointercancel', release, options);
  document.addEventListener(
    'focusin',
    (event) => {
      if (!pressed) visit(event.target);
    },
    options,
  );
  return () => listening.abort();
}
