/** The ingress network is removed and made anew with another subnet, as operators do whose own networks are in its way. */
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { create, pass } from './lookups.ts';
import { probeMesh } from './steady-state-probes.ts';

/** For a swarm that has been cleared. Throws `Violation`. Leaves a service to be cleared. */
export function probeOtherIngress(run: RunContext): void {
  const ingress = () => [...run.history.tables.network.values()].find(({ spec }) => spec.ingress);
  run.onManager({ op: 'network rm', name: 'ingress' });
  // Long enough for what the nodes keep of it to count as forgotten.
  pass(run, 6);
  if (ingress()) throw new Violation('removal', 'nothing publishes a port, and the ingress network stays');
  const options = { Ingress: true, IPAM: { Config: [{ Subnet: '10.211.0.0/24' }] } };
  run.onManager({ op: 'network create', name: 'front-door', options });
  pass(run, 6);
  const gateway = ingress()?.allocated?.configs[0]?.gateway;
  if (gateway !== '10.211.0.1')
    throw new Violation('N4 addresses as asked for', `an ingress network on 10.211.0.0/24 has the gateway ${gateway}`);
  const EndpointSpec = { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8096 }] };
  create(run, 'behind-it', { Image: 'nginx:1.26' }, {}, { EndpointSpec });
  if (run.settle()) probeMesh(run);
}
