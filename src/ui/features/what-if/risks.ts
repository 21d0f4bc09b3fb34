/** Words the weak points that a change adds. The action does not show them, but the next failure may. */
import { t } from '@lingui/core/macro';
import { deepEqual } from '../../../lib/deep-equal.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import type { Dependency, Variant } from '../../../protocol/what-if.ts';
import { isUsual, medianOf } from './contrast.ts';

/** Each continues a sentence. */
export function risksOf(unchanged: Variant, changed: Variant): string[] {
  const isIn = ({ runs }: Variant, wanted: Dependency): boolean =>
    isUsual(runs, ({ dependencies }) => dependencies.some((one) => deepEqual(one, wanted)));
  const added = changed.runs
    .flatMap(({ dependencies }) => dependencies)
    .filter((one, index, all) => all.findIndex((other) => deepEqual(one, other)) === index)
    .filter((one) => isIn(changed, one) && !isIn(unchanged, one));
  return [...fewerManagers(unchanged, changed), ...added.map(dependencyText)];
}

const dependencyText = ({ service, host, by }: Dependency): string =>
  by === 'storage'
    ? t`${service} would depend on ${host}, which serves its files.`
    : t`${service} would depend on ${host}, the only node that may run it.`;

const managersIn = ({ runs }: Variant): number => medianOf(runs, ({ managers }) => managers.total);
const spareOf = (managers: number): number => managers - majorityOf(managers);

function fewerManagers(unchanged: Variant, changed: Variant): string[] {
  const [before, after] = [managersIn(unchanged), managersIn(changed)];
  if (after === 0 || spareOf(after) >= spareOf(before)) return [];
  return after === 1
    ? [t`only one manager would remain, so the swarm could not survive its loss.`]
    : [t`the swarm survives the loss of fewer managers.`];
}
