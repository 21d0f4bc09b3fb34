/**
 * The engine's reasons, for people. In English they stand as the engine gives them; another language finds them here. Docker's own messages, and
 * reasons that nobody has put here, stay as they are.
 */
import { t } from '@lingui/core/macro';

const whole: Readonly<Record<string, string>> = {
  'addresses of overlays mean nothing outside of them': t`addresses of overlays mean nothing outside of them`,
  new: t`new`,
  changed: t`changed`,
  disabled: t`disabled`,
  gone: t`gone`,
  suspect: t`suspect`,
  failed: t`failed`,
  left: t`left`,
  'no answer': t`no answer`,
  'name not found': t`name not found`,
  'port not published': t`port not published`,
  'no backend': t`no backend`,
  'connection refused': t`connection refused`,
  'timed out': t`timed out`,
  'not on this network': t`not on this network`,
  'no such address': t`no such address`,
  'network not here': t`network not here`,
  'not decrypted': t`not decrypted`,
  'node unreachable': t`node unreachable`,
  'port closed': t`port closed`,
  'does not answer': t`does not answer`,
  'connection reset': t`connection reset`,
  'host unreachable': t`host unreachable`,
  'network unreachable': t`network unreachable`,
  'lost on the way': t`lost on the way`,
  'a replica is missing': t`a replica is missing`,
  'the service was scaled down': t`the service was scaled down`,
  'its slot is used no more': t`its slot is used no more`,
  'its service is gone': t`its service is gone`,
  'its service was removed': t`its service was removed`,
  'its node was removed': t`its node was removed`,
  'its node is down': t`its node is down`,
  'its node is drained': t`its node is drained`,
  'its node is lost or drained': t`its node is lost or drained`,
  'its node no longer fits': t`its node no longer fits`,
  'its node does not satisfy the constraints': t`its node does not satisfy the constraints`,
  'it has stopped on a paused node': t`it has stopped on a paused node`,
  'the node has no task of the service': t`the node has no task of the service`,
  'the node has no task of the service as it is now': t`the node has no task of the service as it is now`,
  'the node has a newer task of the service': t`the node has a newer task of the service`,
  'the job is not complete': t`the job is not complete`,
  'the job has a newer iteration': t`the job has a newer iteration`,
  'the node has not run the job': t`the node has not run the job`,
  'it has failed': t`it has failed`,
  'it was to be removed': t`it was to be removed`,
  'it failed during its restart delay': t`it failed during its restart delay`,
  'its delay is over and the task before it has stopped': t`its delay is over and the task before it has stopped`,
  'update to a new spec': t`update to a new spec`,
  'rollback to the previous spec': t`rollback to the previous spec`,
  'needs other resources than it has': t`needs other resources than it has`,
  'a constraint is not satisfied': t`a constraint is not satisfied`,
  'lacks a plugin': t`lacks a plugin`,
};

/** What the engine says, as a pattern, and the words for it, filled with the pattern's groups. */
export type Wordings = readonly (readonly [RegExp, (...parts: string[]) => string])[];

const filled: Wordings = [
  [/^(\S+) has no power$/, (host) => t`${host} has no power`],
  [/^cable of (\S+) is out$/, (host) => t`cable of ${host} is out`],
  [/^link from (\S+) to (\S+) is cut$/, (from, to) => t`link from ${from} to ${to} is cut`],
  [/^link from (\S+) to (\S+) is clogged$/, (from, to) => t`link from ${from} to ${to} is clogged`],
  [/^port (\S+) is closed on (\S+)$/, (port, host) => t`port ${port} is closed on ${host}`],
  [/^already voted for (\S+) in term (\d+)$/, (host, term) => t`already voted for ${host} in term ${term}`],
  [/^already following (\S+) in term (\d+)$/, (host, term) => t`already following ${host} in term ${term}`],
  [/^log behind: (.+)$/, (ends) => t`log behind: ${ends}`],
  [/^the daemon of (\S+) does not run$/, (host) => t`the daemon of ${host} does not run`],
  [/^node (\S+) is down$/, (host) => t`node ${host} is down`],
  [/^node (\S+) is drained$/, (host) => t`node ${host} is drained`],
  [/^node (\S+) was removed$/, (host) => t`node ${host} was removed`],
  [/^replaces task [0-9a-z]{25}: (.+)$/, (why) => t`it replaces the one before: ${reasonText(why)}`],
  [/^it has stopped \((.+)\)$/, (message) => t`it has stopped (${message})`],
  [
    /^the history of a slot is limited to (\d+) tasks$/,
    (limit) => t`the history of a slot is limited to ${limit} tasks`,
  ],
  [/^the node is (\w+)$/, (state) => t`the node is ${state}`],
  [/^availability is (\w+)$/, (state) => t`availability is ${state}`],
  [/^needs (.+), free (.+)$/, (needed, free) => t`needs ${needed}, free ${free}`],
  [/^needs (.+), is (.+)$/, (wanted, actual) => t`needs ${wanted}, is ${actual}`],
  [/^(.+), it is not set$/, (constraint) => t`${constraint}, it is not set`],
  [/^(.+), it is (.+)$/, (constraint, value) => t`${constraint}, it is ${value}`],
  [/^port (.+) is in use$/, (port) => t`port ${port} is in use`],
  [/^has (\d+) of at most (\d+)$/, (count, most) => t`has ${count} of at most ${most}`],
];

/** `node1 has no power`, in the language of the page. */
export function reasonText(reason: string): string {
  return whole[reason] ?? reworded(reason, filled) ?? reason;
}

/** What the engine said, in the words of the first pattern that it matches; null: it matches none. */
export function reworded(text: string, wordings: Wordings): string | null {
  for (const [pattern, words] of wordings) {
    const match = pattern.exec(text);
    if (match) return words(...match.slice(1).map((part) => part ?? ''));
  }
  return null;
}
