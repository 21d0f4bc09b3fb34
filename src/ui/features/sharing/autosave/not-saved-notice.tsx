/** The bar that warns while autosave is failing. Dismissing it only collapses the explanation. */
import { t } from '@lingui/core/macro';
import { TriangleAlert } from 'lucide-react';
import { type JSX, useState } from 'react';
import { Button, CloseButton } from '../../../components/button.tsx';
import { openDialog } from '../../../state/dialog.ts';
import type { SaveFailure } from '../../../state/opening.ts';

export default function NotSavedNotice({ why: reason, isFull }: SaveFailure): JSX.Element {
  const [isCollapsed, setCollapsed] = useState(false);
  return (
    <aside
      aria-label={t`Not saved`}
      className="flex flex-none items-center gap-x-3 bg-danger-soft pr-1 pl-3 text-small phone:flex-wrap"
    >
      <button
        type="button"
        aria-expanded={!isCollapsed}
        onClick={() => setCollapsed(!isCollapsed)}
        className="flex min-h-6 flex-none items-center gap-1.5 font-semibold text-danger phone:flex-1"
      >
        <TriangleAlert size={14} aria-hidden="true" />
        {t`Not saved`}
      </button>
      {!isCollapsed && (
        <>
          <p role="status" className="min-w-0 flex-1 py-1 phone:order-last phone:basis-full">
            {isFull
              ? t`This browser's storage is full. Free some disk space, or delete something in My work.`
              : t`This browser cannot save your work (${reason}).`}{' '}
            {t`This tab keeps your work until you close or reload it. You can download it from My work.`}
          </p>
          <Button size="small" onClick={() => openDialog('open')}>{t`My work`}</Button>
          <CloseButton aria-label={t`Dismiss`} onClick={() => setCollapsed(true)} />
        </>
      )}
    </aside>
  );
}
