/** The ranking and display of the finding that a host's disk is full. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, aspect: 'hardware' };
