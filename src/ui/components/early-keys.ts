/** Buffers the keys that are pressed while a menu's or popover's code loads, and replays them once it has the focus. */
import { useEffect } from 'react';

const pending: string[] = [];
let isCollecting = false;

/** Returns true while keys belong to an overlay that is not ready for them. */
export const awaitsOverlay = (): boolean => isCollecting || pending.length > 0;

/** Takes a key away from the page and keeps it for the overlay. Escape drops the keys that are waiting. */
function queue(event: KeyboardEvent): void {
  if (event.key === 'Escape') pending.length = 0;
  if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Tab' || event.key === 'Escape') return;
  event.preventDefault();
  event.stopPropagation();
  pending.push(event.key);
}

/** The Suspense fallback of a menu or popover. It renders nothing, buffers keys, and closes on Escape. */
export function CollectKeys({ onClose }: { onClose: () => void }): null {
  useEffect(() => {
    const collect = (event: KeyboardEvent) => {
      queue(event);
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      onClose();
    };
    addEventListener('keydown', collect, true);
    isCollecting = true;
    return () => {
      isCollecting = false;
      removeEventListener('keydown', collect, true);
    };
  }, [onClose]);
  return null;
}

/** Replays one key per frame, because the focus follows each key only after a render. */
export function useReplayedKeys(): void {
  useEffect(() => {
    // A key that is pressed during the replay waits for its turn.
    const keepOrder = (event: KeyboardEvent) => {
      if (event.isTrusted && pending.length > 0) queue(event);
    };
    addEventListener('keydown', keepOrder, true);
    let hasStarted = false;
    let frame = requestAnimationFrame(function replay() {
      hasStarted = true;
      const key = pending.shift();
      const target = document.activeElement;
      if (key === undefined || !target) return;
      // Synthetic key events neither type nor submit, so those two effects are produced directly.
      if (target instanceof HTMLInputElement && key.length === 1) document.execCommand('insertText', false, key);
      else if (target instanceof HTMLInputElement && key === 'Enter' && target.form) target.form.requestSubmit();
      else
        for (const type of ['keydown', 'keyup'])
          target.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true, cancelable: true }));
      frame = requestAnimationFrame(replay);
    });
    return () => {
      removeEventListener('keydown', keepOrder, true);
      cancelAnimationFrame(frame);
      if (hasStarted) pending.length = 0;
    };
  }, []);
}
