/** The user-facing text for a change that Raft has not committed at once. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { objectsText } from '../../words/store-objects.ts';

export const words: FindingTextBuilder<'change-uncommitted'> = ({ figures }) => {
  const { state, host, leader = '' } = figures;
  const change = changeText(figures);
  const command = listingOf(figures);
  const details = t`A change takes effect only when a majority of the managers has stored it in the Raft log.`;
  if (state === 'failed')
    return {
      symptom: t`${change} has failed.`,
      cause: t`It was never committed, and the new leader, ${leader}, does not have it in its Raft log.`,
      details,
      command,
      remedy: t`Repeat the command on a manager that reaches the leader.`,
    };
  if (state === 'committed')
    return {
      symptom: t`${change} is committed after all.`,
      cause: t`The new leader, ${leader}, had it in its Raft log.`,
      details: t`So a change can take effect although its command has failed.`,
      command,
    };
  return {
    symptom: t`${change} is requested, but not committed.`,
    cause: {
      'no-majority': t`${host} has written it to its Raft log, but has no majority of the managers.`,
      replicating: t`${host} waits until a majority of the managers has stored it.`,
      undecided: t`${host} no longer leads, and the next leader commits it only if its own log has it.`,
    }[state],
    details,
    command,
  };
};

/** Names the change, as the subject of a sentence. */
function changeText({ change, isRollback }: FindingFigures['change-uncommitted']): string {
  const { name } = change;
  if (change.is !== 'updated') {
    const object = objectsText(change.object, [name]);
    return change.is === 'created' ? t`Creating ${object}` : t`Removing ${object}`;
  }
  if (change.object === 'swarm') return t`Updating the swarm`;
  if (change.object === 'node') {
    const { role, availability } = change.changes;
    if (role) return role.to === 'manager' ? t`Promoting ${name}` : t`Demoting ${name}`;
    return availability?.to === 'drain' ? t`Draining ${name}` : t`Updating ${name}`;
  }
  if (isRollback) return t`Rolling back ${name}`;
  const { replicas, ...others } = change.changes;
  if (!replicas || Object.keys(others).length > 0) return t`Updating ${name}`;
  const { to } = replicas;
  return plural(to, { one: `Scaling ${name} to # replica`, other: `Scaling ${name} to # replicas` });
}

/** Returns the command that shows whether the change has taken effect. */
const listingOf = ({ change: { object } }: FindingFigures['change-uncommitted']): string =>
  object === 'swarm' ? 'docker info' : `docker ${object} ls`;
