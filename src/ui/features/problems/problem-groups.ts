/** Groups the findings (diagnosed problems) for the problem list: each root cause with its effects, the worst first. */
import type { Finding, Severity } from '../../../protocol/finding.ts';

/** The worst comes first. */
export const SEVERITIES: readonly Severity[] = ['problem', 'progress', 'note'];

export interface ProblemGroup {
  root: Finding;
  /** Direct and indirect effects. Problems come first, so that a shortened group still shows them. */
  effects: Finding[];
  /** The worst in the group: a drain is only a note, but it may leave a task without a node. */
  severity: Severity;
}

const bySeverity = (a: { severity: Severity }, b: { severity: Severity }): number =>
  SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);

/** In `findings`, a cause must precede its effects, as in a snapshot. That order is kept within a severity. */
export function groupFindings(findings: readonly Finding[]): ProblemGroup[] {
  const groupOf = new Map<string, ProblemGroup>();
  for (const finding of findings) {
    const { id, cause, severity } = finding;
    const group = cause && 'finding' in cause ? groupOf.get(cause.finding) : undefined;
    groupOf.set(id, group ?? { root: finding, effects: [], severity });
    group?.effects.push(finding);
    if (group && bySeverity(finding, group) < 0) group.severity = severity;
  }
  const groups = [...new Set(groupOf.values())];
  for (const { effects } of groups) effects.sort(bySeverity);
  return groups.sort(bySeverity);
}
