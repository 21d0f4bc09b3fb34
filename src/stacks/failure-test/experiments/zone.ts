/** All nodes of a zone lose their power. A node label makes zones if its name says so, or if a service spreads by it. */
import { t } from '@lingui/core/macro';
import type { Baseline } from '../baseline.ts';
import type { Plan } from '../plan.ts';
import { powerCut } from './node.ts';

const ZONE = /(zone|(^|[^a-z])(az|dc|data[-_]?cent(er|re)|region|rack|site))$/i;

export function zoneFailures({ nodes, services }: Baseline): Plan[] {
  const spreads = services
    .flatMap(({ spec }) => spec.TaskTemplate.Placement?.Preferences ?? [])
    .map(({ Spread }) => Spread?.SpreadDescriptor?.replace(/^(node|engine)\.labels\./i, ''));
  const zones = new Map<string, string[]>();
  for (const { machine, labels, engineLabels } of nodes)
    for (const [key, value] of Object.entries({ ...engineLabels, ...labels }))
      if (ZONE.test(key) || spreads.includes(key))
        zones.set(`${key}=${value}`, [...(zones.get(`${key}=${value}`) ?? []), machine]);
  const keyOf = (zone: string): string | undefined => zone.split('=')[0];
  const hasOthers = (zone: string): boolean =>
    [...zones.keys()].some((one) => one !== zone && keyOf(one) === keyOf(zone));
  // A single node has failed already, and nothing survives the loss of the only zone.
  return [...zones]
    .filter(([zone, members]) => members.length > 1 && hasOthers(zone))
    .map(([zone, members]) => ({
      kind: 'zone',
      subject: zone,
      title: t`The zone ${zone} fails`,
      ...powerCut(members),
    }));
}
