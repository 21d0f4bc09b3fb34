/** A service shares no network with one that it depends on in the stack file. This rule reports that as a finding. */

import type { ServiceView } from '../../../protocol/snapshot.ts';
import { shareNetwork } from '../failure-causes.ts';
import { deployedRule } from '../rule.ts';

export const noSharedNetwork = deployedRule<'no-shared-network'>(({ dependsOn }, service, { snapshot }) => {
  const overlaysOf = ({ networks = [] }: ServiceView): string[] =>
    networks.flatMap(
      ({ id }) => snapshot.networks?.find((one) => one.id === id && one.driver === 'overlay')?.name ?? [],
    );
  // A service on the host's network is reached by its ports, and a job is only waited for.
  if (overlaysOf(service).length === 0) return null;
  for (const dependency of dependsOn) {
    const target = snapshot.services.find(({ name }) => name === `${service.stack}_${dependency}`);
    if (!target || target.mode.endsWith('job') || shareNetwork(service, target)) continue;
    const [network] = overlaysOf(target);
    if (network) return { dependency, network, isDefault: network === `${service.stack}_default` };
  }
  return null;
});
