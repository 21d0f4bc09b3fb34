/** Converts between the clients' calls (`protocol/network-call.ts`) and a container's sockets. */
import type { CallResult, CallTries, LookUpResult } from '../../protocol/network-call.ts';
import type { FlowResult, ResolveResult } from './sockets.ts';

export function callResultOf(result: FlowResult): CallResult {
  const { took, connectedAfter = null } = result;
  const times = { tookMs: took / 1000, ...(connectedAfter !== null && { connectMs: connectedAfter / 1000 }) };
  if (!result.ok) {
    const { flow, reason, remote, dropped } = result;
    // A request that was not dropped has arrived, so only the response is missing.
    // The handshake of a connection is small and comes first, so size and idleness only strike later.
    const connected =
      remote !== null && (!dropped || dropped.reason === 'too large' || dropped.reason === 'idle too long');
    return { ok: false, reason, remote, connected, flow, ...times, ...triedOf(result) };
  }
  const { flow, response, remote, local, servedBy } = result;
  return {
    ok: true,
    response: { ...response, headers: { ...response.headers } },
    remote,
    local,
    servedBy: servedBy && { machine: servedBy.machine, container: servedBy.container },
    ...(result.hadCost && { hadCost: true }),
    flow,
    ...times,
    ...triedOf(result),
  };
}

function triedOf({ tried }: FlowResult): { tried?: CallTries } {
  return tried
    ? { tried: tried.map(({ address, reason, took }) => ({ address, reason, tookMs: Math.round(took / 1000) })) }
    : {};
}

export function lookUpResultOf(answer: ResolveResult): LookUpResult {
  if (!answer.ok) return answer;
  return { ok: true, name: answer.name, addresses: answer.addresses, pointer: answer.pointer };
}
