/** The ranking and display of the finding that Swarm has rolled an update back. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'by-recap' };
