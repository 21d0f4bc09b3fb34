/** The types of a story's words, and the phrases that several stories share. */
import { t } from '@lingui/core/macro';
import type { StoryOutcome, StoryPhase } from '../../protocol/story.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { type CaptionText, listOf, say } from '../words/wording.ts';

export type Phase<Name extends StoryPhase['is']> = StoryPhase & { is: Name };
export type Outcome<Name extends StoryOutcome['is']> = Extract<StoryOutcome, { is: Name }>;

export type PhaseWords = { [Name in StoryPhase['is']]: (phase: Phase<Name>) => CaptionText };

/** The tasks of a global service have no numbers, so they are counted. `isFirst`: the list begins its sentence. */
export function taskList(tasks: readonly string[], isFirst = false): string {
  const counts = new Map<string, number>();
  for (const task of tasks) counts.set(task, (counts.get(task) ?? 0) + 1);
  return listOf(
    [...counts].map(([service, count]) =>
      count > 1 && !isNumbered(service)
        ? t`${count} tasks of ${service}`
        : isNumbered(service) || isFirst
          ? service
          : t`a task of ${service}`,
    ),
    [...counts].map(([name, count]) => (isNumbered(name) ? 1 : count)),
  );
}

export function startText(isDelayed: boolean): string {
  if (!isDelayed) return t`The node pulls the image if needed and starts the container.`;
  return t`New tasks wait for the restart delay.`;
}

export const partlyPlacedText = (): CaptionText =>
  say(t`The scheduler finds a node for only some of the new tasks.`, t`A task that it cannot place stays Pending.`);
