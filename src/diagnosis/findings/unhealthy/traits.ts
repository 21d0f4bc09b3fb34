/** The ranking and display of the finding that a task fails its health check. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 60, isDeadEnd: false },
  // The story of the task's replacement does not say that the load made its check fail.
  outranksStory: ({ id, figures }, { steps, findings }) =>
    'isOverloaded' in figures && steps.includes('task-fails') && findings.includes(id),
};
