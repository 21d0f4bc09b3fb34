/** The user-facing text for the finding that a container is slow to stop. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { shortContainerName } from '../../words/docker-terms.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { duration } from '../../words/wording.ts';

export const words: FindingTextBuilder<'stop-waiting'> = ({
  figures: { container: name, node, isTask, isRemoved, isFinishing, signal, graceSeconds },
}) => {
  const [container, grace] = [shortContainerName(name), duration(graceSeconds)];
  const common = {
    cause: t`Docker waits for up to ${grace}, the grace period, and then kills it.`,
    command: 'docker ps',
    host: node,
  };
  if (isFinishing)
    return {
      ...common,
      symptom: t`${container} on ${node} has got ${signal}, and is finishing its requests.`,
      remedy: isTask
        ? t`If they need longer, raise \`--stop-grace-period\`.`
        : t`If they need longer, use \`docker stop -t 60 ${container}\`.`,
    };
  return {
    ...common,
    symptom: isRemoved
      ? t`The removed task ${container} on ${node} has not exited on ${signal}.`
      : t`${container} on ${node} has not exited on ${signal}.`,
    remedy: [
      t`The program may still be finishing. Process 1 of a container ignores a signal that it has no handler for. Add a handler, or use \`--init\`. If the program does get the signal, it may expect another \`--stop-signal\`.`,
      isTask ? t`To wait less, set \`--stop-grace-period\`.` : t`To wait less, use \`docker stop -t 1 ${container}\`.`,
    ],
  };
};
