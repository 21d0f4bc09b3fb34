/** The Share dialog's "Save a video" button. The encoders load lazily, with the dialog that it opens. */
import { t } from '@lingui/core/macro';
import { Video } from 'lucide-react';
import { type JSX, Suspense, useEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { create } from 'zustand';
import { Button } from '../../../components/button.tsx';
import { lazyWithRetry } from '../../../components/lazy.tsx';

const useIsOpen = create<boolean>()(() => false);
const close = (): void => useIsOpen.setState(false);
const VideoDialog = lazyWithRetry(() => import('./video-dialog.tsx'), close);

export function VideoButton({ name }: { name: string }): JSX.Element {
  const isOpen = useIsOpen();
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => close, []);
  const closeAndRefocus = (): void => {
    flushSync(close);
    button.current?.focus();
  };
  return (
    <>
      <Button ref={button} icon={Video} onClick={() => useIsOpen.setState(true)}>{t`Save a video`}</Button>
      <Suspense fallback={null}>{isOpen && <VideoDialog name={name} onClose={closeAndRefocus} />}</Suspense>
    </>
  );
}
