/**
 * The hook that gives the Network view its subject. It reads the user's choices from the stores and calls `subjectOf`.
 */
import { useState } from 'react';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { type Followed, followedAt, useFollowed } from '../../state/followed.ts';
import { useRequestedService } from '../shared/requested-service.ts';
import { shownFlow } from './shown-request.ts';
import { type Subject, subjectOf } from './subject.ts';
import { useUnreadFailure } from './unread-failure.ts';
import { useNetworkView } from './view-state.ts';

export function useSubject(snapshot: Snapshot, services: readonly ServiceView[], hasSidebar: boolean): Subject {
  const { depth, picked, sentTo } = useNetworkView();
  const isDetailOpen = depth !== 'route';
  const selection = useCluster((state) => state.selection);
  const sample = useSample(snapshot, isDetailOpen);
  const failure = useUnreadFailure(shownFlow(snapshot.network, selection, picked) !== null);
  const hasRunningLoad = useCluster((state) => state.snapshot?.network?.loads.some(({ running }) => running));
  // Without the sidebar that explains it, the background traffic also waits during a story's recap.
  const hasBackground = isDetailOpen || picked !== null || (hasRunningLoad && (hasSidebar || !snapshot.story));
  return subjectOf(snapshot, {
    followed: useShownStep(),
    selection,
    picked,
    services,
    askedId: useRequestedService(),
    chosenPort: sentTo?.port,
    sample: hasBackground ? sample : null,
    failure,
    isDetailOpen,
  });
}

/** Returns the followed request. A DNS lookup by itself has no route to recap, so it stays at its only step. */
function useShownStep(): Followed | null {
  const followed = useFollowed();
  return followed?.exchange.kind === 'lookup' ? followedAt(followed.story, 0) : followed;
}

/**
 * Returns the latest sample of the background traffic. While `isHeld` the same one stays, so that it can be studied.
 */
function useSample({ network, now }: Snapshot, isHeld: boolean): FlowView | null {
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const latest = network?.sample && network.sample.openedAt <= now ? network.sample : null;
  const [held, setHeld] = useState({ sample: latest, sessionNumber });
  const isValid = isHeld && held.sample !== null && held.sample.openedAt <= now && held.sessionNumber === sessionNumber;
  if (!isValid && (held.sample !== latest || held.sessionNumber !== sessionNumber))
    setHeld({ sample: latest, sessionNumber });
  return isValid ? held.sample : latest;
}
