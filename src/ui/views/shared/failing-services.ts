/** Decides which services the views point out as failing. */
import { useShallow } from 'zustand/react/shallow';
import type { Finding } from '../../../protocol/finding.ts';
import { type ClusterState, useCluster } from '../../state/cluster-store.ts';
import { serviceStatusIn } from '../../state/service-status.ts';

/** Returns the ids of the services that have lost tasks or have a problem, such as a crash loop. */
export const useFailingServices = (): string[] => useCluster(useShallow(failingServices));

function failingServices({ snapshot, withheld }: ClusterState): string[] {
  if (!snapshot) return [];
  // Ignores the findings (diagnosed problems) while an incident exercise hides its cause from the user.
  const findings = withheld ? [] : (snapshot.findings ?? []);
  const withProblem = new Set(findingsAgainstSubject(findings).map(({ subject }) => subject.id));
  return snapshot.services
    .filter((service) => withProblem.has(service.id) || serviceStatusIn(snapshot, service).isFailing)
    .map(({ id }) => id);
}

/**
 * Returns true if a diagnosis finding is a problem of its subject. A service is not failing merely because some
 * container cannot reach it; if that is its fault, another finding says so.
 */
export function blamesSubject({ severity, code, figures, subject }: Finding): boolean {
  if (severity !== 'problem') return false;
  return code !== 'requests-failing' || figures.from === null || figures.from === subject.name;
}

/** Keeps the findings that `blamesSubject` accepts, except requests that a node or the network has lost. */
export function findingsAgainstSubject(findings: readonly Finding[]): Finding[] {
  const isLostOnTheWay = ({ code, cause }: Finding): boolean =>
    code === 'requests-failing' &&
    cause !== null &&
    'finding' in cause &&
    findings.some(({ id, subject }) => id === cause.finding && subject.kind !== 'service');
  return findings.filter((one) => blamesSubject(one) && !isLostOnTheWay(one));
}
