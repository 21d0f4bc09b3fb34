/** Builds the captions for creating or scaling services: one for each phase, and the closing summary (recap). */
import { plural, t } from '@lingui/core/macro';
import type { ServiceChange } from '../../../protocol/story.ts';
import { isIntroduced } from '../../words/introduced-terms.ts';
import { type CaptionText, captionLines, shortList } from '../../words/wording.ts';
import { placementText } from '../placement-words.ts';
import { type Outcome, type PhaseTextBuilders, taskList } from '../shared-words.ts';

export const scalePhases = {
  storing: ({ services }) => captionLines(t`The leader stores the desired state.`, desiredText(services)),
  stored: ({ services }) => captionLines(t`The desired state is stored.`, desiredText(services)),
  created: (phase) => {
    const tasks = taskList(phase);
    return captionLines(
      isIntroduced('orchestrator') ? t`The orchestrator creates ${tasks}.` : t`The leader creates ${tasks}.`,
      phase.staysNew ? t`A task is New until its networking is set up.` : t`The scheduler picks a node for each task.`,
    );
  },
  scheduled: (phase) => placementText({ ...phase, isDelayed: false }),
  checking: (phase) => {
    const tasks = taskList(phase);
    return phase.hasPassed
      ? captionLines(t`A health check of ${tasks} has passed.`, t`The leader has yet to learn of it.`)
      : captionLines(
          t`Swarm waits for a health check of ${tasks} to pass.`,
          t`Only then does a task count as Running.`,
        );
  },
  verifying: (phase) => {
    const tasks = taskList(phase, true);
    return captionLines(
      plural(phase.tasks.length, { one: `${tasks} has started.`, other: `${tasks} have started.` }),
      t`The next seconds show whether the program stays up.`,
    );
  },
  stopping: ({ total }) =>
    captionLines(
      plural(total, { one: 'The orchestrator removes # task.', other: 'The orchestrator removes # tasks.' }),
      t`That brings the service down to its desired count.`,
    ),
} satisfies Partial<PhaseTextBuilders>;

function desiredText(changes: readonly ServiceChange[]): string {
  const services = shortList(changes.map(({ name }) => name));
  const to = changes[0]?.to ?? null;
  if (changes.length > 1) return t`It describes ${services}.`;
  if (to === null) return t`${services} should have a task on every eligible node.`;
  return plural(to, { one: `${services} should have # replica.`, other: `${services} should have # replicas.` });
}

/** A longer list of names would take a second line of the headline. */
const LONGEST_LIST = 60;

export function scaleRecap({ services: changes, started, file }: Outcome<'service'>): CaptionText {
  const [names, count] = [shortList(changes.map(({ name }) => name)), changes.length];
  const services = count > 1 && names.length > LONGEST_LIST ? t`${count} services` : names;
  const [{ from, to } = { from: null, to: null }] = changes;
  const isScaled = changes.length === 1 && from !== null && to !== null;
  let lead: string;
  if (isScaled)
    lead = plural(to, {
      one: `${services} was scaled from ${from} to # replica.`,
      other: `${services} was scaled from ${from} to # replicas.`,
    });
  else if (changes.length > 1 && from !== null) lead = t`${services} were scaled.`;
  else lead = plural(changes.length, { one: `${services} was deployed.`, other: `${services} were deployed.` });
  if (file !== undefined)
    return captionLines(lead, t`The count in the stack file replaces any other, even one that was set by hand.`);
  if (started > 0)
    return captionLines(lead, plural(started, { one: 'One new task started.', other: '# new tasks started.' }));
  if (isScaled && to === 0) return captionLines(lead, t`The service still exists, but wants no tasks.`);
  return captionLines(
    lead,
    isScaled && to < from ? t`Scaling down restarts no other task.` : t`No task had to be started.`,
  );
}
