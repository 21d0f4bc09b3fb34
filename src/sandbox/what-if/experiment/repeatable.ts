/** Finds the actions of a history that an experiment can repeat. */
import { cached } from '../../../lib/cached.ts';
import type { Micros } from '../../../protocol/events.ts';
import { hostsOfFault, isRaftMove } from '../../../protocol/faults.ts';
import type { Repeatable } from '../../../protocol/repeatable.ts';
import { isChange } from '../../history/action-log.ts';
import { commandOf, indexedActions } from '../../history/past-actions.ts';
import type { TimeTravel } from '../../history/time-travel.ts';
import { conditionOf } from '../../observer/condition.ts';
import type { RecordedInput, SessionInput } from '../../simulation/recording.ts';

/** Two clicks that are meant to break two things at once are no further apart. */
const AT_ONCE: Micros = 3_000_000;
/** The managers notice a fault within this time, even with a long heartbeat period. */
const NOTICED_WITHIN: Micros = 180_000_000;

/** Only this many of the latest actions can overlap. The menu lists no more, and older ones lie far from a checkpoint. */
const MAX_OVERLAPPING = 6;

/** By a fault's input. Each answer costs a replay, and the past before an input never changes. */
const hasMetUnnoticed = new WeakMap<RecordedInput, boolean>();

/** Lists the actions up to the playhead, the latest first. */
export function repeatableActions(travel: TimeTravel): Repeatable[] {
  const { branch, position } = travel;
  const { inputs } = branch.recording;
  const actions = indexedActions(branch).filter(({ firstInput }) => firstInput < position.inputs);
  const found: (Omit<Repeatable, 'overlaps'> & { followsFault: boolean })[] = [];
  let previous: { at: Micros; isFault: boolean } | null = null;
  for (const [index, { action, after, firstInput }] of actions.entries()) {
    const own = inputs.slice(firstInput, actions[index + 1]?.firstInput ?? position.inputs);
    const changes = own.filter(isChange);
    if (!changes.some(isWorthRepeating)) continue;
    const [first, last] = [changes[0]!, changes.at(-1)!];
    const [from, to] = [firstInput + own.indexOf(first), firstInput + own.indexOf(last) + 1];
    const isFault = changes.every(({ kind }) => kind === 'fault');
    const sinceFault = isFault && previous?.isFault ? first.at - previous.at : Number.POSITIVE_INFINITY;
    const joined = sinceFault <= AT_ONCE ? found.pop() : undefined;
    found.push({
      subject: { is: 'history', from: joined?.subject.from ?? from, to },
      actions: [...(joined?.actions ?? []), action],
      after: joined?.after ?? after,
      at: joined?.at ?? first.at,
      until: last.at,
      effects: [...new Set([...(joined?.effects ?? []), ...changes.flatMap((input) => effectOf(input) ?? [])])],
      followsFault: joined?.followsFault ?? sinceFault <= NOTICED_WITHIN,
    });
    previous = { at: last.at, isFault };
  }
  return found.reverse().map(({ followsFault, ...action }, index) => ({
    ...action,
    overlaps: followsFault && index < MAX_OVERLAPPING && meetsUnnoticedFault(travel, action.subject.from),
  }));
}

/** Returns true if, just before the input with this index, the managers were still electing a leader or wrong about a node. */
function meetsUnnoticedFault(travel: TimeTravel, index: number): boolean {
  const { world, recording } = travel.branch;
  if (world.isLarge || !recording.complete) return false;
  return cached(hasMetUnnoticed, recording.inputs[index]!, ({ at, after }) => {
    const before = travel.copyAt({ at, executed: after, inputs: index });
    const { hasQuorum, leader, misjudged } = conditionOf(before.snapshot());
    return hasQuorum && (leader === null || misjudged.length > 0);
  });
}

/** Lessons hold these texts, so they must not change. They have no id, nor the host of a task, which may differ. */
function effectOf(input: SessionInput): string | null {
  if (input.kind === 'request') return commandOf(input.request, [])?.trim() ?? null;
  if (input.kind !== 'fault') return null;
  const { fault } = input;
  return [fault.kind, ...(fault.kind === 'container-crash' ? [] : hostsOfFault(fault))].join(' ');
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
