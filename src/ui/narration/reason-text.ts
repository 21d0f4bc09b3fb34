/**
 * The engine's reasons, for people. In English they stand as the engine gives them; another language finds them here. Docker's own messages, and
 * reasons that nobody has put here, stay as they are.
 */

const whole: Readonly<Record<string, string>> = {
  'addresses of overlays mean nothing outside of them': 'addresses of overlays mean nothing outside of them',
  new: 'new',
  changed: 'changed',
  disabled: 'disabled',
  gone: 'gone',
  suspect: 'suspect',
  failed: 'failed',
  left: 'left',
  'no answer': 'no answer',
  'name not found': 'name not found',
  'port not published': 'port not published',
  'no backend': 'no backend',
  'connection refused': 'connection refused',
  'timed out': 'timed out',
  'not on this network': 'not on this network',
  'no such address': 'no such address',
  'network not here': 'network not here',
  'not decrypted': 'not decrypted',
  'node unreachable': 'node unreachable',
  'port closed': 'port closed',
  'does not answer': 'does not answer',
  'connection reset': 'connection reset',
  'host unreachable': 'host unreachable',
  'network unreachable': 'network unreachable',
  'lost on the way': 'lost on the way',
  'a replica is missing': 'a replica is missing',
  'the service was scaled down': 'the service was scaled down',
  'its slot is used no more': 'its slot is used no more',
  'its service is gone': 'its service is gone',
  'its service was removed': 'its service was removed',
  'its node was removed': 'its node was removed',
  'its node is down': 'its node is down',
  'its node is drained': 'its node is drained',
  'its node is lost or drained': 'its node is lost or drained',
  'its node no longer fits': 'its node no longer fits',
  'its node does not satisfy the constraints': 'its node does not satisfy the constraints',
  'it has stopped on a paused node': 'it has stopped on a paused node',
  'the node has no task of the service': 'the node has no task of the service',
  'the node has no task of the service as it is now': 'the node has no task of the service as it is now',
  'the node has a newer task of the service': 'the node has a newer task of the service',
  'the job is not complete': 'the job is not complete',
  'the job has a newer iteration': 'the job has a newer iteration',
  'the node has not run the job': 'the node has not run the job',
  'it has failed': 'it has failed',
  'it was to be removed': 'it was to be removed',
  'it failed during its restart delay': 'it failed during its restart delay',
  'its delay is over and the task before it has stopped': 'its delay is over and the task before it has stopped',
  'update to a new spec': 'update to a new spec',
  'rollback to the previous spec': 'rollback to the previous spec',
  'needs other resources than it has': 'needs other resources than it has',
  'a constraint is not satisfied': 'a constraint is not satisfied',
  'lacks a plugin': 'lacks a plugin',
};

/** What the engine says, as a pattern, and the words for it, filled with the pattern's groups. */
export type Wordings = readonly (readonly [RegExp, (...parts: string[]) => string])[];

const filled: Wordings = [
  [/^(\S+) has no power$/, (host) => `${host} has no power`],
  [/^cable of (\S+) is out$/, (host) => `cable of ${host} is out`],
  [/^link from (\S+) to (\S+) is cut$/, (from, to) => `link from ${from} to ${to} is cut`],
  [/^link from (\S+) to (\S+) is clogged$/, (from, to) => `link from ${from} to ${to} is clogged`],
  [/^port (\S+) is closed on (\S+)$/, (port, host) => `port ${port} is closed on ${host}`],
  [/^already voted for (\S+) in term (\d+)$/, (host, term) => `already voted for ${host} in term ${term}`],
  [/^already following (\S+) in term (\d+)$/, (host, term) => `already following ${host} in term ${term}`],
  [/^log behind: (.+)$/, (ends) => `log behind: ${ends}`],
  [/^the daemon of (\S+) does not run$/, (host) => `the daemon of ${host} does not run`],
  [/^node (\S+) is down$/, (host) => `node ${host} is down`],
  [/^node (\S+) is drained$/, (host) => `node ${host} is drained`],
  [/^node (\S+) was removed$/, (host) => `node ${host} was removed`],
  [/^replaces task [0-9a-z]{25}: (.+)$/, (why) => `it replaces the one before: ${reasonText(why)}`],
  [/^it has stopped \((.+)\)$/, (message) => `it has stopped (${message})`],
  [
    /^the history of a slot is limited to (\d+) tasks$/,
    (limit) => `the history of a slot is limited to ${limit} tasks`,
  ],
  [/^the node is (\w+)$/, (state) => `the node is ${state}`],
  [/^availability is (\w+)$/, (state) => `availability is ${state}`],
  [/^needs (.+), free (.+)$/, (needed, free) => `needs ${needed}, free ${free}`],
  [/^needs (.+), is (.+)$/, (wanted, actual) => `needs ${wanted}, is ${actual}`],
  [/^(.+), it is not set$/, (constraint) => `${constraint}, it is not set`],
  [/^(.+), it is (.+)$/, (constraint, value) => `${constraint}, it is ${value}`],
  [/^port (.+) is in use$/, (port) => `port ${port} is in use`],
  [/^has (\d+) of at most (\d+)$/, (count, most) => `has ${count} of at most ${most}`],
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
