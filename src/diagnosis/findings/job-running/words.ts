import { t } from '@lingui/core/macro';
import { servicePs, waitText } from '../../words/findings/service-words.ts';
import type { Words } from '../../words/findings/words.ts';

export const words: Words<'job-running'> = ({ subject: { name: service }, figures: { completed, total, awaits } }) => {
  if (!awaits)
    return {
      symptom: t`The job ${service} has completed ${completed} of ${total} tasks.`,
      cause: t`A task of a job is done when it exits with code 0.`,
      command: 'docker service ls',
      remedy: '',
    };
  const { task, node } = awaits;
  return {
    symptom: t`The job ${service} is stuck at ${completed} of ${total} tasks.`,
    cause: node ? waitText(task, node) : t`It waits for a task on a node that has been removed, and has no time limit.`,
    command: servicePs(service),
    remedy: !node
      ? t`Run all of it again with docker service update --force ${service}.`
      : t`The task ends if ${node} returns without having left the swarm. Otherwise, once an available node suits the job, run all of it again with docker service update --force ${service}.`,
  };
};
