/**
 * The page's line to a cluster that `npm run serve` runs: the messages that otherwise go to the worker, over a WebSocket. The server
 * marks its page, and says by itself what the world is.
 */
import { t } from '@lingui/core/macro';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { WorkerConnection } from './worker-client.ts';

/** Where the served cluster is; null: the page runs its own. */
export function servedSession(): string | null {
  const mark = document.querySelector<HTMLMetaElement>('meta[name="swarmscope-session"]');
  if (!mark) return null;
  hideToken();
  const url = new URL(mark.content, location.href);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url.href;
}

/** The token has become a cookie: in the address it would be seen by whoever looks on, and kept in the history. */
function hideToken(): void {
  const page = new URL(location.href);
  if (!page.searchParams.has('token')) return;
  page.searchParams.delete('token');
  history.replaceState(history.state, '', page);
}

/** Connects; messages that are sent before the line stands wait for it. */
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
