/** Holds what the user has chosen in the Network view, and sends their requests from a client outside the cluster. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { FlowView } from '../../../protocol/network-view.ts';
import { shownTerminal } from '../../actions/effects.ts';
import { sendAndFollow, sendFromOutside, useCanFollow } from '../../actions/follow-request.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { printNote } from '../../state/terminal-sessions.ts';
import { newestFirst, type PickedRequest } from './shown-request.ts';

export type DetailLevel = 'route' | 'steps' | 'hops';

interface NetworkViewState {
  depth: DetailLevel;
  picked: PickedRequest | null;
  /** Where the last request went. Null, or a node or port that no longer exists, stands for the default. */
  sentTo: { node: string; port: number } | null;
  /** That request has been handed to the cluster and has not ended. */
  isWaiting: boolean;
}

const NO_REQUEST = { picked: null, sentTo: null, isWaiting: false } as const;

export const useNetworkView = create<NetworkViewState>()(() => ({ depth: 'route', ...NO_REQUEST }));

useCluster.subscribe(({ sessionNumber }, before) => {
  // A new cluster has other nodes, and its flow ids start again.
  if (sessionNumber !== before.sessionNumber) useNetworkView.setState(NO_REQUEST);
});

export const setDepth = (depth: DetailLevel): void => useNetworkView.setState({ depth });

/** Clears the selection if it is a request, because that would stay on screen instead of the user's new choice. */
function deselectRequest(): void {
  const { selection, select } = useCluster.getState();
  if (selection?.startsWith('flow:')) select(null);
}

/** Shows a request that the user has picked from the list `flows`, until a newer one than those is sent. */
export function pickRequest(id: PickedRequest['id'], flows: readonly FlowView[]): void {
  deselectRequest();
  useNetworkView.setState({ picked: { id, newest: newestFirst(flows)[0]?.id ?? null } });
}

/** Returns a function that sends an HTTP request, and follows it where that is possible. */
export function useSendRequest(): (node: string, port: number) => Promise<void> {
  const canFollow = useCanFollow();
  return async (node, port) => {
    deselectRequest();
    const sentTo = { node, port };
    const isLatest = (): boolean => useNetworkView.getState().sentTo === sentTo;
    useNetworkView.setState({ sentTo, isWaiting: true });
    try {
      await (canFollow ? sendAndFollow(node, port) : sendFromOutside(node, port).result);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      if (isLatest()) printNote(shownTerminal(), `${t`The request could not be sent.`} ${reason}`);
    }
    if (isLatest()) useNetworkView.setState({ isWaiting: false });
  };
}
