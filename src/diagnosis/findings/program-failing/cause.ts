/**
 * Derives why the user's program fails from its sockets at that moment. It knows no package: it asks which connection
 * the program waited on, had lost, kept attempting or left unused.
 */
import type { EventId } from '../../../protocol/events.ts';
import type { ContainerAt, ProgramCause } from '../../../protocol/finding.ts';
import type { FlowGoal } from '../../../protocol/network-view.ts';
import type { FailedCalls, LostConnection, ProgramFailure, SocketEnd } from '../../../protocol/sockets.ts';
import { ownersOf } from '../../facts/address-owners.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { loopbackMismatchOf, nameMismatchOf } from '../name-mismatch.ts';
import { endBehindName, endOfPeer, type TracedEnd } from './task-end.ts';

/** `event` is the action behind the cause, if one is known. */
export type TracedCause = { cause: ProgramCause; event?: EventId | undefined };

/** A program that exits this soon after a connection has failed did not survive that. */
const EXITS_WITHIN = SECOND;
/** A client that retries does so at least this often. */
const RETRIES_WITHIN = 10 * SECOND;
/** An error without one of these words is about something else than a connection. */
const ABOUT_CONNECTIONS =
  /connect|socket|closed|offline|terminat|retries|time[ds]? ?out|pool|EPIPE|ECONN|ENOTFOUND|EAI_|fetch failed/i;

export const containerAt = ({ container, machine }: SocketEnd): ContainerAt => ({ container, machine });
const addressOf = ({ host, port }: FlowGoal): string => `${host}:${port}`;
const isLoopback = ({ host }: FlowGoal): boolean => /^(localhost$|127\.|::1$)/.test(host);

/** `log` is the error that the program has logged for the failure. Returns null if its sockets explain nothing. */
export function causeOf(failure: ProgramFailure, log: string, situation: Situation): TracedCause | null {
  const { symptom, sockets, at } = failure;
  const error = log || (failure.lines?.threw?.error ?? '');
  const thrown: TracedCause | null =
    failure.lines?.threw && !failure.lines.waits ? { cause: { is: 'threw', error } } : null;
  if (error !== '' && !ABOUT_CONNECTIONS.test(error) && (thrown || symptom.is !== 'hangs')) return thrown;
  const from = 'askedAt' in symptom ? symptom.askedAt : at;
  const recent = from - (symptom.is === 'exit' ? EXITS_WITHIN : RETRIES_WITHIN);
  const calls = sockets.failedCalls.findLast((one) => one.at >= recent);
  const lost = sockets.lost.findLast((one) =>
    symptom.is === 'exit' ? one.at >= recent && one.how !== 'abandoned' : isUnreplaced(one, failure),
  );
  const failing = calls ? failingCalls(calls, failure, situation) : null;
  const loss = lost ? lostConnection(lost, error, situation) : null;
  switch (symptom.is) {
    case 'exit':
      return loss ?? failing;
    case 'not-listening':
      return failing ?? awaited(failure, 0, situation);
    case 'error':
      return failing ?? loss ?? broken(failure, situation) ?? unused(failure, from, true) ?? thrown;
    case 'hangs':
      // Nothing will continue a request whose code has ended, whatever the connections do.
      if (hasEnded(failure)) return thrown ?? awaited(failure, from, situation) ?? { cause: { is: 'no-call' } };
      return (
        awaited(failure, from, situation) ??
        failing ??
        unused(failure, from, true) ??
        loss ??
        unused(failure, from, false) ?? { cause: { is: 'no-call' } }
      );
  }
}

const hasEnded = ({ lines }: ProgramFailure): boolean => lines !== null && !lines.waits;

const isUnreplaced = ({ target, at }: LostConnection, { sockets }: ProgramFailure): boolean =>
  !sockets.failedCalls.some((one) => addressOf(one.target) === addressOf(target) && one.at > at) &&
  !sockets.connections.some((one) => one.way === 'out' && addressOf(one.target) === addressOf(target) && !one.gone);

function traced(cause: ProgramCause, end: TracedEnd | undefined): TracedCause {
  return { cause: { ...cause, ...(end && { end: { is: end.is, name: end.name } }) }, event: end?.event };
}

function lostConnection(lost: LostConnection, log: string, situation: Situation): TracedCause | null {
  const { peer, gone, how, drop } = lost;
  const end = endOfPeer(peer, gone, situation);
  // A running server also closes connections that are no longer needed.
  if (!end && how === 'closed' && log === '') return null;
  return traced({ is: 'lost', peer: containerAt(peer), how, ...(drop && !end && { drop }) }, end);
}

function failingCalls(calls: FailedCalls, { server, sockets }: ProgramFailure, situation: Situation): TracedCause {
  const { target, reason, since } = calls;
  const { snapshot } = situation;
  const cause = { is: 'calls-fail', address: addressOf(target), reason } as const;
  const caller = situation.serviceWithId(server.workload.id) ?? {};
  if (isLoopback(target)) return { cause: { ...cause, loopback: loopbackMismatchOf(target.port, caller, snapshot) } };
  const lost = sockets.lost.find((one) => addressOf(one.target) === cause.address);
  const end = (lost && endOfPeer(lost.peer, lost.gone, situation)) ?? endBehindName(target.host, since, situation);
  const mismatch = !end && reason === 'name not found' ? nameMismatchOf(target.host, caller, snapshot) : null;
  return traced({ ...cause, ...(mismatch?.meant && { mismatch }) }, end);
}

/** Finds a call on a connection whose other end is gone. */
function broken({ sockets }: ProgramFailure, situation: Situation): TracedCause | null {
  const call = sockets.connections.find(
    ({ way, state, peer, gone }) => way === 'out' && state !== 'idle' && peer && gone,
  );
  if (!call?.peer) return null;
  const { peer, gone, target } = call;
  const owners = ownersOf(situation.snapshot, target.host, null);
  const isToTask = (owners?.now ?? owners?.before)?.is === 'task';
  const cause = { is: 'broken', peer: containerAt(peer), ...(isToTask && { taskAddress: target.host }) } as const;
  return traced(cause, endOfPeer(peer, gone, situation));
}

/** Finds a call that is under way for a request, or has been since `from`. A subscriber's lasting wait is neither. */
function awaited(failure: ProgramFailure, from: number, situation: Situation): TracedCause | null {
  const { sockets } = failure;
  const waiting = sockets.connections.filter(
    ({ way, state, usedAt, forRequests, resendAt }) =>
      way === 'out' && state !== 'idle' && (usedAt >= from || forRequests > 0 || resendAt),
  );
  const call = waiting.find(({ resendAt }) => resendAt) ?? waiting[0];
  const dead = broken(failure, situation);
  if (dead || !call) return dead;
  const { peer, state, resendAt, target } = call;
  const awaits = state === 'connecting' ? 'connection' : resendAt ? 'resend' : 'answer';
  // A call that began just now is no reason for a long wait, but one of a program's many attempts.
  if (awaits === 'connection' && sockets.failedCalls.length > 0) return null;
  return { cause: { is: 'awaits', peer: peer && containerAt(peer), address: addressOf(target), for: awaits } };
}

/** Finds idle connections that earlier requests have used, if none to that address has been used since `from`. */
function unused({ sockets }: ProgramFailure, from: number, isLeak: boolean): TracedCause | null {
  const own = sockets.connections.filter(({ way, isLasting }) => way === 'out' && isLasting);
  for (const groups of Map.groupBy(own, ({ target }) => addressOf(target)).values()) {
    const count = groups.reduce((sum, one) => sum + one.forRequests, 0);
    const isUnused = count > 0 && groups.every(({ state, usedAt }) => state === 'idle' && usedAt < from);
    if (isUnused && (!isLeak || (count > 1 && groups.some(({ isGrowing }) => isGrowing))))
      return { cause: { is: 'unused', host: groups[0]!.target.host, count, isLeak } };
  }
  return null;
}
