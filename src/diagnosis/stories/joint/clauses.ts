/** Builds one clause, such as "node2 is drained", for each action in a caption about several overlapping changes. */
import { plural, t } from '@lingui/core/macro';
import type { ActionKind } from '../../../protocol/story.ts';
import { shortList } from '../../words/wording.ts';
import { taskList } from '../shared-words.ts';

/** An `ActionKind` describes the action itself. The other values describe its result. */
export type ClauseKind =
  | ActionKind
  | 'out-of-contact'
  | 'recovered'
  | 'carries-on'
  | 'rejoined'
  | 'replaced'
  | 'deployed'
  | 'scaled'
  | 'updated'
  | 'rolled-back'
  | 'finished'
  | 'joined'
  | 'promoted'
  | 'demoted'
  | 'update-waits'
  | 'waits'
  | 'held-up'
  | 'changed';

const byNumber = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

export function clauseText(kind: ClauseKind, subjects: readonly string[]): string {
  const count = subjects.length;
  const names =
    kind === 'kill' || kind === 'replaced' ? taskList({ tasks: subjects.toSorted(byNumber) }) : shortList(subjects);
  const clauses: Record<ClauseKind, () => string> = {
    power: () => plural(count, { one: `${names} is powered off`, other: `${names} are powered off` }),
    daemon: () => t`Docker has stopped on ${names}`,
    paused: () => t`Docker is frozen on ${names}`,
    cable: () => plural(count, { one: `${names} is disconnected`, other: `${names} are disconnected` }),
    partition: () => t`a partition has cut off ${names}`,
    left: () => plural(count, { one: `${names} has left the swarm`, other: `${names} have left the swarm` }),
    'state-lost': () =>
      plural(count, { one: `${names} has lost its swarm data`, other: `${names} have lost their swarm data` }),
    locked: () => plural(count, { one: `${names} is locked`, other: `${names} are locked` }),
    error: () => t`swarm mode has failed on ${names}`,
    'machine-removed': () =>
      plural(count, { one: `the host ${names} was removed`, other: `the hosts ${names} were removed` }),
    down: () => plural(count, { one: `${names} is marked Down`, other: `${names} are marked Down` }),
    'out-of-contact': () => plural(count, { one: `${names} is out of contact`, other: `${names} are out of contact` }),
    recovered: () => t`all services run normally without ${names}`,
    'carries-on': () => t`the swarm carries on without ${names}`,
    'no-quorum': () => t`the quorum is lost`,
    'step-down': () => t`${names} stepped down as leader`,
    'new-cluster': () => t`${names} forced a new cluster`,
    return: () => plural(count, { one: `${names} is back`, other: `${names} are back` }),
    heal: () => t`links to ${names} are restored`,
    rejoined: () => plural(count, { one: `${names} has rejoined`, other: `${names} have rejoined` }),
    drain: () => plural(count, { one: `${names} is drained`, other: `${names} are drained` }),
    kill: () => plural(count, { one: `${names} was killed`, other: `${names} were killed` }),
    replaced: () => plural(count, { one: `${names} was replaced`, other: `${names} were replaced` }),
    deploy: () => plural(count, { one: `${names} is being deployed`, other: `${names} are being deployed` }),
    deployed: () => plural(count, { one: `${names} was deployed`, other: `${names} were deployed` }),
    scale: () => plural(count, { one: `${names} is being scaled`, other: `${names} are being scaled` }),
    scaled: () => plural(count, { one: `${names} was scaled`, other: `${names} were scaled` }),
    update: () => plural(count, { one: `${names} is being updated`, other: `${names} are being updated` }),
    updated: () => plural(count, { one: `${names} was updated`, other: `${names} were updated` }),
    rollback: () => plural(count, { one: `${names} is rolling back`, other: `${names} are rolling back` }),
    'rolled-back': () => plural(count, { one: `${names} was rolled back`, other: `${names} were rolled back` }),
    job: () => plural(count, { one: `the job ${names} is under way`, other: `the jobs ${names} are under way` }),
    finished: () => plural(count, { one: `the job ${names} has finished`, other: `the jobs ${names} have finished` }),
    init: () => t`${names} founded a swarm`,
    join: () => plural(count, { one: `${names} is joining`, other: `${names} are joining` }),
    joined: () => plural(count, { one: `${names} has joined`, other: `${names} have joined` }),
    promote: () => plural(count, { one: `${names} is being promoted`, other: `${names} are being promoted` }),
    promoted: () => plural(count, { one: `${names} was promoted`, other: `${names} were promoted` }),
    demote: () => plural(count, { one: `${names} is being demoted`, other: `${names} are being demoted` }),
    demoted: () => plural(count, { one: `${names} was demoted`, other: `${names} were demoted` }),
    'update-waits': () => plural(count, { one: `the update of ${names} waits`, other: `the updates of ${names} wait` }),
    waits: () => plural(count, { one: `the change to ${names} waits`, other: `the changes to ${names} wait` }),
    'held-up': () =>
      plural(count, { one: `the change to ${names} is stuck`, other: `the changes to ${names} are stuck` }),
    changed: () => plural(count, { one: `${names} was changed`, other: `${names} were changed` }),
  };
  return clauses[kind]();
}
