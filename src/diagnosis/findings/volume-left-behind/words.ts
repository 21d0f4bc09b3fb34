import { t } from '@lingui/core/macro';
import { pinRemedy, stackFileRemedy } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'volume-left-behind'> = ({ subject: { name: service }, figures }) => {
  const { task, volume, to, also = [], isConstrained, isLost } = figures;
  const command = `docker volume inspect ${volume}`;
  const from = listOf([...also, figures.from]);
  if (isLost)
    return {
      symptom: t`${task} now runs on ${to}, with a new volume named ${volume}.`,
      cause: t`Whatever it had stored on ${from} is gone, because a volume belongs to one node.`,
      command,
      host: to,
      remedy: t`Restore the data from a backup. To survive the loss of a node, use storage that all nodes share.`,
    };
  const [[first = from], source] = [also, volume];
  return {
    symptom: t`${task} now runs on ${to}, but its data stayed on ${from}.`,
    cause: figures.hadOwn
      ? t`A volume belongs to one node, so ${to} has a separate one named ${source}.`
      : t`A volume belongs to one node, so ${to} created a new one named ${volume}, without that data.`,
    command,
    host: first,
    remedy: sentences(
      also.length > 0 && t`Each of these nodes has only what was written there, and ${first} has the oldest data.`,
      figures.isUpdated && t`If the image has changed, first make sure that it can read the old data.`,
      figures.hasSeveral
        ? t`The replicas of a service cannot each be tied to a node. Run a service for each, with a constraint, or use storage that all nodes share.`
        : pinRemedy(service, first, isConstrained),
      figures.isInStack && stackFileRemedy(),
    ),
  };
};
