/** Reports what happened to the autosaved cluster: it was restored, another tab has it, or it cannot be opened. Also shows how any reopened work differs. It needs no answer. */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { useEffect } from 'react';
import { defaultStart } from '../../../../content/scenarios/scenarios.ts';
import { openSession } from '../../../actions/share-link.ts';
import { Button } from '../../../components/button.tsx';
import { timeText } from '../../../narration/time-text.ts';
import { useWorld } from '../../../state/cluster-store.ts';
import { type KeptNotice as Notice, usePanels } from '../../../state/panels.ts';
import { loadStart } from '../../../state/worker-client.ts';
import { takeNewVersion } from '../offline/offline.ts';
import { Differences } from '../replay-differences.tsx';
import { RescuedFiles } from '../rescued-files.tsx';
import { downloadKept } from './saved-clusters.ts';

/** The notice of a restored cluster closes by itself after this time. */
const SHOWN_MS = 20_000;

const card =
  'fixed right-3 bottom-3 z-20 flex max-w-[min(420px,calc(100vw-24px))] gap-x-3 gap-y-1 rounded-card border border-line2 bg-chrome py-[6px] pr-1 pl-4 shadow-overlay';

const close = (): void => usePanels.getState().set({ kept: null, differences: [] });

export default function KeptNotice() {
  const kept = usePanels((state) => state.kept);
  const worldNumber = useWorld((state) => state.worldNumber);
  const differences = usePanels((state) => state.differences);
  const isRestored = kept?.is === 'here' && differences.length === 0;
  useEffect(() => {
    if (!isRestored || worldNumber === 0) return;
    const timer = setTimeout(close, SHOWN_MS);
    return () => clearTimeout(timer);
  }, [isRestored, worldNumber]);
  // The notice is obsolete once another cluster is loaded.
  useEffect(
    () =>
      useWorld.subscribe((state, before) => {
        if (state.worldNumber !== before.worldNumber && before.worldNumber > 0) close();
      }),
    [],
  );
  // Anything else about autosave is more urgent.
  if (differences.length > 0 && (!kept || kept.is === 'here' || !noticeText(kept)))
    return (
      <aside aria-label={t`Saved work`} className={`${card} items-start`}>
        <Differences differences={differences} />
        <Button variant="quiet" icon={X} aria-label={t`Dismiss`} onClick={close} />
      </aside>
    );
  const text = kept && noticeText(kept);
  if (!kept || !text) return null;
  return (
    <aside aria-label={t`Autosave`} className={`${card} flex-wrap items-center`}>
      <p role="status" className="max-w-[64ch]">
        {text}
      </p>
      {kept.is === 'aside' && <RescuedFiles />}
      <Buttons kept={kept} />
      <Button variant="quiet" icon={X} aria-label={t`Dismiss`} onClick={close} className="ml-auto" />
    </aside>
  );
}

function noticeText(kept: Notice): string | null {
  switch (kept.is) {
    case 'here': {
      const [title, time] = [kept.title, timeText(kept.at, 1)];
      return t`Restored your last cluster: ${title}, at ${time}.`;
    }
    case 'none':
      return kept.elsewhere === null
        ? null
        : t`Your last cluster is open in another tab, so this tab started a new one.`;
    case 'aside': {
      const reason = kept.why;
      return t`Your last cluster cannot be opened, but it has not been deleted. ${reason}`;
    }
    case 'failed': {
      if (kept.isFull)
        return t`Autosave is paused because this browser's storage is full. Free some disk space or delete autosaved clusters in the scenario list. Until then, use Share to save your work.`;
      const reason = kept.why;
      return t`This browser cannot autosave the cluster (${reason}). Use Share to save it before you reload.`;
    }
    case 'beside newer':
      return t`A newer version of Swarmscope has saved clusters in this browser. This version leaves them alone and saves its own separately.`;
    case 'new version':
      return t`A newer version of Swarmscope is available. Your cluster continues in it.`;
    case 'stopped':
      return null;
  }
}

function Buttons({ kept }: { kept: Notice }) {
  const start = useWorld((state) => state.start);
  if (kept.is === 'here')
    return (
      <>
        {start && start.name !== defaultStart && (
          <Button onClick={() => void loadStart(defaultStart, { clients: true })}>{t`Default cluster`}</Button>
        )}
        <Button onClick={() => start && void loadStart(start, { clients: true })}>{t`Start over`}</Button>
      </>
    );
  if (kept.is === 'none' && kept.elsewhere !== null) {
    const { elsewhere } = kept;
    return <Button onClick={() => void openSession({ copy: elsewhere })}>{t`Open a copy here`}</Button>;
  }
  if (kept.is === 'aside') return <Button onClick={() => void downloadKept(kept.id)}>{t`Download it`}</Button>;
  if (kept.is === 'new version') return <Button onClick={() => void takeNewVersion()}>{t`Reload`}</Button>;
  return null;
}
