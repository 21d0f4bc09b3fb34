/** An overlay network's subnet contains the address of a host. This rule reports that as a finding. */
import { subnetsOverlap } from '../../../lib/subnets.ts';
import type { MachineView, SwarmNetworkView } from '../../../protocol/snapshot.ts';
import type { Rule } from '../rule.ts';

/** A host keeps its address, so a network is compared with the hosts again only when their number changes. */
const compared = new WeakMap<SwarmNetworkView, { hosts: number; host: MachineView | undefined }>();

export const subnetOverlap: Rule<'subnet-overlap'> = ({ snapshot: { networks = [], machines }, history }) =>
  networks.flatMap((network) => {
    const { id, name, driver, subnet, ingress: isIngress } = network;
    if (driver !== 'overlay') return [];
    if (compared.get(network)?.hosts !== machines.length)
      compared.set(network, {
        hosts: machines.length,
        host: machines.find(({ address }) => subnetsOverlap(address, subnet)),
      });
    const host = compared.get(network)?.host;
    if (!host) return [];
    const since = history.networks.get(id);
    const figures = { subnet, host: host.name, address: host.address, isIngress };
    return { severity: 'problem', subject: { kind: 'network', id, name }, since, causes: [since], figures };
  });
