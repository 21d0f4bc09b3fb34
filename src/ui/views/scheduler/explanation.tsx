/** The Scheduler view's sidebar: the stages of the shown decision, or else the rule that the next will follow. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCapability } from '../../state/capabilities.ts';
import { CommandButton } from '../shared/controls/command-button.tsx';
import { dispatcherOf } from '../shared/dispatcher-of.ts';
import { headingText } from './placement.ts';
import { StageList } from './stage-list.tsx';
import { isWaiting } from './subject.ts';
import type { DecisionState } from './use-subject.ts';

interface Props {
  snapshot: Snapshot;
  state: DecisionState;
}

export function Explanation({ snapshot, state, isBrief }: Props & { isBrief: boolean }): JSX.Element {
  const { placement, subject } = state;
  return (
    <div className="flex flex-col gap-1 rounded-card bg-card px-2.5 py-1.5 text-small/4 wrap-anywhere shadow-card">
      <Heading state={state} />
      {placement && subject ? (
        <StageList state={state} placement={placement} subject={subject} isBrief={isBrief} />
      ) : (
        <GeneralRule snapshot={snapshot} state={state} />
      )}
    </div>
  );
}

export function Heading({ state }: { state: DecisionState }): JSX.Element {
  const { placement, subject, isPending, isPast } = state;
  const task = placement?.task ?? '';
  const heading = !placement
    ? t`How a task gets its node`
    : subject?.stage === 'assign'
      ? headingText(placement, isPending)
      : t`Which node gets ${task}?`;
  return <h2 className="py-0.5 text-small/4 font-semibold">{isPast ? t`Earlier: ${heading}` : heading}</h2>;
}

export function GeneralRule({ snapshot, state }: Props): JSX.Element {
  const isRealSwarm = !useCapability('internals');
  const error = snapshot.tasks.find((task) => isWaiting(task) && task.err)?.err;
  const canCreate = !isRealSwarm && snapshot.services.length === 0 && dispatcherOf(snapshot) !== null;
  return (
    <div className="grid gap-2 pb-1 text-t2">
      {state.isChosen && !isRealSwarm && <p>{t`No decision is recorded for your selection.`}</p>}
      {ruleTexts(snapshot, isRealSwarm).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {error && <p className="text-danger">{t`Error: ${error}`}</p>}
      {canCreate && <CommandButton command="docker service create --name web --replicas 4 nginx" />}
    </div>
  );
}

function ruleTexts(snapshot: Snapshot, isRealSwarm: boolean): string[] {
  if (isRealSwarm) return [t`A real swarm reports where its tasks run, but not how the scheduler chose those nodes.`];
  if (snapshot.nodes.length === 0 && !hasNoRunningManager(snapshot))
    return [t`There is no swarm yet.`, t`The scheduler runs on a swarm's leader, and chooses a node for each task.`];
  if (dispatcherOf(snapshot) === null)
    return [
      t`The scheduler runs only on the leader, which needs a majority of the managers.`,
      t`Until there is one, no task is placed or replaced.`,
    ];
  return [
    t`A new task goes to the eligible node with the fewest tasks of its service, and then with the fewest in total.`,
    t`The scheduler only places new tasks. It never moves or stops one.`,
  ];
}
