/**
 * Connects the page to a cluster that `npm run serve` runs. The messages that would go to the worker go over a
 * WebSocket. The server marks its page as served, and sends the cluster without being asked.
 */
import { t } from '@lingui/core/macro';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { WorkerConnection } from './worker-client.ts';

/** Returns the URL of the served cluster, or null if the page runs its own. */
export function servedSession(): string | null {
  const mark = document.querySelector<HTMLMetaElement>('meta[name="swarmscope-session"]');
  if (!mark) return null;
  hideToken();
  const url = new URL(mark.content, location.href);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url.href;
}

/** Removes the token from the URL, where onlookers and the history would see it. A cookie holds it by now. */
function hideToken(): void {
  const page = new URL(location.href);
  if (!page.searchParams.has('token')) return;
  page.searchParams.delete('token');
  history.replaceState(history.state, '', page);
}

/** Opens the WebSocket. Messages that are sent before it is open are queued. */
export function connectServed(url: string, onBroken: (message: string) => void): WorkerConnection {
  const socket = new WebSocket(url);
  const waiting: string[] = [];
  const link: WorkerConnection = {
    postMessage: (message) => {
      const text = JSON.stringify(message);
      if (socket.readyState === WebSocket.CONNECTING) waiting.push(text);
      else socket.send(text);
    },
    onmessage: null,
  };
  socket.onopen = () => {
    for (const text of waiting.splice(0)) socket.send(text);
  };
  socket.onmessage = (event: MessageEvent<string>) =>
    link.onmessage?.({ data: JSON.parse(event.data) as WorkerMessage });
  socket.onclose = () => onBroken(t`The server that runs this cluster no longer answers.`);
  return link;
}
