/** Remembers which logins the servers refuse, so that the diagnosis can explain them. It only observes. */

import { deepEqual } from '../../../lib/deep-equal.ts';
import type { Workload } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { RefusedLogin } from '../../../protocol/mismatch.ts';
import { compareLogin, type LoginSide } from '../../runtime/compare-login.ts';
import { askerOf, isCheck } from '../../runtime/process-context.ts';
import type { LoginRefusal } from '../../runtime/sockets.ts';
import { hopEndOf } from './connection-log.ts';
import { type Hosts, isUsers } from './failed-requests.ts';
import type { Flow } from './flow-state.ts';

const MAX_ENTRIES = 16;

/** Returns the list after a login on this flow. An accepted one, which has no `refusal`, ends the client's entry. */
export function withLogin(
  logins: readonly RefusedLogin[] | undefined,
  flow: Flow,
  refusal: LoginRefusal | null,
  at: Micros,
  hosts: Hosts,
): readonly RefusedLogin[] | undefined {
  const { origin, server: target, event } = flow;
  if (!target || origin.kind === 'outside') return logins;
  const client = sideOf(origin.machine, origin.kind === 'container' ? origin.container : '', hosts);
  const server = sideOf(target.machine, target.container, hosts);
  if (!server.workload) return logins;
  const asker = client.container && flow.reply && askerOf(client.container, flow.reply.token);
  const by = asker && isCheck(asker) ? 'check' : isUsers(flow, hosts) ? 'user' : 'program';
  // The user's attempts are one entry, because each `docker run` is another client.
  const before = logins?.find(
    (one) =>
      one.by === by &&
      (by === 'user' || (one.client?.id === client.workload?.id && one.server.id === server.workload?.id)),
  );
  const others = logins?.filter((one) => one !== before) ?? [];
  if (!refusal) return before ? (others.length > 0 ? others : undefined) : logins;
  const mismatch = compareLogin(refusal, client, server);
  const since = before && by !== 'user' && deepEqual(before.mismatch, mismatch) ? before.since : at;
  const { machine } = origin;
  const entry = { mismatch, client: client.workload, server: server.workload, machine, by, since, at, event } as const;
  return [...others, entry].slice(-MAX_ENTRIES);
}

function sideOf(machine: string, id: string, hosts: Hosts): LoginSide & { workload: Workload | null } {
  const container = hosts.container(machine, id);
  const sandbox = container && hosts.node(machine).sandboxOf(id);
  const workload = sandbox ? hopEndOf(machine, sandbox).workload : null;
  return { owner: workload?.name ?? machine, machine, container, workload };
}
