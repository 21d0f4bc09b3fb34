/** Sends an HTTP request from a client outside the cluster, and follows it where that is possible. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { shownTerminal } from '../../actions/effects.ts';
import { sendAndFollow, sendFromOutside, useCanFollow } from '../../actions/follow-request.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { printNote } from '../../state/terminal-sessions.ts';

interface SenderState {
  /** The node and port chosen last. Null, or a value that no longer exists, stands for the default. */
  node: string | null;
  port: number | null;
  /** The request has been handed to the cluster and has not ended. */
  isWaiting: boolean;
}

const initial: SenderState = { node: null, port: null, isWaiting: false };

export const useSender = create<SenderState>()(() => initial);

let latestRequestId = 0;

useCluster.subscribe((state, before) => {
  if (state.sessionNumber === before.sessionNumber) return;
  latestRequestId += 1;
  useSender.setState(initial);
});

export function useSendRequest(): (node: string, port: number) => Promise<void> {
  const canFollow = useCanFollow();
  return (node, port) => sendRequest(node, port, canFollow);
}

async function sendRequest(node: string, port: number, canFollow: boolean): Promise<void> {
  const { selection, select } = useCluster.getState();
  if (selection?.startsWith('flow:')) select(null);
  const requestId = ++latestRequestId;
  useSender.setState({ node, port, isWaiting: true });
  try {
    await (canFollow ? sendAndFollow(node, port) : sendFromOutside(node, port).result);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    if (requestId === latestRequestId) printNote(shownTerminal(), `${t`The request could not be sent.`} ${reason}`);
  }
  if (requestId === latestRequestId) useSender.setState({ isWaiting: false });
}
