/** The button that exports an assignment for a learning platform. */
import { t } from '@lingui/core/macro';
import { Package } from 'lucide-react';
import { Suspense, useState } from 'react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { Button } from '../../../components/button.tsx';
import { lazyWithRetry } from '../../../components/lazy.tsx';

const ExportDialog = lazyWithRetry(() => import('./export-dialog.tsx'));

export function ScormExportButton({ assignment }: { assignment: Assignment }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button icon={Package} aria-haspopup="dialog" onClick={() => setOpen(true)}>{t`SCORM package`}</Button>
      <Suspense fallback={null}>
        {isOpen && <ExportDialog assignment={assignment} onClose={() => setOpen(false)} />}
      </Suspense>
    </>
  );
}
