/** The button that exports an assignment for a learning platform. */
import { t } from '@lingui/core/macro';
import { Package } from 'lucide-react';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import { DialogButton } from '../../../components/dialog-button.tsx';
import { lazyWithRetry } from '../../../components/lazy.tsx';

const ExportDialog = lazyWithRetry(() => import('./export-dialog.tsx'));

export function ScormExportButton({ assignment }: { assignment: Assignment }) {
  return (
    <DialogButton icon={Package} dialog={(close) => <ExportDialog assignment={assignment} onClose={close} />}>
      {t`SCORM package`}
    </DialogButton>
  );
}
