/** The Browser beside the picture, for a window that is too short to hold it below. */

import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../components/button.tsx';
import BrowserWindow from '../features/terminal/browser/browser-window.tsx';
import { useDock } from '../state/dock.ts';

export default function BrowserColumn(): JSX.Element {
  const close = (): void => {
    useDock.getState().set({ browserOpen: false });
    document.getElementById('browser-button')?.focus();
  };
  return (
    <>
      <div className="flex flex-none items-center gap-1 px-2 py-1">
        <Button variant="quiet" icon={X} aria-label={t`Close the browser`} onClick={close} />
        <h2 className="font-[650]">{t`Browser`}</h2>
      </div>
      <div className="relative min-h-0 flex-1">
        <BrowserWindow />
      </div>
    </>
  );
}
