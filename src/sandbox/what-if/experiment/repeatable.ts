/** Finds the actions of a history that an experiment can repeat. */
import type { Micros } from '../../../protocol/events.ts';
import { isRaftMove } from '../../../protocol/faults.ts';
import type { Repeatable } from '../../../protocol/what-if.ts';
import { isChange } from '../../history/action-log.ts';
import { indexedActions } from '../../history/past-actions.ts';
import type { TimeTravel } from '../../history/time-travel.ts';
import type { SessionInput } from '../../simulation/recording.ts';

/** Two clicks that are meant to break two things at once are no further apart. */
const AT_ONCE: Micros = 3_000_000;

/** Lists the actions up to the playhead, the latest first. */
export function repeatableActions({ branch, position }: TimeTravel): Repeatable[] {
  const { inputs } = branch.recording;
  const actions = indexedActions(branch).filter(({ firstInput }) => firstInput < position.inputs);
  const found: Repeatable[] = [];
  let previous: { at: Micros; isFault: boolean } | null = null;
  for (const [index, { action, firstInput }] of actions.entries()) {
    const own = inputs.slice(firstInput, actions[index + 1]?.firstInput ?? position.inputs);
    const changes = own.filter(isChange);
    if (!changes.some(isWorthRepeating)) continue;
    const [first, last] = [changes[0]!, changes.at(-1)!];
    const [from, to] = [firstInput + own.indexOf(first), firstInput + own.indexOf(last) + 1];
    const isFault = changes.every(({ kind }) => kind === 'fault');
    const joined = isFault && previous?.isFault && first.at - previous.at <= AT_ONCE ? found.pop() : undefined;
    found.push({
      subject: { is: 'history', from: joined?.subject.from ?? from, to },
      actions: [...(joined?.actions ?? []), action],
      at: joined?.at ?? first.at,
    });
    previous = { at: last.at, isFault };
  }
  return found.reverse();
}

/** Clients that start or stop, a web request, and Raft by hand are no fault and no change of the cluster. */
function isWorthRepeating(input: SessionInput): boolean {
  switch (input.kind) {
    case 'fault':
      return !isRaftMove(input.fault) || ['raft-timeout', 'raft-write'].includes(input.fault.kind);
    case 'files':
      return input.change.kind !== 'bind-source';
    case 'load-start':
      return input.order.rushHour !== undefined;
    default:
      return input.kind === 'request';
  }
}
