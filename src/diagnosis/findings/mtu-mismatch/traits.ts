import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { aspect: 'hardware', silencesRequests: true };
