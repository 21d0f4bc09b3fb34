/** The My work list: the autosaved clusters, lessons, lab sheets and homework, ordered by the user's last action. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { type AutosaveSummary, hasWork } from '../../../../protocol/autosave.ts';
import { openSession } from '../../../actions/share-link.ts';
import { Alert } from '../../../components/alert.tsx';
import { Button } from '../../../components/button.tsx';
import { well } from '../../../components/surfaces.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { closeDialog } from '../../../state/dialog.ts';
import { useOpening } from '../../../state/opening.ts';
import { listAutosaves } from '../../../state/stored-work.ts';
import { call } from '../../../state/worker-client.ts';
import { withLessonTitles } from './lesson-titles.ts';
import { WorkRow } from './work-row.tsx';

const SHOWN_AT_FIRST = 8;

export function WorkList(): JSX.Element {
  const [entries, setEntries] = useState<AutosaveSummary[] | null>(null);
  const [failure, setFailure] = useState('');
  const [showsAll, setShowsAll] = useState(false);
  const openId = useCluster((state) => state.entry);
  const showError = ({ message }: Error): void => setFailure(message);
  const refresh = (): Promise<void> =>
    listAutosaves()
      .then(async (stored) => {
        const work = stored.filter(hasWork);
        // The work can still be opened if the course does not load.
        setEntries((await withLessonTitles(work).catch(showError)) ?? work);
      })
      .catch(showError);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the list is read again when another cluster is shown.
  useEffect(() => void refresh(), [openId]);
  const alert = <Alert message={failure} className="mb-2 font-semibold text-danger" />;
  if (failure && !entries?.length) return alert;
  if (!entries) return <p className="text-t2">{t`Loading`}</p>;
  if (entries.length === 0)
    return (
      <p className="text-t2">{t`Nothing yet. The clusters, lessons, lab sheets and assignments that you work on are saved here.`}</p>
    );
  const shown = showsAll ? entries : entries.slice(0, SHOWN_AT_FIRST);
  const open = async (id: string): Promise<void> => {
    const isOpen = id === openId || (await openSession({ copy: id }));
    // Any other failure is explained behind this dialog.
    if (isOpen || useOpening.getState().autosaveNotice?.is !== 'none') return closeDialog();
    setFailure(t`That cluster is no longer saved in this browser.`);
    await refresh();
  };
  return (
    <>
      {alert}
      <ul className={`${well} p-1 empty:hidden`}>
        {shown.map((work) => (
          <WorkRow
            key={work.id}
            work={work}
            isOpen={work.id === openId}
            onOpen={() => void open(work.id).catch(showError)}
            onDelete={() => void call({ call: 'kept', ask: { drop: work.id } }).then(refresh, showError)}
          />
        ))}
      </ul>
      {shown.length < entries.length && (
        <Button className="mt-2" onClick={() => setShowsAll(true)}>{t`Show older work`}</Button>
      )}
      <p className="mt-1 text-small text-t2">{t`A download holds the cluster and its files, with all private values, but not your place in a lesson or sheet. To pass a cluster on, open it and use Share.`}</p>
    </>
  );
}
