import { failsRegardlessOfLoad, judgesRecap } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  outranksStory: judgesRecap,
  yields: failsRegardlessOfLoad,
};
