/** The ranking and display of the finding that a service works off its backlog. ../traits.ts explains each field. */
import { failsRegardlessOfLoad, judgesRecap } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  outranksStory: judgesRecap,
  defersToOther: failsRegardlessOfLoad,
};
