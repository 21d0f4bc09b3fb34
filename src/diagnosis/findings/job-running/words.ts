/** The user-facing text for the finding that a job is unfinished. `figures` is the data from rule.ts. */
import { t } from '@lingui/core/macro';
import { forceUpdate } from '../../words/findings/remedy.ts';
import { waitText } from '../../words/findings/service-words.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';

export const words: FindingTextBuilder<'job-running'> = ({
  subject: { name: service },
  figures: { completed, total, awaits },
}) => {
  if (!awaits)
    return {
      symptom: t`The job ${service} has completed ${completed} of ${total} tasks.`,
      cause: t`A task of a job is done when it exits with code 0.`,
      command: 'docker service ls',
    };
  const { node } = awaits;
  return {
    symptom: t`The job ${service} is stuck at ${completed} of ${total} tasks.`,
    cause: node ? waitText(node) : t`It waits for a task on a node that has been removed, and has no time limit.`,
    remedy: [
      node && t`The task ends if ${node} returns without having left the swarm.`,
      forceUpdate(service, 'node-suits'),
    ],
  };
};
