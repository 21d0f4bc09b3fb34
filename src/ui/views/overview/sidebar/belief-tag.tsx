/** Renders a tag under the services while the managers still count tasks that no longer run. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import type { ServiceView } from '../../../../protocol/snapshot.ts';
import { type ClusterState, useCluster } from '../../../state/cluster-store.ts';
import { useHiddenParts } from '../../../state/hidden-parts.ts';
import { replicasMismatchText, serviceStatusIn } from '../../../state/service-status.ts';
import { BeliefLabel } from '../../shared/node-symbol.tsx';

export function BeliefTag(): JSX.Element | null {
  const [text, hint] = useCluster(useShallow(beliefOf));
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('managers'));
  if (!text || isHidden) return null;
  return <BeliefLabel text={text} hint={hint} className="mx-2.5 mt-1 mb-1 h-5 flex-none" />;
}

function beliefOf({ snapshot, withheld }: ClusterState): [text?: string, hint?: string] {
  // A troubleshooting exercise hides why tasks are missing.
  if (!snapshot || withheld) return [];
  const managersCount = (service: ServiceView): number => {
    const { running, believed, listed } = countsOf(snapshot, service);
    return running === 'unknown' ? listed : believed;
  };
  const overcounted = snapshot.services.filter((service) => {
    const { count, isFailing } = serviceStatusIn(snapshot, service);
    return isFailing && service.completed === undefined && count < managersCount(service);
  });
  if (overcounted.length === 0) return [];
  const countsAll = overcounted.every((service) => managersCount(service) >= service.desired);
  return [
    countsAll ? t`Swarm still counts all` : t`Swarm still counts more`,
    replicasMismatchText(snapshot, overcounted[0]!),
  ];
}
