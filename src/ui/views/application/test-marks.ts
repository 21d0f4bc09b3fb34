/** The services that the selected experiment of the failure test concerns. */
import { useMemo } from 'react';
import { useFailureTest } from '../../state/failure-test.ts';

/** `cause`: the service has to change. `caller`: it suffers with such a service. */
export type TestMark = 'cause' | 'caller';

/** By the names of the services. Empty while the report is not shown. */
export function useTestMarks(): ReadonlyMap<string, TestMark> {
  const experiment = useFailureTest(({ isOpen, progress, result, selected }) =>
    isOpen && !progress ? result?.report.experiments.find(({ id }) => id === selected) : undefined,
  );
  return useMemo(() => {
    const failures = experiment?.failures ?? [];
    return new Map<string, TestMark>([
      ...failures.flatMap(({ callers }) => callers.map((name) => [name, 'caller'] as const)),
      ...failures.map(({ service }) => [service, 'cause'] as const),
    ]);
  }, [experiment]);
}
