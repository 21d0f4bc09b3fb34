/** A port is published on all addresses, although the stack file names one. This rule reports that as a finding. */
import { deployedRule } from '../rule.ts';

export const portOpenToAll = deployedRule<'port-open-to-all'>(
  ({ addresses }, { ports }) =>
    addresses.find(({ port }) => ports.some(({ published, mode }) => published === port && mode === 'ingress')) ?? null,
);
