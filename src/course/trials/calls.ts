/**
 * Makes network and Engine API calls for trials, which run on a copy of the cluster, and advances its time for them.
 */
import { t } from '@lingui/core/macro';
import { type ApiRequest, type ApiResponse, ConnectionError } from '../../protocol/api.ts';
import type { CallOrigin, CallResult, ConnectCall } from '../../protocol/network-call.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Sandbox } from '../../sandbox/copy/sandbox.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { type LiveTask, standingsOf } from '../../sandbox/observer/standing.ts';
import { missingServiceText } from '../goals/state-checks.ts';

const TIMEOUT_MS = 3000;
const API_TIMEOUT = 30 * SECOND;

/** A trial cannot be carried out. Its verdict is then unknown, and the message says why. */
export class TrialError extends Error {}

/** A trial has found that its check does not hold, and ends early. */
export class TrialFailure extends Error {}

export async function connect(
  { runner: { driver } }: Sandbox,
  origin: CallOrigin,
  { target, request, timeoutMs = TIMEOUT_MS }: Pick<ConnectCall, 'target' | 'request'> & { timeoutMs?: number },
): Promise<CallResult> {
  const { result } = driver.network(origin).connect({ kind: 'connect', timeoutMs, target, request });
  if (await driver.settle(result, driver.world.now + timeoutMs * 1000 + SECOND)) return result;
  // A call gets no reply at all if its container exits meanwhile.
  return { ok: false, reason: 'timed out', remote: null, connected: false, flow: 0, tookMs: timeoutMs };
}

/** Throws `TrialError` if the daemon does not answer. */
export async function callDaemon(
  { runner: { driver } }: Sandbox,
  host: string,
  request: ApiRequest,
): Promise<ApiResponse> {
  const response = driver.client(host).request(request);
  const noAnswerError = new TrialError(host ? t`The daemon on ${host} does not answer.` : t`No manager is running.`);
  if (!(await driver.settle(response, driver.world.now + API_TIMEOUT))) throw noAnswerError;
  return response.catch((error: unknown) => {
    throw error instanceof ConnectionError ? noAnswerError : error;
  });
}

export function liveTasks(name: string, snapshot: Snapshot): LiveTask[] {
  return [...standingsOf(snapshot).values()].find(({ service }) => service.name === name)?.live ?? [];
}

/** Throws `TrialError` if the service has no task that really runs. */
export function requireTasks(name: string, snapshot: Snapshot): [LiveTask, ...LiveTask[]] {
  const [first, ...others] = liveTasks(name, snapshot);
  if (first) return [first, ...others];
  const exists = snapshot.services.some((service) => service.name === name);
  throw new TrialError(exists ? t`No task of ${name} is running.` : missingServiceText(name, snapshot));
}
