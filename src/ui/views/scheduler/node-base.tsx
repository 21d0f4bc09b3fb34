/** The foot of a column: the node's name, its condition, and what the scheduler made of it. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { isCountdownIdle } from '../../../diagnosis/facts/working-quorum.ts';
import { nodeStateText } from '../../../diagnosis/words/docker-terms.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { toggleNodePower, useCanFault } from '../../actions/quick-actions.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { PowerButton } from '../canvas/controls/power-button.tsx';
import { dispatcherOf } from '../canvas/dispatcher-of.ts';
import { nodeConditions } from '../canvas/node-condition.ts';
import { beliefOf } from '../canvas/node-line.ts';
import { nodeProblems } from '../canvas/node-problems.ts';
import { nodeStatus } from '../canvas/node-status.ts';
import { BeliefLabel, ConditionLabel, DEAD_NODE } from '../canvas/node-symbol.tsx';
import { objectProps, useEmphasis } from '../canvas/objects/object-props.ts';
import type { Column } from './columns.ts';

interface Props {
  snapshot: Snapshot;
  column: Column;
  /** The column shows an earlier moment than the node's condition does. */
  isPast: boolean;
  isRoomy: boolean;
}

export function NodeBase({ snapshot, column, isPast, isRoomy }: Props): JSX.Element {
  const { host: name, figures, verdict, standing } = column;
  const machine = machineNamed(snapshot, name)!;
  const node = nodeOfMachine(snapshot, name);
  const conditions = nodeConditions(snapshot, machine);
  const canKill = useCanFault();
  const emphasis = useEmphasis(`machine:${name}`);
  const { power } = machine;
  const problem =
    conditions.length === 0 &&
    (nodeProblems(snapshot, machine)[0] ?? (node?.availability === 'pause' && nodeStateText('pause')));
  const silence =
    standing === 'none' &&
    !isPast &&
    dispatcherOf(snapshot) !== null &&
    !isCountdownIdle(node, snapshot) &&
    node?.silence;
  const seconds = silence ? Math.max(0, Math.ceil((silence.downAt - snapshot.now) / 1e6)) : null;
  // A condition or a problem stands below the name, and already says why a node has no role.
  const { role, tone } = nodeStatus(machine, node, snapshot);
  // "Marked Down" is among the conditions.
  const belief = isPast || node?.state === 'down' ? null : beliefOf(machine, node, snapshot);
  const look =
    !power && !isPast
      ? DEAD_NODE
      : standing === 'chosen'
        ? 'border border-accent bg-accent-soft ring-1 ring-accent'
        : 'border border-node-edge bg-card';
  return (
    <div className={`sched-base ${look}`} data-emphasis={emphasis ?? undefined}>
      <div className="flex flex-wrap items-center gap-x-1.5">
        <button
          type="button"
          translate="no"
          {...objectProps(`machine:${name}`)}
          className="min-h-6 text-left text-large/4 font-bold wrap-anywhere hover:underline phone:min-h-11 phone:min-w-11"
        >
          {name}
        </button>
        {isRoomy && !isPast && <span className="mr-auto text-caption text-t2">{tone !== 'failed' && role}</span>}
        {isRoomy && canKill && !isPast && (
          <PowerButton
            size="small"
            isOn={power}
            aria-label={power ? t`Kill ${name}` : t`Start ${name}`}
            onClick={() => toggleNodePower(name)}
          >
            {power ? t`Kill` : t`Start`}
          </PowerButton>
        )}
      </div>
      <div className="sched-facts">
        {(problem || conditions.length > 0) && (
          <p className="flex flex-wrap gap-x-1.5 text-caption">
            {isPast && t`Now:`}
            {conditions.map((condition) => (
              <ConditionLabel key={condition} condition={condition} />
            ))}
            {problem && <b className="text-danger">{problem}</b>}
            {belief && <BeliefLabel text={belief.wordings.at(isRoomy ? 0 : -1)!} hint={belief.hint} />}
          </p>
        )}
        {figures && <p className="text-t2">{figures}</p>}
        {seconds !== null && <p className="sched-verdict text-danger">{t`Down in ${seconds} s`}</p>}
        {verdict && <p className="sched-verdict">{verdict}</p>}
      </div>{' '}
    </div>
  );
}
