/**
 * A service's tasks keep exiting and being replaced. A slot's (a replica's) loop is one finding, from its first exit
 * until a task stays up.
 */
import { loopbackErrorIn } from '../../../docker/loopback-error.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { exitDetails, isJob, SETTLES_WITHIN } from '../../facts/situation/slot-failures.ts';
import {
  exitCauses,
  missingDependencyOf,
  regainedServicesOf,
  stillFailingHostOf,
  unreachedHostOf,
} from '../exit-causes.ts';
import { loopbackMismatchOf } from '../name-mismatch.ts';
import { serviceRule } from '../rule.ts';

export const crashLoop = serviceRule<'crash-loop'>((service, situation, found) => {
  const loops = situation
    .failuresOf(service)
    .filter(({ failure, isRepeating }) => isRepeating && failure.kind === 'exited');
  const [loop] = loops;
  if (!loop) return null;
  const { record, failure, current } = loop;
  // The finding describes the first loop. `slots` counts those with the same exit code, and `others` the rest.
  const slots = loops.filter((one) => one.failure.exitCode === failure.exitCode).length;
  // These slots have exited twice, too far apart to count as a loop yet.
  const almostLooping = [...(situation.historyOf(service)?.failedSlots ?? [])].filter((slot) => {
    const last = slot.findLast((task) => task.failure)?.failure;
    const isLooping = loops.some((one) => one.record.slot === slot);
    return (
      !isLooping &&
      !slot.at(-1)?.stopped &&
      last?.kind === 'exited' &&
      last.streak === 2 &&
      last.at >= failure.streakSince.at
    );
  }).length;
  const calls = {
    ...(situation.runs(current) && regainedServicesOf(service, failure.at, situation)),
    ...missingDependencyOf(service, situation),
    ...stillFailingHostOf(service, situation),
    ...unreachedHostOf(service, failure.at, situation),
  };
  // A loop ends only when a task has stayed up for long. Before that, the running task can show that the cause is gone:
  // it reaches what the last one lacked, or has outlived it.
  const uptime = situation.now - (record.slot.find(({ id }) => id === current.id)?.running?.at ?? situation.now);
  const hasImproved = Boolean(calls.regained ?? calls.isReached) || uptime > failure.lifetime + SETTLES_WITHIN;
  const isRecovering =
    loops.length === 1 && situation.runs(current) && hasImproved && !calls.lacks && !calls.stillFailing;
  const exit = exitDetails(record, failure, nameOf(current), service);
  const ownCall = loopbackErrorIn(exit.log);
  return {
    severity: 'problem',
    since: failure.streakSince,
    event: failure.id,
    causes: exitCauses(service, failure, situation, found),
    figures: {
      ...exit,
      ...(ownCall && { loopback: loopbackMismatchOf(ownCall.port, service, situation.snapshot) }),
      slots,
      ...(loops.length > slots && !isJob(service) && { others: loops.length - slots }),
      ...(almostLooping > 0 && !isJob(service) && { nearly: almostLooping }),
      ...calls,
      ...(isRecovering && { isRecovering }),
      ...(isJob(service) && { isJob: true }),
      ...(service.mode === 'global' && { isGlobal: true }),
    },
  };
});
