/** Reports that the simulation has stopped. For an internal error, it offers the session that reproduces it. */

import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { useState } from 'react';
import { maskPrivateValues } from '../actions/mask-private-values.ts';
import { startOver } from '../actions/undo.ts';
import { Button } from '../components/button.tsx';
import { Dialog } from '../components/dialog.tsx';
import { downloadText } from '../components/download.ts';
import { ScrollRegion } from '../components/scroll-region.tsx';
import { well } from '../components/surfaces.ts';
import { timeText } from '../narration/time-text.ts';
import { type Crash, useCluster } from '../state/cluster-store.ts';

export default function CrashDialog({ crash }: { crash: Crash }) {
  // The snapshot that is recorded in the HTML has no engine behind it that could restart.
  const start = useCluster((state) => (state.isRecorded ? null : state.start));
  const [reason, setReason] = useState('');
  const download = async (): Promise<void> => {
    const session: unknown = await maskPrivateValues(JSON.parse(crash.session), 'recording');
    downloadText(`swarmscope-seed-${crash.seed}.json`, JSON.stringify(session), 'application/json');
  };
  return (
    <Dialog title={t`The simulation has stopped`} width="w-[720px]">
      <p className="text-t2">
        {crash.session
          ? t`This is a bug in Swarmscope, not something you did wrong. The saved cluster reproduces it exactly.`
          : t`If a download or the connection has failed, reloading the page can help.`}
      </p>
      <dl className="my-3 grid grid-cols-[auto_1fr] gap-x-4 gap-y-1">
        <dt className="text-t3">{t`Seed`}</dt>
        <dd className="font-mono">{crash.seed}</dd>
        <dt className="text-t3">{t`Virtual time`}</dt>
        <dd className="font-mono">{timeText(crash.at, 6)}</dd>
      </dl>
      <ScrollRegion
        name={t`Message`}
        className={`${well} max-h-[calc(40*var(--dvh))] overflow-auto p-3 text-small whitespace-pre-wrap font-mono`}
      >
        {crash.message}
      </ScrollRegion>
      <div className="mt-4 flex gap-3">
        {crash.session && (
          <Button
            size="large"
            variant="primary"
            icon={Download}
            onClick={() => download().catch((error: Error) => setReason(error.message))}
          >
            {t`Download the cluster`}
          </Button>
        )}
        {!crash.session && (
          <Button size="large" variant="primary" onClick={() => location.reload()}>{t`Reload the page`}</Button>
        )}
        {start && <Button size="large" onClick={() => void startOver()}>{t`Restart the scenario`}</Button>}
      </div>
      {reason && <p role="alert" className="mt-2">{t`The export failed. ${reason}`}</p>}
    </Dialog>
  );
}
