/** The ranking and display of the finding that the user holds the Raft messages. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', outage: 'unknown' };
