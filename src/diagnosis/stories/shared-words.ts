/** Types and phrases shared by the captions of all stories. A phase is the data for the text of one step. */

import { t } from '@lingui/core/macro';
import type { StoryOutcome, StoryPhase, TaskHosts } from '../../protocol/story.ts';
import { isNumbered } from '../../protocol/task-slot.ts';
import { taskName } from '../words/names.ts';
import { type CaptionText, shortList } from '../words/wording.ts';

export type Phase<Name extends StoryPhase['is']> = StoryPhase & { is: Name };
export type Outcome<Name extends StoryOutcome['is']> = Extract<StoryOutcome, { is: Name }>;

export type PhaseTextBuilders = { [Name in StoryPhase['is']]: (phase: Phase<Name>) => CaptionText };

const MAX_NAMED = 3;

/**
 * Lists tasks in a sentence. Those of a global service have no slot numbers, so they are named by their `hosts`, or
 * else counted. `isFirst` is true if the list begins the sentence.
 */
export function taskList(
  { tasks, hosts = [] }: { tasks: readonly string[]; hosts?: TaskHosts },
  isFirst = false,
): string {
  const groups = [...Map.groupBy([...tasks.entries()], ([, task]) => task)];
  const names = groups.map(([service, entries]) => {
    if (isNumbered(service)) return service;
    const [count, nodes] = [entries.length, entries.flatMap(([index]) => hosts[index] || [])];
    // One list within another would be hard to read.
    if (nodes.length === count && count <= (groups.length > 1 ? 1 : MAX_NAMED))
      return taskName(service, shortList(nodes));
    if (count > 1) return t`${count} tasks of ${service}`;
    return isFirst ? taskName(service, null) : t`a task of ${service}`;
  });
  return shortList(
    names,
    groups.map(([name, entries]) => (isNumbered(name) ? 1 : entries.length)),
  );
}

export function startText(isDelayed: boolean): string {
  if (!isDelayed) return t`The node pulls the image if needed and starts the container.`;
  return t`New tasks wait for the restart delay.`;
}
