/** The ranking and display of the finding that the user holds the Raft messages. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'requested', outage: 'unknown' };
