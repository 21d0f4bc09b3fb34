/** Shows the progress of a cluster that takes a while to open. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { createPortal } from 'react-dom';
import type { OpeningWorld } from '../../../protocol/worker-messages.ts';
import { Button } from '../../components/button.tsx';
import { ProgressBar } from '../../components/progress-bar.tsx';
import { floatingCard } from '../../components/surfaces.ts';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDialog } from '../../state/dialog.ts';
import { showsReplay, useOpening } from '../../state/opening.ts';
import { send } from '../../state/worker-client.ts';

const titles: Readonly<Record<OpeningWorld['from'], string>> = {
  start: t`Creating the swarm`,
  session: t`Replaying the history`,
  kept: t`Restoring your cluster`,
  recording: t`Replaying an exercise`,
};

export function OpeningProgress(): JSX.Element | null {
  const opening = useOpening((state) => state.opening);
  const hasOwnProgress = useDialog(
    ({ dialog }) => dialog === 'starts' || dialog === 'open' || dialog === 'assumptions',
  );
  const isFirstCluster = useCluster((state) => state.snapshot === null);
  // These dialogs have their own progress bar for a new swarm.
  if (!opening || (hasOwnProgress && opening.from === 'start')) return null;
  // A modal dialog makes the rest of the page inert, so the progress card goes inside the topmost one.
  const parent = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body;
  const coversCluster = showsReplay() && !isFirstCluster;
  return createPortal(
    <>
      {coversCluster && <div className="fixed inset-0 z-30 cursor-progress bg-stage/60" />}
      <section
        data-opening
        aria-label={titles[opening.from]}
        className={`fixed inset-x-0 top-0 z-30 mx-auto mt-16 w-80 max-w-[calc(100vw-24px)] ${floatingCard} p-4`}
      >
        <OpeningBar opening={opening} />
        {opening.from !== 'start' && <p className="mt-2 text-small text-t2 tabular-nums">{progressText(opening)}</p>}
        {coversCluster && (
          <p className="mt-2 text-small text-t2">{t`Meanwhile, commands and clicks have no effect.`}</p>
        )}
        {(opening.from !== 'start' || isFirstCluster) && (
          <div className="mt-3 flex items-center justify-between gap-3">
            <p className="text-small text-t2">{cancelHint(opening, isFirstCluster)}</p>
            <Button className="shrink-0" onClick={() => send({ type: 'open-stop' })}>{t`Cancel`}</Button>
          </div>
        )}
      </section>
    </>,
    parent,
  );
}

function progressText({ time }: OpeningWorld): string {
  if (!time) return titles.start;
  const [played, total] = [timeText(time.played, 0), timeText(time.total, 0)];
  return t`${played} of ${total} in simulated time`;
}

function cancelHint({ from }: OpeningWorld, isFirstCluster: boolean): string {
  if (from === 'recording') return t`If you cancel, this run is not graded.`;
  if (!isFirstCluster) return t`If you cancel, your current cluster stays as it is.`;
  return from === 'kept'
    ? t`If you cancel, it stays saved and a new cluster starts.`
    : t`If you cancel, a new cluster starts.`;
}

export function OpeningBar({ opening }: { opening: OpeningWorld }): JSX.Element {
  const percent = Math.floor(opening.share * 100);
  const title = titles[opening.from];
  return (
    <>
      <p className="mb-2">
        {title} <span className="float-right font-mono">{percent} %</span>
      </p>
      <ProgressBar aria-label={title} value={percent} max={100} />
    </>
  );
}
