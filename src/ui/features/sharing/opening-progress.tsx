/** Shows the progress of a session that takes a while to open. */
import { t } from '@lingui/core/macro';
import type { OpeningWorld } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { usePanels } from '../../state/panels.ts';
import { send } from '../../state/worker-client.ts';

const titles: Readonly<Record<OpeningWorld['from'], string>> = {
  start: t`Creating the swarm`,
  session: t`Replaying the session`,
  kept: t`Restoring your cluster`,
};

export function OpeningProgress() {
  const opening = usePanels((state) => state.opening);
  if (!opening) return null;
  const percent = Math.round(opening.share * 100);
  const title = titles[opening.from];
  return (
    <div className="fixed inset-x-0 top-0 z-30 mx-auto mt-16 w-72 rounded-card border border-line2 bg-chrome p-4 shadow-overlay">
      <p className="mb-2">
        {title} <span className="float-right font-mono">{percent} %</span>
      </p>
      <div
        role="progressbar"
        aria-label={title}
        aria-valuenow={percent}
        aria-valuemin={0}
        aria-valuemax={100}
        className="h-1 bg-raise"
      >
        <div className="h-1 bg-accent" style={{ width: `${percent}%` }} />
      </div>
      {opening.from === 'kept' && (
        <Button className="mt-3" onClick={() => send({ type: 'open-stop' })}>
          {t`Start a new cluster instead`}
        </Button>
      )}
    </div>
  );
}
