/** The ranking and display of the finding that the user's command is blocked. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // It comes and goes, so it affects the ranking only after a while.
  isTransient: true,
  // A command that waits for failing tasks is listed under their problem.
  captionRole: ({ figures }) =>
    'obstacle' in figures && figures.obstacle.is === 'tasks' ? 'by-recap' : 'beside-story',
};
