import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { outage: 'silent', aspect: 'absence', silencesRequests: true };
