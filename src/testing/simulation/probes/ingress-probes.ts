/**
 * Removes the ingress network and recreates it with another subnet, as operators do when it overlaps their own
 * networks.
 */
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { create, pass } from './lookups.ts';
import { probeMesh } from './steady-state-probes.ts';

/** Needs an empty swarm. Throws `Violation`. The caller removes the service that it leaves. */
export function probeOtherIngress(run: RunContext): void {
  const ingress = () => [...run.history.tables.network.values()].find(({ spec }) => spec.ingress);
  run.onManager({ op: 'network rm', name: 'ingress' });
  // Wait long enough that any leftover on the nodes counts as a leak.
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
