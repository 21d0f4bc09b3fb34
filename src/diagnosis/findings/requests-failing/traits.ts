/** The ranking and display of the finding that requests to a service keep failing. See ../traits.ts. */
import { causeOf, failsRegardlessOfLoad } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'requests',
  // It comes and goes, so it affects the ranking only after a while.
  isTransient: true,
  outage: 'requests',
  // The caption shows the words of its cause instead.
  captionRole: 'by-cause',
  // The caption would show the words of its cause, so it yields whenever an overload that causes it does.
  defersToOther(finding, findings) {
    const cause = causeOf(finding, findings);
    return cause !== undefined && failsRegardlessOfLoad(cause, findings);
  },
};
