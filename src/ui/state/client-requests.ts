/**
 * Sends client traffic into the simulated network: the Browser's requests, which may hold their connection open, and
 * load generators. Each request has a channel that delivers pushed data and the end of the connection.
 */
import type { Micros } from '../../protocol/events.ts';
import type { CallResult, ConnectCall, LoadOrder } from '../../protocol/network-call.ts';
import { call, onMessage, send } from './worker-client.ts';

/** Receives the events of a connection that is held open. */
export interface ChannelListener {
  pushed(body: string): void;
  closed(): void;
}

const listeners = new Map<number, ChannelListener>();
let lastChannel = 0;

/** A request in flight. `close` aborts it, or closes the connection that it holds. */
export interface OpenRequest {
  /** Resolves to null if the request was aborted. */
  result: Promise<CallResult | null>;
  /** Resolves, with the result, to the virtual time at which it was sent. */
  sentAt(): Promise<Micros>;
  close(): void;
  /** Sends another request, on a new connection if this one has ended. The returned object replaces this one. */
  send(connect: ConnectCall): OpenRequest;
}

/** Sends a request from outside the cluster. A listener or `hold` keeps the connection open after the response. */
export function openRequest(connect: ConnectCall, listener?: ChannelListener): OpenRequest {
  lastChannel += 1;
  return requestOn(lastChannel, connect, listener);
}

function requestOn(channel: number, connect: ConnectCall, listener?: ChannelListener): OpenRequest {
  if (listener) listeners.set(channel, listener);
  const asked = call({
    call: 'browse',
    channel,
    connect: { ...connect, hold: listener !== undefined || connect.hold === true },
  });
  return {
    result: asked.then(({ result }) => result),
    sentAt: async () => (await asked).sentAt,
    close: () => {
      listeners.delete(channel);
      send({ type: 'channel-close', channel });
    },
    send: (next) => requestOn(channel, next, listener),
  };
}

onMessage('channel-pushed', ({ channel, body }) => listeners.get(channel)?.pushed(body));
onMessage('channel-closed', ({ channel }) => {
  const listener = listeners.get(channel);
  listeners.delete(channel);
  listener?.closed();
});

/** Starts a load generator and resolves to its id. With `continues`, it is undone with the action before it. */
export async function startLoad(order: LoadOrder, continues = false): Promise<number> {
  return (await call({ call: 'load-start', order, continues })).id;
}

export async function stopLoad(id: number, continues = false): Promise<void> {
  await call({ call: 'load-stop', id, continues });
}
