/** Reports an internal error of the simulation, and offers the session that reproduces it. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import { Button } from '../components/button.tsx';
import { Dialog } from '../components/dialog.tsx';
import { ScrollRegion } from '../components/scroll-region.tsx';
import { timeText } from '../narration/time-text.ts';
import { type Crash, useCluster } from '../state/cluster-store.ts';
import { loadScenario } from '../state/worker-client.ts';

export default function CrashDialog({ crash }: { crash: Crash }) {
  const start = useCluster((state) => state.start);
  return (
    <Dialog title={t`The simulation has stopped`} width="w-[720px]">
      <p className="text-t2">
        {t`This is a bug in Swarmscope, not something you did wrong. The saved session reproduces it exactly.`}
      </p>
      <dl className="my-3 grid grid-cols-[auto_1fr] gap-x-4 gap-y-1">
        <dt className="text-t3">{t`Seed`}</dt>
        <dd className="font-mono">{crash.seed}</dd>
        <dt className="text-t3">{t`Virtual time`}</dt>
        <dd className="font-mono">{timeText(crash.at, 6)}</dd>
      </dl>
      <ScrollRegion
        name={t`Message`}
        className="max-h-[40vh] overflow-auto border border-line bg-stage p-3 text-small whitespace-pre-wrap font-mono"
      >
        {crash.message}
      </ScrollRegion>
      <div className="mt-4 flex gap-3">
        {crash.session && (
          <a
            href={`data:application/json;charset=utf-8,${encodeURIComponent(crash.session)}`}
            download={`swarmscope-seed-${crash.seed}.json`}
            className="inline-flex h-9 items-center gap-2 rounded-control bg-inverse px-4 font-semibold text-on-inverse focus-visible:outline-offset-2"
          >
            <Download size={18} strokeWidth={1.75} aria-hidden="true" />
            {t`Download the session`}
          </a>
        )}
        {start && (
          <Button
            size="large"
            onClick={() => void loadScenario(start, { clients: true })}
          >{t`Restart the scenario`}</Button>
        )}
      </div>
    </Dialog>
  );
}
