/** Sends an HTTP request from a client outside the cluster, for the Network view to show. */
import { create } from 'zustand';
import { openRequest } from '../../state/client-requests.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** Long enough for the retransmission after 7 s, which usually gets past a dead task. */
const TIMEOUT_MS = 8000;

interface SenderState {
  /** The node and port chosen last. Null, or a value that no longer exists, stands for the default. */
  node: string | null;
  port: number | null;
  /** The request has been handed to the cluster and has not ended. */
  isWaiting: boolean;
  error: string;
}

const initial: SenderState = { node: null, port: null, isWaiting: false, error: '' };

export const useSender = create<SenderState>()(() => initial);

let newest = 0;

useCluster.subscribe((state, before) => {
  if (state.sessionNumber === before.sessionNumber) return;
  newest += 1;
  useSender.setState(initial);
});

export async function sendRequest(node: string, port: number): Promise<void> {
  const { selection, select } = useCluster.getState();
  if (selection?.startsWith('flow:')) select(null);
  const own = ++newest;
  useSender.setState({ node, port, isWaiting: true, error: '' });
  const host = port === 80 ? node : `${node}:${port}`;
  let error = '';
  try {
    await openRequest({
      kind: 'connect',
      target: { host: node, port, protocol: 'tcp' },
      request: { protocol: 'http', method: 'GET', path: '/', host, headers: { Accept: '*/*' }, body: '' },
      timeoutMs: TIMEOUT_MS,
    }).result;
  } catch (problem) {
    error = problem instanceof Error ? problem.message : String(problem);
  }
  if (own === newest) useSender.setState({ isWaiting: false, error });
}
