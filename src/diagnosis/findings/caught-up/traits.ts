import { failsRegardlessOfLoad } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', told: 'for-recap', yields: failsRegardlessOfLoad };
