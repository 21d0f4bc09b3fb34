/** The ranking and display of the finding that a service works off its backlog. ../traits.ts explains each field. */
import { failsRegardlessOfLoad, judgesRecap } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // After a scaling, it says whether that was enough, so the caption prefers it to the change's summary.
  outranksStory: judgesRecap,
  // The caption skips it if the requests would also fail with more capacity.
  defersToOther: failsRegardlessOfLoad,
};
