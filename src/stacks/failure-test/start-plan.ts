/** Only waits for the services, and for the swarm to notice what happened before the test. */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Plan } from './plan.ts';

export function startPlan(): Plan {
  return {
    kind: 'start',
    subject: '',
    title: t`The services start`,
    isBaseline: true,
    act: () => {},
    hasTakenEffect: (snapshot) => !isInFlux(snapshot),
  };
}

/** Returns true while a leader is to be elected, or has yet to decide whether a node is Down. */
function isInFlux(snapshot: Snapshot): boolean {
  const { hasQuorum, leader } = assess(snapshot).quorum;
  return hasQuorum && (leader === null || snapshot.nodes.some(({ state, silence }) => state === 'unknown' || silence));
}
