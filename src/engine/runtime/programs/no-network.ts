/** A network that never responds, for machines outside a cluster (tests of the daemon). */
import type { ProcessNetwork } from './program.ts';

const silent: ReturnType<ProcessNetwork['sockets']> = {
  respond: () => {},
  push: () => {},
  hangUp: () => {},
  connect: () => 0,
  send: () => {},
  resolve: () => {},
};

export const noNetwork: ProcessNetwork = {
  sockets: () => silent,
  info: () => ({ interfaces: [], nameserver: '' }),
};
