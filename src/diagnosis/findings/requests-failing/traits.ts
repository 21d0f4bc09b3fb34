/** The ranking and display of the finding that requests to a service keep failing. See ../traits.ts. */
import { causeOf, failsRegardlessOfLoad } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'requests',
  isFleeting: true,
  outage: 'requests',
  told: 'by-cause',
  // The caption would show the words of its cause, so it yields whenever an overload that causes it does.
  yields(finding, findings) {
    const cause = causeOf(finding, findings);
    return cause !== undefined && failsRegardlessOfLoad(cause, findings);
  },
};
