/** Lets a page in another page's frame, such as a learning platform's, fill the screen. */
import { t } from '@lingui/core/macro';
import { Maximize, Minimize } from 'lucide-react';
import { type ReactNode, useSyncExternalStore } from 'react';
import { Button } from '../components/button.tsx';

function onChange(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}

export function FullScreenButton(): ReactNode {
  const isFull = useSyncExternalStore(onChange, () => document.fullscreenElement !== null);
  if (window.parent === window || !document.fullscreenEnabled) return null;
  return (
    <Button
      variant="quiet"
      icon={isFull ? Minimize : Maximize}
      aria-label={isFull ? t`Exit full screen` : t`Full screen`}
      onClick={() => void (isFull ? document.exitFullscreen() : document.documentElement.requestFullscreen())}
    />
  );
}
