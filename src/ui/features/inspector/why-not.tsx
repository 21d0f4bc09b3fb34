/** Answers "Why not on that node?" for a task: the scheduler's reason, and changes tested on a copy of the cluster. */

import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { dockerErrorText, rejectionText } from '../../../diagnosis/words/reasons.ts';
import type { Fit, TriedChange } from '../../../protocol/fit.ts';
import { hasSlot } from '../../../protocol/task-slot.ts';
import { runEffect } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { well } from '../../components/surfaces.ts';
import { decimalText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useHelpLimits } from '../../state/findings.ts';
import { taskWithId } from '../../state/rows.ts';
import { call } from '../../state/worker-client.ts';

export function WhyNot({ task }: { task: string }) {
  /** The result, or a status message. */
  const [outcome, setOutcome] = useState<Fit | string>('');
  const hidesRemedies = useHelpLimits((state) => state.areHidden);
  const { snapshot } = useCluster.getState();
  const taskView = taskWithId(snapshot, task);
  const currentNode = taskView?.machine;
  const otherNodes = [...new Set(snapshot?.nodes.map(({ machine }) => machine))].filter((name) => name !== currentNode);
  // A global service's task is created for one node, and no change would bring it to another.
  if (!taskView || !hasSlot(taskView) || otherNodes.length === 0 || hidesRemedies) return null;
  const testPlacement = (machine: string) => {
    const current = useCluster.getState().snapshot;
    if (!current || !assess(current).quorum.leader)
      return setOutcome(t`Without a working leader, the scheduler assigns no task to any node.`);
    setOutcome(t`Testing changes on a copy of the cluster…`);
    call<'make-fit'>({ call: 'make-fit', task, machine }).then(
      ({ fit }) => setOutcome(fit ?? t`The task or the node no longer exists.`),
      (error: Error) => setOutcome(dockerErrorText(error.message)),
    );
  };
  return (
    <div className="mt-3">
      <Menu
        sections={[
          { items: otherNodes.map((node) => ({ label: t`Why not on ${node}?`, onAction: () => testPlacement(node) })) },
        ]}
      >
        {currentNode ? t`Why not another node?` : t`What would fix this?`}
      </Menu>
      <div role="status" className="mt-2 text-body wrap-anywhere">
        {typeof outcome === 'string' ? outcome : <FitResult fit={outcome} />}
      </div>
    </div>
  );
}

/** Shows why the scheduler rejects the node for the task, and what happened when each remedy was tested. */
function FitResult({ fit }: { fit: Fit }) {
  const { rejections, changes, machine: node, task, isHere } = fit;
  if (isHere) return <p>{t`${task} is already on ${node}.`}</p>;
  if (fit.isSilent)
    return <p>{t`${node} does not answer, so no task would start there. The scheduler does not know that yet.`}</p>;
  const isEligible = rejections.length === 0;
  return (
    <>
      <p>
        <b className="font-[650]">{isEligible ? t`${node} is eligible.` : t`${node} is not eligible.`}</b>{' '}
        {isEligible
          ? t`The scheduler places a task only once, and does not move it afterwards.`
          : rejections.map(rejectionText).join(' ')}
      </p>
      {changes.length === 0 && <p className="mt-1 text-t2">{t`The page has no change to test for that.`}</p>}
      {changes.map((change) => (
        <TestedChange key={change.words} change={change} fit={fit} />
      ))}
    </>
  );
}

function resultText({ result, machine: chosen, seconds, error }: TriedChange, { task, machine: node }: Fit): string {
  const time = decimalText(seconds, 1);
  if (error) return t`In a test, a command failed: ${error}`;
  if (!chosen) return t`In a test, ${task} was not rescheduled.`;
  if (result === 'here') return t`In a test, ${task} was assigned to ${node} after ${time} s.`;
  return result === 'fits'
    ? t`In a test, ${node} became eligible, but the scheduler chose ${chosen}.`
    : t`In a test, ${task} was assigned to ${chosen}.`;
}

function TestedChange({ change, fit }: { change: TriedChange; fit: Fit }) {
  return (
    <div className={`mt-2 ${well} px-3 py-2`}>
      <p className="font-semibold">{change.words}</p>
      {change.commands.map((command) => (
        <p key={command} translate="no" className="mt-1 pl-3 -indent-3 font-mono text-small text-t2 select-text">
          {command}
        </p>
      ))}
      <p className="mt-1 text-small text-t2">{resultText(change, fit)}</p>
      {change.result !== 'not' && (
        <Button variant="primary" className="mt-2" onClick={() => void apply(change)}>{t`Apply`}</Button>
      )}
    </div>
  );
}

async function apply({ faults, commands }: TriedChange): Promise<void> {
  for (const fault of faults) await runEffect({ type: 'fault', fault });
  for (const command of commands) await runEffect({ type: 'command', host: null, command });
}
