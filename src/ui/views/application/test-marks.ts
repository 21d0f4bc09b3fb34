/** The services that the selected problem of the failure test concerns. */
import { useMemo } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { useFailureTest } from '../../state/failure-test.ts';

/** `cause`: the service has to change. `caller`: it suffers with such a service. */
export type TestMark = 'cause' | 'caller';

/** By the names of the services. Empty while the report is closed or outdated, or an experiment without that problem is shown. */
export function useTestMarks(): ReadonlyMap<string, TestMark> {
  const branch = useCluster((state) => state.branch);
  const problem = useFailureTest(({ isOpen, progress, result, selected }) => {
    if (!isOpen || progress || !result) return undefined;
    const watched = result.watched[branch];
    if (result.isOutdated && !watched) return undefined;
    return result.report.problems.find(
      ({ id, experiments }) => id === selected && (!watched || experiments.includes(watched)),
    );
  });
  return useMemo(() => {
    const failures = problem?.cases ?? [];
    return new Map<string, TestMark>([
      ...failures.flatMap(({ callers }) => callers.map((name) => [name, 'caller'] as const)),
      ...failures.map(({ service }) => [service, 'cause'] as const),
    ]);
  }, [problem]);
}
