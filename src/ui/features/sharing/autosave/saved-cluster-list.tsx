/** Lists the autosaved clusters. One that failed to open can be tried again, or downloaded. */

import { t } from '@lingui/core/macro';
import { Download, Trash2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { i18n } from '#i18n';
import { type AutosaveSummary, hasWork } from '../../../../protocol/autosave.ts';
import { openSession } from '../../../actions/share-link.ts';
import { Button } from '../../../components/button.tsx';
import { timeText } from '../../../narration/time-text.ts';
import { useOpening } from '../../../state/opening.ts';
import { deleteSavedCluster, downloadSavedCluster, savedClusters } from './saved-clusters.ts';

const SHOWN_AT_FIRST = 8;

export default function SavedClusterList({ onOpened }: { onOpened: () => void }) {
  const [clusters, setClusters] = useState<AutosaveSummary[]>([]);
  const [showsAll, setShowsAll] = useState(false);
  useEffect(() => {
    // A served cluster has no autosave and rejects the call, which leaves the list empty.
    savedClusters().then(setClusters, () => setClusters([]));
  }, []);
  const all = clusters.filter(hasWork);
  const shown = showsAll ? all : all.slice(0, SHOWN_AT_FIRST);
  if (shown.length === 0) return null;
  const open = async ({ id, elsewhere }: Pick<AutosaveSummary, 'id' | 'elsewhere'>) => {
    await openSession(elsewhere ? { copy: id } : { kept: [id] });
    // A failure is explained behind this dialog, or in one that has replaced it.
    if (!useOpening.getState().sessionFailure) onOpened();
  };
  return (
    <section aria-labelledby="kept-worlds" className="mt-4">
      <h3 id="kept-worlds" className="mb-1 font-[650]">
        {t`Autosaved clusters`}
      </h3>
      <ul className="border-t border-line">
        {shown.map(({ title, ...cluster }) => (
          <li key={cluster.id} className="flex items-center border-b border-line">
            <button
              type="button"
              onClick={() => void open(cluster)}
              className="flex min-w-0 flex-1 flex-col px-3 py-[7px] text-left hover:bg-raise"
            >
              <span className="font-semibold">{title}</span>
              <span className="text-small text-t2">{`${timeText(cluster.at, 0)}, ${agoText(cluster.savedAt)}`}</span>
              {cluster.aside !== null && (
                <span className="text-small text-t2">{t`It did not open last time. Select it to try again.`}</span>
              )}
              {cluster.elsewhere && (
                <span className="text-small text-t2">{t`It is open in another tab, so this opens a copy.`}</span>
              )}
            </button>
            <Button
              variant="quiet"
              icon={Download}
              aria-label={t`Download ${title}`}
              onClick={() => void downloadSavedCluster(cluster.id)}
            />
            {!cluster.elsewhere && (
              <Button
                variant="quiet"
                icon={Trash2}
                aria-label={t`Delete ${title}`}
                onClick={() => void deleteSavedCluster(cluster.id).then(setClusters)}
              />
            )}
          </li>
        ))}
      </ul>
      <p className="mt-1 text-small text-t2">{t`A download is a backup with all private values. To pass a cluster on, open it and use Share.`}</p>
      {shown.length < all.length && (
        <Button className="mt-2" onClick={() => setShowsAll(true)}>{t`Show older clusters`}</Button>
      )}
    </section>
  );
}

function agoText(at: number): string {
  const minutes = Math.round((Date.now() - at) / 60_000);
  if (minutes < 1) return t`just now`;
  const words = new Intl.RelativeTimeFormat(i18n.locale);
  if (minutes < 60) return words.format(-minutes, 'minute');
  return minutes < 48 * 60
    ? words.format(-Math.round(minutes / 60), 'hour')
    : words.format(-Math.round(minutes / 1440), 'day');
}
