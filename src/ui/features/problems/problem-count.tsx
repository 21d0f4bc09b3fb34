/**
 * The button beside the caption that counts the problems ("2 problems") and opens their list. It is part of the first
 * paint, so it must not import the diagnosis code.
 */
import { plural, t } from '@lingui/core/macro';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Finding, Severity } from '../../../protocol/finding.ts';
import { Button } from '../../components/button.tsx';
import { SEVERITY_ICONS } from '../../components/severity-icons.ts';
import { useCapability } from '../../state/capabilities.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import {
  closeProblemList,
  openProblemList,
  PROBLEM_COUNT_ID,
  PROBLEM_LIST_ID,
  useIsProblemListOpen,
} from './list-state.ts';
import { SEVERITIES } from './problem-groups.ts';
import { showInTab } from './tab-status.ts';

interface SeverityCount {
  severity: Severity;
  count: number;
}

interface Props {
  /** False on a wall display, where the count is plain text. */
  hasControls: boolean;
  /** The caption has space for the count. It is shown anyway while its list is open. */
  isWanted: boolean;
}

export function ProblemCount({ hasControls, isWanted }: Props): JSX.Element | null {
  const { severity, count } = useCluster(useShallow(({ snapshot }) => countWorst(snapshot?.findings ?? [])));
  const isOpen = useIsProblemListOpen();
  const isAlarming = severity === 'problem' && count > 0;
  const label = labelOf({ severity, count });
  useTabStatus(isAlarming ? count : 0);
  if (!hasControls)
    return isAlarming ? <p className="mt-2.5 text-large font-bold whitespace-nowrap text-danger">{label}</p> : null;
  if ((count === 0 || !isWanted) && !isOpen) return null;
  const [Icon, Chevron] = [SEVERITY_ICONS[count > 0 ? severity : 'note'], isOpen ? ChevronUp : ChevronDown];
  return (
    <Button
      id={PROBLEM_COUNT_ID}
      data-control="problems"
      variant={isAlarming ? 'danger' : 'quiet'}
      aria-label={label}
      aria-expanded={isOpen}
      aria-controls={isOpen ? PROBLEM_LIST_ID : undefined}
      onClick={isOpen ? closeProblemList : openProblemList}
      className="self-center tabular-nums @max-[900px]:gap-1! @max-[900px]:px-1.5!"
    >
      <Icon size={16} aria-hidden="true" className="@min-[900px]:hidden" />
      <span className="@min-[900px]:hidden">{count}</span>
      <span className="@max-[900px]:hidden">{label}</span>
      <Chevron size={14} aria-hidden="true" className="@max-[900px]:hidden" />
    </Button>
  );
}

/** Puts the count in the browser tab's title, with a caveat if it is not the current one of a real swarm. */
function useTabStatus(count: number): void {
  const isRealSwarm = !useCapability('virtualTime');
  const caveat = useCluster((state) => {
    if (!isRealSwarm) return false;
    return isPast(state) ? t`Recorded` : state.snapshot?.stale && t`Stale`;
  });
  useEffect(() => {
    const status = [count > 0 && labelOf({ severity: 'problem', count }), caveat].filter(Boolean).join(' · ');
    return status ? showInTab(status, count) : undefined;
  }, [count, caveat]);
}

/** Counts the findings of the worst severity that occurs. */
function countWorst(findings: readonly Finding[]): SeverityCount {
  for (const severity of SEVERITIES) {
    const count = findings.reduce((sum, finding) => sum + Number(finding.severity === severity), 0);
    if (count > 0) return { severity, count };
  }
  return { severity: 'problem', count: 0 };
}

function labelOf({ severity, count }: SeverityCount): string {
  if (count === 0) return t`No problems`;
  switch (severity) {
    case 'problem':
      return plural(count, { one: '# problem', other: '# problems' });
    case 'progress':
      return t`${count} in progress`;
    case 'note':
      return plural(count, { one: '# note', other: '# notes' });
  }
}
