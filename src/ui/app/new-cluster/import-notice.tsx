/** Announces an import that the user has not fully reviewed: where it came from, and how much it assumes. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { noticeCard } from '../../components/notice-card.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { openDialog } from '../../state/dialog.ts';
import { markImportSeen, useLastImport } from './open-plan.ts';

export default function ImportNotice(): JSX.Element | null {
  const { sessionNumber, isUnseen, host, notes } = useLastImport();
  const imported = useCluster((state) => (state.sessionNumber === sessionNumber ? state.start?.imported : undefined));
  if (!imported || !isUnseen) return null;
  const { name, assumptions } = imported;
  const differences = new Set(notes).size;
  return (
    <aside aria-label={t`Imported stack`} className={`${noticeCard} items-center`}>
      <p role="status" className="min-w-0 wrap-anywhere">
        {host ? t`Imported ${name} from ${host}.` : t`Imported ${name}.`}{' '}
        {assumptions.length > 0 &&
          plural(assumptions.length, { one: '# thing is assumed.', other: '# things are assumed.' })}{' '}
        {differences > 0 &&
          plural(differences, { one: '# thing differs in the simulator.', other: '# things differ in the simulator.' })}
      </p>
      <Button aria-haspopup="dialog" onClick={() => openDialog('assumptions')}>{t`Review`}</Button>
      <CloseButton aria-label={t`Dismiss`} onClick={markImportSeen} />
    </aside>
  );
}
