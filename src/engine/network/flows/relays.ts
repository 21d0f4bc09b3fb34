/**
 * Records which container answers behind a proxy: in browser → proxy → web, the browser's flow (connection) learns that
 * web answered. This only observes, and changes no routing.
 */
import type { HopEnd } from '../../../protocol/connection-view.ts';
import type { FlowResult } from '../../runtime/sockets.ts';
import type { Flow } from './flow-state.ts';

/** Tells the client's flow how the request that its proxy passed on has ended. A later attempt replaces an earlier one. */
export function noteUpstream(flows: ReadonlyMap<number, Flow>, flow: Flow, result: FlowResult): void {
  const client = flow.relays === null ? undefined : flows.get(flow.relays);
  if (!client) return;
  const server = flow.ends?.to;
  const status = result.ok ? result.response.status : null;
  client.upstream = server && status !== null ? { status, behind: relayOf(flow, status) ?? [server] } : null;
}

/**
 * Returns each container from the proxy to the one that answered. Returns undefined if the server answered by itself, which a proxy
 * also does when it replaces the status.
 */
export const relayOf = ({ ends, upstream }: Flow, status: number): HopEnd[] | undefined =>
  ends?.to && upstream?.status === status ? [ends.to, ...upstream.behind] : undefined;
