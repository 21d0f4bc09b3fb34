/** The user-facing text for the finding that a task moved away from its volume. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { pinRemedy } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';

export const words: FindingTextBuilder<'volume-left-behind'> = ({ subject: { name: service }, figures }) => {
  const { task, volume: source, to, also = [], isLost } = figures;
  const from = shortList([...also, figures.from]);
  if (figures.isPresumed)
    return {
      symptom: t`${task} now runs on ${to}, but its data may have stayed on ${from}.`,
      cause: t`The service names no shared storage for the volume ${source}.`,
      remedy: t`Inspect the volume on both nodes. If it is local, each has only what was written there.`,
    };
  const [first = from] = also;
  const backToData = [
    figures.isUpdated && t`If the image has changed, first make sure that it can read the old data.`,
    figures.hasSeveral
      ? t`The replicas of a service cannot each be tied to a node. Run a service for each, with a constraint, or use storage that all nodes share.`
      : pinRemedy(service, first),
  ];
  return {
    symptom: isLost
      ? t`${task} now runs on ${to}, and its data on ${from} is gone.`
      : t`${task} now runs on ${to}, but its data stayed on ${from}.`,
    cause: t`A volume belongs to one node, so ${to} has a separate one named ${source}.`,
    details:
      !isLost &&
      also.length > 0 &&
      t`Each of these nodes has only what was written there, and ${first} has the oldest data.`,
    command: `docker volume inspect ${source}`,
    host: isLost ? to : first,
    remedy: isLost
      ? t`Restore the data from a backup. To survive the loss of a node, use storage that all nodes share.`
      : backToData,
  };
};
