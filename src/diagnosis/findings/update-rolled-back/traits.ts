/** The ranking and display of the finding that Swarm has rolled an update back. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'by-recap' };
