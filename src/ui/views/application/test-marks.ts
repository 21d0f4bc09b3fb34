/** Finds the services to mark in the diagram while the user has selected a problem in the failure test's report. */
import { useMemo } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { useFailureTest } from '../../state/failure-test.ts';

/** `cause`: the service has to change. `caller`: it suffers with such a service. */
export type TestMark = 'cause' | 'caller';

/** Returns marks by service name: none if the report is closed or outdated, or an unrelated experiment is shown. */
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
