/**
 * A move is one action of a lesson's buttons, setup or solution: a command, a fault, a wait, a request or a new request
 * rate.
 */

import { plural, t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { faultLabel } from './fault-text.ts';

/** Placeholders for the swarm's join tokens, which are filled in when the command runs. */
export const joinTokens = { '{{worker-token}}': 'Worker', '{{manager-token}}': 'Manager' } as const;
export const tokenMark = (role: string): string => `{{${role.toLowerCase()}-token}}`;

export const MAX_WAIT_SECONDS = 3600;
const MAX_PORT = 65_535;
export const MAX_CLIENT_RATE = 100;

type Action =
  | { kind: 'command'; host: string; command: string }
  | { kind: 'fault'; fault: Fault; words: string }
  | { kind: 'wait'; seconds: number }
  /** A client outside the cluster sends one HTTP request, as the views' buttons do. */
  | { kind: 'request'; host: string; port: number }
  /** Sets the requests per second of the background clients. With `visitors`, they use the application as people do. */
  | { kind: 'clients'; perSecond: number; visitors?: true };

/** `at` is its time on the clock of a lecture's class. */
export type Move = Action & { at?: Micros };

export type ClientsMove = Extract<Move, { kind: 'clients' }>;

/** Matches a host's name, or a placeholder for one. */
const HOST = /[\w-]+|\{\{(?:leader|follower|host:[\w.-]+)\}\}/.source;
const REQUEST = new RegExp(`^request (${HOST}):([1-9]\\d*)$`);
const COMMAND = new RegExp(`^(${HOST}): (.+)$`, 's');

/** Six digits are more than a week. */
const TIME = /^@(\d{1,6}(?:\.\d{1,6})?) +/;

/**
 * Parses `node1: docker node ls`, `!power-off node1`, `wait 30`, `request node1:80`, `clients 2` or `visitors 2`, or
 * else throws. Each can begin with a time, such as `@12.5`.
 */
export function parseMove(text: string): Move {
  const [prefix = '', seconds] = TIME.exec(text) ?? [];
  return { ...parseAction(text.slice(prefix.length)), ...(seconds && { at: Math.round(Number(seconds) * 1e6) }) };
}

/** Puts a time, if there is one, before the text of a move. */
export const withTime = (text: string, at?: Micros | null): string =>
  typeof at === 'number' ? `@${at / 1e6} ${text}` : text;

function parseAction(text: string): Action {
  const seconds = /^wait (\d+(?:\.\d{1,6})?)$/.exec(text)?.[1];
  if (seconds) return { kind: 'wait', seconds: Number(seconds) };
  const [, who, rate] = /^(clients|visitors) (\d+)$/.exec(text) ?? [];
  if (rate) return { kind: 'clients', perSecond: Number(rate), ...(who === 'visitors' && { visitors: true }) };
  const [, host, port] = REQUEST.exec(text) ?? [];
  if (host) return { kind: 'request', host, port: Number(port) };
  if (text.startsWith('!')) {
    const fault = readFault(text.slice(1));
    return { kind: 'fault', fault, words: faultLabel(fault) };
  }
  const command = COMMAND.exec(text);
  if (!command) throw new Error(`not an action: ${text}`);
  return { kind: 'command', host: command[1]!, command: command[2]! };
}

export const isVisitorsMove = (move: Move): move is ClientsMove & { visitors: true } =>
  move.kind === 'clients' && move.visitors === true;

export function moveLabel(move: Move): string {
  if (isVisitorsMove(move)) return t`Set the visitors' requests per second to ${move.perSecond}`;
  if (move.kind === 'clients') return t`Set the clients' requests per second to ${move.perSecond}`;
  if (move.kind === 'request') {
    const { host: node, port } = move;
    return t`Send a request to ${node}:${port}`;
  }
  if (move.kind !== 'wait') return move.kind === 'fault' ? faultLabel(move.fault) : move.command;
  const { seconds } = move;
  return plural(seconds, { one: 'Wait # second', other: 'Wait # seconds' });
}

/** Returns true if the text is an action within the limits for lesson files. */
export function isMove(text: string): boolean {
  try {
    const move = parseMove(text);
    if (move.kind === 'clients') return move.perSecond <= MAX_CLIENT_RATE;
    if (move.kind === 'request') return move.port <= MAX_PORT;
    return move.kind !== 'wait' || move.seconds <= MAX_WAIT_SECONDS;
  } catch {
    // Callers report the invalid text themselves, with its line.
    return false;
  }
}

/**
 * Replaces `{{leader}}` and `{{follower}}` with the hosts that have those roles in the snapshot, because a lesson
 * cannot know who wins an election. Without a leader, the manager with the lowest number that is on stands in for it.
 * `{{host:SERVICE}}` becomes a host that runs a task of the service.
 */
export function resolveHostPlaceholders(move: Move, { quorum, machines, tasks }: Snapshot): Move {
  const managers = machines.filter(({ role, power }) => role === 'manager' && power).map(({ name }) => name);
  const leader = quorum?.leader ?? managers[0];
  const hostOf = (role: string): string | null | undefined => {
    if (role === 'leader') return leader;
    if (role === 'follower') return managers.find((name) => name !== leader);
    const runs = ({ serviceName, state, desiredState }: TaskView): boolean =>
      `host:${serviceName}` === role && state === 'running' && desiredState === 'running';
    return tasks.find(runs)?.machine;
  };
  const placeholders = /\{\{(leader|follower|host:[\w.-]+)\}\}/g;
  return JSON.parse(JSON.stringify(move).replace(placeholders, (placeholder, role) => hostOf(role) ?? placeholder));
}
