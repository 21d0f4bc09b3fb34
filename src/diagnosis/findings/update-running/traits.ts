/** The ranking and display of the finding that an update or rollback is under way. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'update', shortage: { order: 130, isDeadEnd: false } };
