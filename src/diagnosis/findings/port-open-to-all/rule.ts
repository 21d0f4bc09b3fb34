/** The stack file binds a published port to one address, and the routing mesh publishes it on all. */
import { deployedRule } from '../deployed-rule.ts';

export const portOpenToAll = deployedRule<'port-open-to-all'>(
  ({ addresses }, { ports }) =>
    addresses.find(({ port }) => ports.some(({ published, mode }) => published === port && mode === 'ingress')) ?? null,
);
