/** The presenter's button that exports the current scene as pictures or a clip. Its dialog loads on demand. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, Suspense, useRef } from 'react';
import { flushSync } from 'react-dom';
import { create } from 'zustand';
import { Button } from '../../components/button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { useGuide } from '../../state/guide.ts';

const useIsOpen = create<boolean>()(() => false);
const close = (): void => useIsOpen.setState(false);
const ExportDialog = lazyWithRetry(() => import('./export/export-dialog.tsx'), close);

export function ExportButton(): JSX.Element {
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  const isOpen = useIsOpen();
  const button = useRef<HTMLButtonElement>(null);
  // The focus would otherwise go to the page's last control, which ends the talk.
  const closeAndRefocus = (): void => {
    flushSync(close);
    button.current?.focus();
  };
  return (
    <>
      {hasScene && (
        <Button
          ref={button}
          icon={Download}
          aria-label={t`Export this scene`}
          onClick={() => useIsOpen.setState(true)}
        />
      )}
      <Suspense fallback={null}>{isOpen && <ExportDialog onClose={closeAndRefocus} />}</Suspense>
    </>
  );
}
