/** Warns until all of this tab's work has been saved. Dismissing it only folds the explanation away. */
import { t } from '@lingui/core/macro';
import { TriangleAlert } from 'lucide-react';
import { type JSX, useState } from 'react';
import { Button, CloseButton } from '../../../components/button.tsx';
import { noticeCard } from '../../../components/notice-card.ts';
import { openDialog } from '../../../state/dialog.ts';
import type { SaveFailure } from '../../../state/opening.ts';

export function NotSavedNotice({ why: reason, isFull }: SaveFailure): JSX.Element {
  const [isFolded, setFolded] = useState(false);
  if (isFolded)
    return (
      <aside
        aria-label={t`Not saved`}
        className="pointer-events-auto rounded-control bg-chrome shadow-overlay phone:mb-28"
      >
        <Button
          size="small"
          icon={TriangleAlert}
          className="text-danger!"
          onClick={() => setFolded(false)}
        >{t`Not saved`}</Button>
      </aside>
    );
  return (
    <aside aria-label={t`Not saved`} className={`${noticeCard} flex-wrap items-center`}>
      <p role="status" className="max-w-[64ch]">
        <strong className="block text-danger">{t`Not saved`}</strong>
        {isFull
          ? t`This browser's storage is full. Free some disk space, or delete something in My work.`
          : t`This browser cannot save your work (${reason}).`}{' '}
        {t`This tab keeps your work until you close or reload it. You can download it from My work.`}
      </p>
      <Button onClick={() => openDialog('my-work')}>{t`My work`}</Button>
      <CloseButton aria-label={t`Dismiss`} onClick={() => setFolded(true)} className="ml-auto" />
    </aside>
  );
}
