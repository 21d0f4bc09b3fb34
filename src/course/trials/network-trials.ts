/** The `connects`, `isolated` and `request` checks, which open connections on a copy of the cluster. */
import { t } from '@lingui/core/macro';
import { textCall } from '../../lib/clients/client.ts';
import type { CallFailure, CallOrigin, CallRequest, CallResult } from '../../protocol/network-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import type { LiveTask } from '../../sandbox/observer/standing.ts';
import { reachedBy } from '../../stacks/failure-test/routes.ts';
import { matchesCount, type TrialCheck } from '../format/check.ts';
import { connect, requireTasks } from './calls.ts';

type CheckWith<Field extends string> = Extract<TrialCheck, Record<Field, unknown>>;

/** The most tasks of a service that are tested. */
const MAX_TASKS = 10;

/** A request without data, as `nc -z` sends it. */
const EMPTY_REQUEST: CallRequest = textCall('');

const originIn = ({ machine, container }: LiveTask): CallOrigin => ({ machine, container: container.id });

function failureText(reason: CallFailure): string {
  switch (reason) {
    case 'name not found':
      return t`the name does not resolve`;
    case 'connection refused':
      return t`the connection is refused`;
    case 'connection reset':
      return t`the connection is reset`;
    case 'timed out':
      return t`there is no answer`;
    case 'host unreachable':
    case 'network unreachable':
      return t`the address is unreachable`;
  }
}

/** Connects from a task to a port. Returns the failure, or null if the connection was accepted. */
async function probePort(sandbox: Sandbox, task: LiveTask, host: string, port: number): Promise<CallFailure | null> {
  const result = await connect(sandbox, originIn(task), {
    target: { host, port, protocol: 'tcp' },
    request: EMPTY_REQUEST,
  });
  return result.ok || result.connected ? null : result.reason;
}

export async function tryConnection(
  { connects: from, to, port }: CheckWith<'connects'>,
  sandbox: Sandbox,
): Promise<Verdict> {
  const target = `${to}:${port}`;
  for (const task of requireTasks(from, sandbox.world.snapshot()).slice(0, MAX_TASKS)) {
    const failure = await probePort(sandbox, task, to, port);
    if (failure === null) continue;
    const reason = failureText(failure);
    return { holds: false, saw: t`${from} cannot connect to ${target}: ${reason}.` };
  }
  return { holds: true, saw: t`${from} can connect to ${target}.` };
}

export async function tryIsolation(check: CheckWith<'isolated'>, sandbox: Sandbox): Promise<Verdict> {
  const { isolated: from, from: name } = check;
  const snapshot = sandbox.world.snapshot();
  const sources = requireTasks(from, snapshot).slice(0, MAX_TASKS);
  for (const { host, port, isPublished } of addressesOf(name, check.port, snapshot))
    for (const task of sources) {
      if ((await probePort(sandbox, task, host, port)) !== null) continue;
      const target = `${host}:${port}`;
      const saw = isPublished
        ? t`${from} reaches ${name} through the published port ${port}.`
        : t`${from} can connect to ${target}.`;
      return { holds: false, saw };
    }
  return { holds: true, saw: t`${from} cannot reach ${name}.` };
}

/** Returns every address at which a port of the service might be reached. */
function addressesOf(
  name: string,
  port: number,
  snapshot: Snapshot,
): { host: string; port: number; isPublished: boolean }[] {
  const { services, machines, network } = snapshot;
  const ingress = services.find((service) => service.name === name)?.ports ?? [];
  const taskAddresses = requireTasks(name, snapshot)
    .slice(0, MAX_TASKS)
    .flatMap(({ machine, container }) => {
      const endpoint = network?.endpoints.find((one) => one.container === container.id);
      const host = machines.find((one) => one.name === machine)!.address;
      const published = [...ingress, ...(endpoint?.ports ?? [])].filter(
        (one) => one.target === port && one.published > 0,
      );
      return [
        ...published.map((one) => ({ host, port: one.published, isPublished: true })),
        ...(endpoint?.interfaces ?? []).map(({ address }) => ({
          host: address.replace(/\/.*/, ''),
          port,
          isPublished: false,
        })),
      ];
    });
  return [{ host: name, port, isPublished: false }, ...taskAddresses];
}

export async function tryRequest(check: CheckWith<'request'>, sandbox: Sandbox): Promise<Verdict> {
  const { hostname, host, port, pathname, search, protocol } = new URL(check.request);
  const isTls = protocol === 'https:';
  const call = {
    target: { host: hostname, port: Number(port) || (isTls ? 443 : 80), protocol: 'tcp' },
    request: {
      ...EMPTY_REQUEST,
      protocol: 'http',
      method: 'GET',
      path: pathname + search,
      host: check.host ?? host,
      ...(isTls && { tls: { serverName: check.host ?? hostname, trusted: null, nowMs: 0 } }),
    },
  } as const;
  const origin = check.from === undefined ? 'outside' : originIn(requireTasks(check.from, sandbox.world.snapshot())[0]);
  let verdict: Verdict = { holds: true, saw: '' };
  for (let left = check.times ?? 1; left > 0 && verdict.holds; left--)
    verdict = responseVerdict(check, await connect(sandbox, origin, call), sandbox.world.snapshot());
  return verdict;
}

function responseVerdict(check: CheckWith<'request'>, result: CallResult, snapshot: Snapshot): Verdict {
  const { contains, by, from, host } = check;
  const address = host === undefined ? check.request : `${check.request} (Host: ${host})`;
  const request = from === undefined ? t`A request to ${address}` : t`A request from ${from} to ${address}`;
  if (!result.ok) {
    const reason = failureText(result.reason);
    return { holds: false, saw: t`${request} fails: ${reason}.` };
  }
  const { status, body } = result.response;
  const statusText = t`${request} gets the status ${status}.`;
  if (!matchesCount(check.status ?? { max: 399 }, status)) return { holds: false, saw: statusText };
  if (by !== undefined && !servicesReached(result, snapshot).includes(by))
    return { holds: false, saw: t`${request} is answered without reaching ${by}.` };
  if (contains === undefined) return { holds: true, saw: by === undefined ? statusText : t`${request} reaches ${by}.` };
  return body.includes(contains)
    ? { holds: true, saw: t`${request} gets an answer with “${contains}”.` }
    : { holds: false, saw: t`${request} gets an answer without “${contains}”.` };
}

function servicesReached({ flow, servedBy }: Extract<CallResult, { ok: true }>, snapshot: Snapshot): string[] {
  const ids = reachedBy(flow, snapshot);
  // Only a client's requests have a trace for `reachedBy`, so the service that answered is added.
  const server = snapshot.tasks.find(({ containerId }) => servedBy && containerId?.startsWith(servedBy.container));
  return snapshot.services.filter(({ id }) => ids.has(id) || id === server?.serviceId).map(({ name }) => name);
}
