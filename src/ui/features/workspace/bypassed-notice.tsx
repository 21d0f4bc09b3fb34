/** Says that a typed command has read a file without the edits that the editor still holds. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { shortList } from '../../../diagnosis/words/wording.ts';
import { Button } from '../../components/button.tsx';
import { noticeCard } from '../../components/notice-card.ts';
import { dismissBypassedDrafts, fileNameOf, useBypassedDrafts } from '../../state/bypassed-drafts.ts';

export default function BypassedNotice(): JSX.Element {
  const names = shortList(useBypassedDrafts((state) => state.files).map(({ path }) => fileNameOf(path)));
  return (
    <aside aria-label={t`Not saved`} className={`${noticeCard} items-center pr-3!`}>
      <p role="alert" className="wrap-anywhere">
        {t`The command did not get your unsaved edits to ${names}. Save them in the editor, and run it again.`}
      </p>
      <Button variant="quiet" onClick={dismissBypassedDrafts}>{t`Dismiss`}</Button>
    </aside>
  );
}
