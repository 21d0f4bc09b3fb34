/** Keeps a request that has just failed on screen, although newer ones have followed. Reading takes real time, so the wall clock decides. */
import { useEffect, useState } from 'react';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { hasFailed } from '../canvas/backends/calls.ts';
import { useSender } from './send-request.ts';
import { useNetworkView } from './shown-request.ts';

const READING_MS = 4000;

export function useUnreadFailure({ now, network }: Snapshot, isTraced: boolean): FlowView | null {
  const flows = isTraced ? network?.flows : [network?.sample];
  const failure = flows?.findLast((flow) => flow?.within === null && hasFailed(flow));
  const [seen, setSeen] = useState(failure?.id ?? 0);
  const [held, setHeld] = useState<{ flow: FlowView; isTraced: boolean } | null>(null);
  if ((failure?.id ?? 0) !== seen) {
    setSeen(failure?.id ?? 0);
    if (failure) setHeld(failure.id > seen ? { flow: failure, isTraced } : null);
  }
  useEffect(() => {
    if (!held) return;
    const release = (): void => setHeld(null);
    const timer = setTimeout(release, READING_MS);
    // Whoever sends or picks another request here has finished reading.
    const stopSending = useSender.subscribe(({ isWaiting }) => isWaiting && release());
    const stopPicking = useNetworkView.subscribe(({ picked }, before) => picked !== before.picked && release());
    return () => {
      clearTimeout(timer);
      stopSending();
      stopPicking();
    };
  }, [held]);
  const isCurrent = held?.isTraced === isTraced && (isTraced ? held.flow.id === seen : held.flow.openedAt <= now);
  return isCurrent ? held.flow : null;
}
