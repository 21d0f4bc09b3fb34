/** The notices after opening saved work: it was restored, is open elsewhere, is damaged or replayed differently. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect } from 'react';
import { defaultScenario } from '../../../../content/scenarios/scenarios.ts';
import { openSession } from '../../../actions/share-link.ts';
import { setPlaying } from '../../../actions/time-control.ts';
import { startOver } from '../../../actions/undo.ts';
import { Button, CloseButton } from '../../../components/button.tsx';
import { noticeCard } from '../../../components/notice-card.ts';
import { timeText } from '../../../narration/time-text.ts';
import { useActivity } from '../../../state/activity/activity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import {
  type AutosaveNotice,
  dismissAutosaveNotice,
  dismissClusterNotices,
  setUnattended,
  useOpening,
} from '../../../state/opening.ts';
import { useSidePanel } from '../../../state/side-panel.ts';
import { loadScenario, onCommandRun } from '../../../state/worker-client.ts';
import { activateNewVersion } from '../offline/offline.ts';
import { CancelledNotice, ReplayNotice } from '../replay-notices.tsx';
import { RescuedFiles } from '../rescued-files.tsx';
import { downloadWork } from './download-work.ts';

/** The notice of a restored cluster closes by itself after this time. */
const SHOWN_MS = 20_000;

export default function RestoreNotice(): JSX.Element {
  // The notices are obsolete once another cluster is loaded.
  useEffect(
    () =>
      useCluster.subscribe((state, before) => {
        if (state.sessionNumber !== before.sessionNumber && before.sessionNumber > 0) dismissClusterNotices();
      }),
    [],
  );
  return (
    <>
      <ReplayNotice />
      <CancelledNotice />
      <AutosaveCard />
      <IdlePauseCard />
    </>
  );
}

function IdlePauseCard(): JSX.Element | null {
  if (!useOpening((state) => state.wasUnattended)) return null;
  return (
    <aside aria-label={t`Paused`} className={`${noticeCard} flex-wrap items-center`}>
      <p role="status">{t`Time was paused after 30 minutes without input. Nothing is lost.`}</p>
      <Button onClick={() => setPlaying(true)}>{t`Continue`}</Button>
      <CloseButton aria-label={t`Dismiss`} onClick={() => setUnattended(false)} className="ml-auto" />
    </aside>
  );
}

function AutosaveCard(): JSX.Element | null {
  const notice = useOpening((state) => state.autosaveNotice);
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const hasReplayNotice = useOpening((state) => state.replay !== null);
  const isGuided = useActivity(({ activity }) => activity.kind !== 'free');
  const keptCluster = useOpening((state) => state.keptCluster);
  const isRestored = notice?.is === 'here';
  const coversHistory = useSidePanel(({ historyOpen }) => historyOpen);
  useEffect(() => {
    if (!isRestored || sessionNumber === 0) return;
    const timer = setTimeout(dismissAutosaveNotice, SHOWN_MS);
    // The card lies over the terminal, where it would cover a command's output.
    const stopListening = onCommandRun(dismissAutosaveNotice);
    return () => {
      clearTimeout(timer);
      stopListening();
    };
  }, [isRestored, sessionNumber]);
  const text = notice && noticeText(notice, sessionNumber > 1 || keptCluster !== null);
  if (!notice || !text) return null;
  // A resumed lesson or talk needs no notice, and the notice's buttons would end it.
  if (isRestored && (isGuided || hasReplayNotice || coversHistory)) return null;
  return (
    <aside aria-label={t`Saved work`} className={`${noticeCard} flex-wrap items-center`}>
      <p role="status" className="max-w-[64ch]">
        {text}
      </p>
      {notice.is === 'aside' && <RescuedFiles />}
      <NoticeButtons notice={notice} />
      {notice.is !== 'updating' && (
        <CloseButton aria-label={t`Dismiss`} onClick={dismissAutosaveNotice} className="ml-auto" />
      )}
    </aside>
  );
}

/**
 * Returns the notice's text, or null if it needs none. `isChosen` is true if the user picked the cluster, and false if
 * the last one was restored automatically. In `notice.is`, `here` means restored, `none` that no cluster was available,
 * `aside` that it is unreadable, and `stopped` that the user cancelled.
 */
function noticeText(notice: AutosaveNotice, isChosen: boolean): string | null {
  switch (notice.is) {
    case 'here': {
      const [title, time] = [notice.title, timeText(notice.at, 1)];
      return isChosen
        ? t`Restored from My work: ${title}, at ${time}.`
        : t`Restored your last cluster: ${title}, at ${time}.`;
    }
    case 'none':
      if (notice.elsewhere === null) return null;
      return isChosen
        ? t`That cluster is open in another tab.`
        : t`Your last cluster is open in another tab, so this tab started a new one.`;
    case 'aside': {
      const reason = notice.why;
      return isChosen
        ? t`That cluster cannot be opened, but it has not been deleted. ${reason}`
        : t`Your last cluster cannot be opened, but it has not been deleted. ${reason}`;
    }
    case 'history short':
      return t`This cluster's history is running out of room, so something was stopped. Everything so far is saved. For more room, continue from an earlier point on the time bar, or start over. This cluster stays in My work.`;
    case 'history full':
      return t`This cluster's history is full, so it can no longer be shared, undone or saved. A reload goes back to this time. Your files are still saved.`;
    case 'beside newer':
      return t`A newer version of Swarmscope has saved clusters in this browser. This version leaves them alone and saves its own separately.`;
    case 'new version':
      return t`A newer version of Swarmscope is available. Your cluster continues in it.`;
    case 'updating':
      return t`Switching to the newer version. This tab reloads by itself, usually within half a minute.`;
    case 'stopped':
      return null;
  }
}

function NoticeButtons({ notice }: { notice: AutosaveNotice }) {
  const scenario = useCluster((state) => state.start);
  if (notice.is === 'here')
    return (
      <>
        {scenario && scenario.name !== defaultScenario && (
          <Button onClick={() => void loadScenario(defaultScenario, { clients: true })}>{t`Default cluster`}</Button>
        )}
        <Button data-destructive onClick={() => void startOver()}>{t`Start over`}</Button>
      </>
    );
  if (notice.is === 'none' && notice.elsewhere !== null) {
    const { elsewhere } = notice;
    return <Button onClick={() => void openSession({ copy: elsewhere })}>{t`Open a copy here`}</Button>;
  }
  if (notice.is === 'history short' || notice.is === 'history full')
    return (
      <Button
        data-destructive
        onClick={() => void startOver({ keepsFiles: true })}
      >{t`Start over with my files`}</Button>
    );
  if (notice.is === 'aside') return <Button onClick={() => void downloadWork(notice.id)}>{t`Download it`}</Button>;
  if (notice.is === 'new version') return <Button onClick={() => void activateNewVersion()}>{t`Reload`}</Button>;
  return null;
}
