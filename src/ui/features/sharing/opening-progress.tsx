/** Shows the progress of a cluster that takes a while to open. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { OpeningWorld } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useDialog } from '../../state/dialog.ts';
import { useOpening } from '../../state/opening.ts';
import { send } from '../../state/worker-client.ts';

const titles: Readonly<Record<OpeningWorld['from'], string>> = {
  start: t`Creating the swarm`,
  session: t`Replaying the session`,
  kept: t`Restoring your cluster`,
};

export function OpeningProgress(): JSX.Element | null {
  const opening = useOpening((state) => state.opening);
  const isChoosing = useDialog(({ dialog }) => dialog === 'starts' || dialog === 'import' || dialog === 'assumptions');
  const isFirst = useCluster((state) => state.snapshot === null);
  // These dialogs show the progress of forming themselves.
  if (!opening || (isChoosing && opening.from === 'start')) return null;
  return (
    <div className="fixed inset-x-0 top-0 z-30 mx-auto mt-16 w-72 rounded-card border border-line2 bg-chrome p-4 shadow-overlay">
      <OpeningBar opening={opening} />
      {(opening.from === 'kept' || (opening.from === 'start' && isFirst)) && (
        <Button className="mt-3" onClick={() => send({ type: 'open-stop' })}>
          {opening.from === 'kept' ? t`Start a new cluster instead` : t`Cancel`}
        </Button>
      )}
    </div>
  );
}

export function OpeningBar({ opening }: { opening: OpeningWorld }): JSX.Element {
  const percent = Math.floor(opening.share * 100);
  const title = titles[opening.from];
  return (
    <>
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
    </>
  );
}
