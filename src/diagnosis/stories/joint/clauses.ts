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
  switch (kind) {
    case 'power':
      return plural(count, { one: `${names} is powered off`, other: `${names} are powered off` });
    case 'daemon':
      return t`Docker has stopped on ${names}`;
    case 'paused':
      return t`Docker is frozen on ${names}`;
    case 'cable':
      return plural(count, { one: `${names} is disconnected`, other: `${names} are disconnected` });
    case 'partition':
      return t`a partition has cut off ${names}`;
    case 'left':
      return plural(count, { one: `${names} has left the swarm`, other: `${names} have left the swarm` });
    case 'state-lost':
      return plural(count, { one: `${names} has lost its swarm data`, other: `${names} have lost their swarm data` });
    case 'locked':
      return plural(count, { one: `${names} is locked`, other: `${names} are locked` });
    case 'error':
      return t`swarm mode has failed on ${names}`;
    case 'machine-removed':
      return plural(count, { one: `the host ${names} was removed`, other: `the hosts ${names} were removed` });
    case 'down':
      return plural(count, { one: `${names} is marked Down`, other: `${names} are marked Down` });
    case 'out-of-contact':
      return plural(count, { one: `${names} is out of contact`, other: `${names} are out of contact` });
    case 'recovered':
      return t`the swarm has recovered from losing ${names}`;
    case 'carries-on':
      return t`the swarm carries on without ${names}`;
    case 'no-quorum':
      return t`the quorum is lost`;
    case 'step-down':
      return t`${names} stepped down as leader`;
    case 'new-cluster':
      return t`${names} forced a new cluster`;
    case 'return':
      return plural(count, { one: `${names} is back`, other: `${names} are back` });
    case 'heal':
      return t`links to ${names} are restored`;
    case 'rejoined':
      return plural(count, { one: `${names} has rejoined`, other: `${names} have rejoined` });
    case 'drain':
      return plural(count, { one: `${names} is drained`, other: `${names} are drained` });
    case 'kill':
      return plural(count, { one: `${names} was killed`, other: `${names} were killed` });
    case 'replaced':
      return plural(count, { one: `${names} was replaced`, other: `${names} were replaced` });
    case 'deploy':
      return plural(count, { one: `${names} is being deployed`, other: `${names} are being deployed` });
    case 'deployed':
      return plural(count, { one: `${names} was deployed`, other: `${names} were deployed` });
    case 'scale':
      return plural(count, { one: `${names} is being scaled`, other: `${names} are being scaled` });
    case 'scaled':
      return plural(count, { one: `${names} was scaled`, other: `${names} were scaled` });
    case 'update':
      return plural(count, { one: `${names} is being updated`, other: `${names} are being updated` });
    case 'updated':
      return plural(count, { one: `${names} was updated`, other: `${names} were updated` });
    case 'rollback':
      return plural(count, { one: `${names} is rolling back`, other: `${names} are rolling back` });
    case 'rolled-back':
      return plural(count, { one: `${names} was rolled back`, other: `${names} were rolled back` });
    case 'job':
      return plural(count, { one: `the job ${names} is under way`, other: `the jobs ${names} are under way` });
    case 'finished':
      return plural(count, { one: `the job ${names} has finished`, other: `the jobs ${names} have finished` });
    case 'init':
      return t`${names} founded a swarm`;
    case 'join':
      return plural(count, { one: `${names} is joining`, other: `${names} are joining` });
    case 'joined':
      return plural(count, { one: `${names} has joined`, other: `${names} have joined` });
    case 'promote':
      return plural(count, { one: `${names} is being promoted`, other: `${names} are being promoted` });
    case 'promoted':
      return plural(count, { one: `${names} was promoted`, other: `${names} were promoted` });
    case 'demote':
      return plural(count, { one: `${names} is being demoted`, other: `${names} are being demoted` });
    case 'demoted':
      return plural(count, { one: `${names} was demoted`, other: `${names} were demoted` });
    case 'update-waits':
      return plural(count, { one: `the update of ${names} waits`, other: `the updates of ${names} wait` });
    case 'waits':
      return plural(count, { one: `the change to ${names} waits`, other: `the changes to ${names} wait` });
    case 'held-up':
      return plural(count, { one: `the change to ${names} is stuck`, other: `the changes to ${names} are stuck` });
    case 'changed':
      return plural(count, { one: `${names} was changed`, other: `${names} were changed` });
  }
}
