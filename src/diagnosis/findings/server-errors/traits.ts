/** The ranking and display of the finding that a service answers with HTTP 5xx. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'requests',
  outage: 'requests',
  // The user's own failed request quotes the server's log.
  defersToOther: (_, findings) => findings.some(({ code }) => code === 'request-failed'),
};
