/** Hooks for the visitors: simulated users who use each application and report whether it works. */

import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countsOf } from '../../../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import type { VisitedApplication } from '../../../../protocol/visitors.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { useHelpLimits } from '../../../state/findings.ts';
import { applicationToShow, type ClusterContext } from './remarks.ts';
import { waitText } from './wait-text.ts';

const NONE: readonly VisitedApplication[] = [];
/** An answer may have relied on the calls between services that succeeded up to this long before it. */
const RELIED_ON_WITHIN = 10_000_000;

export const useApplications = (): readonly VisitedApplication[] =>
  useCluster(({ snapshot }) => snapshot?.visitors?.applications ?? NONE);

/** Both hooks consider only the applications of `stack`, if it is given. */
export const useIsVisited = (stack?: string): boolean =>
  useCluster(({ snapshot }) => snapshot?.visitors?.applications.some(isInStack(stack)) ?? false);

export function useShownApplication(stack?: string): VisitedApplication | undefined {
  const [shownId, setShownId] = useState<string>();
  const shown = applicationToShow(useApplications().filter(isInStack(stack)), shownId);
  if (shown?.id !== shownId) setShownId(shown?.id);
  return shown;
}

/** Returns the stack or service by which to tell an application from others, or null if its remarks do that. */
export function useApplicationName({ id, stack, visits }: VisitedApplication): string | null {
  const { name, service } = visits[0]!;
  const hasNamesake = useApplications().some(
    (other) => other.id !== id && other.visits.some((one) => one.name === name),
  );
  return hasNamesake ? stack || service : null;
}

export function useClusterContext(application: VisitedApplication): ClusterContext {
  const wait = useCluster(({ snapshot }) => snapshot && waitText(snapshot, application));
  return { wait, stopped: useStoppedServices(application) };
}

export const useStoppedServices = (application: VisitedApplication | undefined): string[] =>
  useCluster(useShallow(({ snapshot }) => (snapshot && application ? stoppedServices(snapshot, application) : [])));

/** Returns the visited services that run no task, or whose latest answers relied on a service that runs none. */
export function stoppedServices(snapshot: Snapshot, { visits, answer }: VisitedApplication): string[] {
  const since = (answer?.at ?? snapshot.now) - RELIED_ON_WITHIN;
  const calls = snapshot.network?.connections.filter(({ lastSuccessAt }) => (lastSuccessAt ?? 0) >= since) ?? [];
  const isStopped = (name: string): boolean => {
    const service = snapshot.services.find((one) => one.name === name);
    // A service that is not listed has been removed, unless there is no manager to list any.
    if (!service) return snapshot.services.length > 0;
    const { count, old } = countsOf(snapshot, service);
    return count + old === 0;
  };
  return [...new Set(visits.map(({ service }) => service))].filter((visited) => {
    const used = new Set([visited]);
    for (const name of used)
      for (const { from, to } of calls) if (from?.name === name && to?.kind === 'service') used.add(to.name);
    return [...used].some(isStopped);
  });
}

const isInStack =
  (stack?: string) =>
  (application: VisitedApplication): boolean =>
    stack === undefined || application.stack === stack;

/** Returns whether visitors are on, or null if the user cannot switch them, as in graded work. */
export function useVisitorSwitch(): 'on' | 'off' | null {
  const mode = useCluster(({ snapshot }) => snapshot?.visitors?.mode);
  const isFixed = useHelpLimits(({ areHidden, isGraded }) => areHidden || isGraded);
  if (!mode || isFixed) return null;
  return mode === 'available' ? 'off' : 'on';
}
