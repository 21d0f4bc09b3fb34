/** The ranking and display of the finding that a task's container is paused. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'tasks', shortage: { order: 50, isDeadEnd: true }, silencesRequests: true };
