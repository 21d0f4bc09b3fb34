/** Builds the captions for a job: its progress, and the closing summary (recap). */
import { plural, t } from '@lingui/core/macro';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import type { Outcome, PhaseTextBuilders } from '../shared-words.ts';

export const jobPhases = {
  job: ({ service, completed, total }) =>
    captionLines(
      t`The job ${service} has completed ${completed} of ${total} tasks.`,
      t`A task of a job is done when it exits with code 0.`,
    ),
} satisfies Partial<PhaseTextBuilders>;

export function jobRecap({ service, completed, unfinished = [] }: Outcome<'job'>, time: string): CaptionText {
  const nodes = shortList(unfinished);
  const lead = t`The job ${service} has finished in ${time}.`;
  if (nodes) return captionLines(lead, t`The managers count no completed task on ${nodes}.`);
  return captionLines(
    lead,
    plural(completed, {
      one: 'Its task completed, and is not restarted.',
      other: 'Its # tasks completed, and are not restarted.',
    }),
  );
}
