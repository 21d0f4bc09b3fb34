/** Builds the captions for a node's drain: one for each phase, and the closing summary (recap). */
import { t } from '@lingui/core/macro';
import { type CaptionText, captionLines } from '../../words/wording.ts';
import { type Outcome, type PhaseTextBuilders, taskList } from '../shared-words.ts';

export const drainPhases = {
  draining: ({ node, ...phase }) => {
    const tasks = taskList(phase);
    if (!tasks && phase.delayed)
      return captionLines(t`${node} is drained.`, t`A task that waits to start there may stay until its wait is over.`);
    return captionLines(
      t`${node} is drained.`,
      tasks ? t`The leader stops ${tasks} there.` : t`The leader replaces its tasks.`,
    );
  },
} satisfies Partial<PhaseTextBuilders>;

export function drainRecap({ node, moved, globalTasks }: Outcome<'drain'>): CaptionText {
  return captionLines(
    moved.length > 0 ? t`${node} is drained, and replacement tasks run on other nodes.` : t`${node} is drained.`,
    globalTasks > 0
      ? t`Tasks of global services are not replaced elsewhere.`
      : t`A drained node stays in the swarm, but gets no tasks.`,
  );
}
