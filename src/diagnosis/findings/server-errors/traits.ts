/** The ranking and display of the finding that a service answers with HTTP 5xx. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'requests',
  outage: 'requests',
  // The user's own failed request quotes the server's log.
  yields: (_, findings) => findings.some(({ code }) => code === 'request-failed'),
};
