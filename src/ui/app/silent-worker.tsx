/** Reports a worker that does not answer. The notice blocks nothing and closes itself, as the worker may be busy. */
import { t } from '@lingui/core/macro';
import { createRoot } from 'react-dom/client';
import { Button } from '../components/button.tsx';
import { floatingCard } from '../components/surfaces.ts';
import { useCluster } from '../state/cluster-store.ts';
import { ownWorker } from '../state/worker-client.ts';
import { watchSilence } from './silence.ts';

let isWatching = false;

/** Starts to watch the page's own worker, if it has one. Further calls do nothing. */
export function reportSilentWorker(): void {
  const worker = ownWorker();
  if (isWatching || !worker) return;
  isWatching = true;
  const container = document.createElement('div');
  // Keeps the notice usable while a modal dialog is open.
  container.dataset.reactAriaTopLayer = 'true';
  const root = createRoot(container);
  watchSilence(
    worker,
    () => document.hidden,
    (isSilent) => {
      if (isSilent) document.body.append(container);
      else container.remove();
      root.render(isSilent && <SilentWorkerNotice />);
    },
  );
}

function SilentWorkerNotice() {
  // A worker that failed to start has a dialog of its own.
  const hasCrashed = useCluster((state) => state.crash !== null);
  if (hasCrashed) return null;
  return (
    <div
      role="alert"
      className={`fixed inset-x-3 top-16 z-50 mx-auto flex max-w-[520px] items-center gap-3 ${floatingCard} p-4`}
    >
      <p>{t`The simulator is not answering. It may still be loading or busy. If this message stays, reload the page.`}</p>
      <Button className="shrink-0" onClick={() => location.reload()}>{t`Reload`}</Button>
    </div>
  );
}
