import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'requests',
  outage: 'requests',
  // The user's own failed request quotes the server's log.
  yields: (_, findings) => findings.some(({ code }) => code === 'request-failed'),
};
