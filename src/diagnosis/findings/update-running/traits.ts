/** The ranking and display of the finding that an update or rollback is under way. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'update', shortage: { order: 130, isDeadEnd: false } };
