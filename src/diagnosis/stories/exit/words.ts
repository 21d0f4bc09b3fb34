/** Builds the captions for a task that exits and is replaced: one for each phase, and the closing summary (recap). */
import { t } from '@lingui/core/macro';
import { isNumbered } from '../../../protocol/task-slot.ts';
import { exitText } from '../../words/findings/task-words.ts';
import { type CaptionText, captionLines } from '../../words/wording.ts';
import { type Outcome, type PhaseTextBuilders, startText } from '../shared-words.ts';

export const exitPhases = {
  'task-failed': (phase) =>
    captionLines(exitText(phase), t`The restart policy decides whether a new task replaces it.`),
  'restart-delay': ({ placement: { task, node }, isDelayed }) =>
    captionLines(
      isNumbered(task) ? t`A new ${task} is assigned to ${node}.` : t`A new task of ${task} is assigned to ${node}.`,
      startText(isDelayed),
    ),
} satisfies Partial<PhaseTextBuilders>;

export function exitRecap({ task, node }: Outcome<'container'>, time: string): CaptionText {
  if (node === null) return captionLines(t`${task} has ended.`);
  return captionLines(
    isNumbered(task)
      ? t`${task} is running again, as a new task on ${node}.`
      : t`A new task of ${task} runs on ${node}.`,
    t`Replacing it took ${time}, including any restart delay.`,
  );
}
