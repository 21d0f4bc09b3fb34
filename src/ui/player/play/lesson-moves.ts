/**
 * Performs a lesson's actions (`Move`): commands, faults, waits, requests and changes of the client rate. The setup
 * runs silently. Everything else is typed into the terminal, as the learner would do it.
 */

import { t } from '@lingui/core/macro';
import { resolveFault } from '../../../course/format/fault-text.ts';
import { joinTokens, type Move, parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { printRequest, sendAndWait } from '../../actions/follow-request.ts';
import { setClientRate } from '../../actions/quick-actions.ts';
import { setPlaying } from '../../actions/time-control.ts';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { type CommandEnd, waitForCommandEnd } from '../../state/command-ends.ts';
import { setSideBySide, setTerminalHost, showTerminal, useDock } from '../../state/dock.ts';
import { waitForClusterState } from '../../state/first-paint.ts';
import { printNote, typeCommand } from '../../state/terminal-sessions.ts';
import { call, causeFault, send } from '../../state/worker-client.ts';
import { sendStepRequest } from './step-request.ts';
import { slicesOf } from './time-slices.ts';

/** Fetches the snapshot from the worker, because the page's own lags behind the worker's replies. */
export async function latestSnapshot(): Promise<Snapshot> {
  return (await call({ call: 'snapshot' })).snapshot;
}

/** Runs a lesson's setup at fixed virtual times, so that every run of the lesson is the same. */
export async function runSetup(setup: readonly string[], signal: AbortSignal): Promise<void> {
  setPlaying(false);
  const { now } = await latestSnapshot();
  const nextWholeSecond = (Math.floor(now / 1e6) + 1) * 1e6;
  await advance((nextWholeSecond - now) / 1e6);
  for (const text of setup) {
    signal.throwIfAborted();
    const move = text.includes('{{')
      ? resolveHostPlaceholders(parseMove(text), await latestSnapshot())
      : parseMove(text);
    await performSilently(move);
  }
}

/** Carries out one action without the terminal, and returns what it printed. See `run` for `carriesOver`. */
export async function performSilently(move: Move, carriesOver = false): Promise<string> {
  if (move.kind === 'command') {
    const command = await withJoinTokens(move.command);
    const { result } = await call({ call: 'run', host: move.host, command, carriesOver, isTyped: true });
    return `${result.screen}\n`;
  }
  if (move.kind === 'fault') await causeFault(resolveFault(move.fault, await latestSnapshot()));
  else if (move.kind === 'wait') await advance(move.seconds);
  else if (move.kind === 'request') await sendRequest(move);
  else await setClientRate(move.perSecond, move.visitors);
  return '';
}

async function sendRequest({ host, port }: Extract<Move, { kind: 'request' }>): Promise<void> {
  // Waits for the snapshot, because the request asks for a proxy's first site, which the last action may have added.
  await waitForLatestSnapshot();
  await sendAndWait(host, port);
}

async function advance(seconds: number): Promise<void> {
  await call({ call: 'advance', seconds });
}

/** Waits until the page shows what the worker has done so far, or another moment that the learner has chosen. */
export async function waitForLatestSnapshot(): Promise<void> {
  const { now, eventCount } = await latestSnapshot();
  const shown = useCluster.getState().snapshot;
  if (shown && shown.now >= now && shown.eventCount >= eventCount) return;
  await waitForClusterState(() => useCluster.getState().snapshot !== shown);
}

/** Skips time in slices, because goals see only the snapshots that the page receives. */
export async function skipTime(seconds: number): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  for (const slice of slicesOf(seconds)) {
    await waitForLatestSnapshot();
    if (useCluster.getState().sessionNumber !== sessionNumber) return;
    const { result } = await call({ call: 'advance', seconds: slice });
    // A breakpoint has stopped time.
    if (result.virtualSeconds < slice) return;
  }
}

/** How a command has ended, usually its exit status. Any other action is `done` or `refused`. */
export type ActionOutcome = CommandEnd | 'done';

export function failureText(status: ActionOutcome | 'new' | 'running'): string | null {
  if (status === 'refused') return t`Not possible now`;
  if (status === 'power-off') return t`Ended because the host went off`;
  return typeof status === 'number' && status !== 0 ? t`Failed with exit status ${status}` : null;
}

/** Matches the commands for which the host going off means success. */
const POWERS_OFF = /\b(reboot|poweroff|halt|shutdown)\b/;

/** Matches a single `docker service` or `docker stack` command with `-d`, whose output is not worth showing. */
const DETACHED = /^docker (service|stack) [^;|&]* (-d|--detach)( [^;|&]*)?$/;

/** Performs one action, whose host placeholders have been resolved. Resolves when it has ended. */
export async function performMove(move: Move): Promise<ActionOutcome> {
  if (move.kind === 'command') return runInTerminal(move.host, await withJoinTokens(move.command));
  if (move.kind === 'request') {
    printRequest(move.host, move.port);
    await sendStepRequest(() => sendRequest(move));
    return 'done';
  }
  if (move.kind !== 'fault') {
    await (move.kind === 'wait' ? skipTime(move.seconds) : setClientRate(move.perSecond, move.visitors));
    return 'done';
  }
  const host = 'machine' in move.fault ? move.fault.machine : null;
  if (host) printNote(host, move.words);
  const { snapshot } = useCluster.getState();
  if (move.fault.kind === 'raft-hold') setPlaying(false);
  const result = await causeFault(snapshot ? resolveFault(move.fault, snapshot) : move.fault);
  if (move.fault.kind === 'raft-release') setPlaying(true);
  if (result.ok) return 'done';
  if (host) {
    printNote(host, result.error.message);
    showTerminal(host);
  }
  return 'refused';
}

export async function runInTerminal(host: string, command: string): Promise<ActionOutcome> {
  // The step's page stays in sight where there is room for both.
  if (useDock.getState().tab === 'browser') setSideBySide(true);
  // On a phone, a detached command does not open the terminal, which would cover half of the view.
  const isQuiet = isPhoneNow() && DETACHED.test(command);
  if (isQuiet) setTerminalHost(host);
  else showTerminal(host);
  const isOff = useCluster.getState().snapshot?.machines.find(({ name }) => name === host)?.power !== true;
  const ended = waitForCommandEnd(host, command);
  typeCommand(host, command);
  const exitStatus = isOff ? 'refused' : await ended;
  const outcome = exitStatus === 'power-off' && POWERS_OFF.test(command) ? 0 : exitStatus;
  if (isQuiet && outcome !== 0) showTerminal(host);
  return outcome;
}

/** Ends what runs in the terminals of these actions, because their commands would wait behind it. */
export function interruptHosts(moves: readonly Move[]): void {
  const hosts = new Set(moves.flatMap((move) => (move.kind === 'command' ? [move.host] : [])));
  for (const host of hosts) send({ type: 'terminal-interrupt', host });
}

/** The real time before each move that is shown while messages are held, because no virtual time separates them. */
export const HELD_MOVE_DELAY_MS = 1500;

/** Performs actions one after the other. While Raft messages are held, it waits `pauseMs` before each fault. */
export async function performMoves(moves: readonly Move[], signal: AbortSignal, pauseMs = 0): Promise<void> {
  for (const [index, move] of moves.entries()) {
    const isHeld = move.kind === 'fault' && (await latestSnapshot()).raftHold;
    // The goals must see the result of every action, which the next one may take back.
    if (index > 0 || isHeld) await waitForLatestSnapshot();
    if (isHeld) await new Promise((resolve) => setTimeout(resolve, pauseMs));
    signal.throwIfAborted();
    const ended = performMove(move);
    if (move.kind === 'command') await Promise.race([ended, new Promise((end) => setTimeout(end, PROMPT_TIMEOUT_MS))]);
    else await ended;
  }
}

/** Replaces the placeholders for join tokens. Without a leader, they stay in the command. */
export async function withJoinTokens(command: string): Promise<string> {
  const tokens = command.includes('{{') ? await fetchJoinTokens() : null;
  if (!tokens) return command;
  return Object.entries(joinTokens).reduce((text, [mark, role]) => text.replaceAll(mark, tokens[role]), command);
}

/** Asks the leader for the join tokens. Returns null if there is no leader. */
async function fetchJoinTokens(): Promise<Record<'Worker' | 'Manager', string> | null> {
  const leader = (await latestSnapshot()).quorum?.leader;
  if (!leader) return null;
  const request = { method: 'GET', path: '/swarm' } as const;
  const { response } = await call({ call: 'request', host: leader, request });
  const { JoinTokens: tokens } = (response.body ?? {}) as { JoinTokens?: Record<'Worker' | 'Manager', string> };
  return tokens ?? null;
}

/** The solution waits this long, in real time, for a command to finish. */
const PROMPT_TIMEOUT_MS = 30_000;
