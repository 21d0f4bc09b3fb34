/** Keeps the keys that are pressed while an overlay's code is still loading, and replays them once it has the focus. */
import { useEffect } from 'react';

const pending: string[] = [];

/** The Suspense fallback of an overlay. */
export function CollectKeys({ onClose }: { onClose: () => void }): null {
  useEffect(() => {
    const collect = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Tab') return;
      event.preventDefault();
      event.stopPropagation();
      if (event.key !== 'Escape') pending.push(event.key);
      else {
        pending.length = 0;
        onClose();
      }
    };
    addEventListener('keydown', collect, true);
    return () => removeEventListener('keydown', collect, true);
  }, [onClose]);
  return null;
}

/** Replays one key per frame, because the focus follows each key only after a render. */
export function useReplayedKeys(): void {
  useEffect(() => {
    let frame = requestAnimationFrame(function replay() {
      const key = pending.shift();
      const target = document.activeElement;
      if (key === undefined || !target) return;
      if (target instanceof HTMLInputElement && key.length === 1) document.execCommand('insertText', false, key);
      else
        for (const type of ['keydown', 'keyup'])
          target.dispatchEvent(new KeyboardEvent(type, { key, bubbles: true, cancelable: true }));
      frame = requestAnimationFrame(replay);
    });
    return () => cancelAnimationFrame(frame);
  }, []);
}
