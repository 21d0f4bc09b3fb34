import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'tasks', shortage: { order: 50, isDeadEnd: true }, silencesRequests: true };
