/** The user-facing text for the finding that a task's container is paused. `figures` is the data from rule.ts. */
import { plural, t } from '@lingui/core/macro';
import { runCommand } from '../../words/findings/remedy.ts';
import type { FindingTextBuilder } from '../../words/findings/words.ts';
import { taskName } from '../../words/names.ts';

export const words: FindingTextBuilder<'task-paused'> = ({
  subject: { name: service },
  figures: { task, node, container, others },
}) => ({
  symptom:
    others > 0
      ? severalText(others + 1, service, taskName(task, node))
      : t`The container of ${task} on ${node} is paused.`,
  cause: t`Swarm still counts the task as running, and a request that goes to it gets no answer.`,
  command: 'docker ps',
  host: node,
  remedy: runCommand(`docker unpause ${container}`, { host: node }),
});

const severalText = (count: number, service: string, task: string): string =>
  plural(count, { other: `# containers of ${service} are paused, among them that of ${task}.` });
