/** Offers the export of the scene that is shown. The export's code loads with its dialog. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { type JSX, Suspense } from 'react';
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
  return (
    <>
      {hasScene && (
        <Button icon={Download} aria-label={t`Export this scene`} onClick={() => useIsOpen.setState(true)} />
      )}
      <Suspense fallback={null}>{isOpen && <ExportDialog onClose={close} />}</Suspense>
    </>
  );
}
