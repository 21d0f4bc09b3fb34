/** Finds the network trouble that a service's own connections met just before its task exited. */
import type { FailureRun } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { SECOND } from '../../history/event-ref.ts';
import type { Failure } from '../../history/task-record.ts';
import type { Situation } from '../../situation/situation.ts';
import type { Entry, Found } from '../rule.ts';

const JUST_BEFORE = 5 * SECOND;

/** The service's requests that failed just before a time, each with the name that it dialled, and whether one has succeeded since. */
function failedCalls(
  service: ServiceView,
  at: Micros,
  { snapshot }: Situation,
): { host: string; run: FailureRun; hasRecovered: boolean }[] {
  return (snapshot.network?.connections ?? [])
    .filter(({ from }) => from?.id === service.id)
    .flatMap(({ target: { host }, failures = [], lastSuccessAt }) =>
      failures.map((run) => ({ host, run, hasRecovered: (lastSuccessAt ?? 0) > run.at })),
    )
    .filter(({ run }) => run.since <= at && run.at >= at - JUST_BEFORE);
}

/** Returns the figure that names whom a service failed to reach just before a time, and has not reached since. */
export function unreachedBy(service: ServiceView, at: Micros, situation: Situation): { unreached?: string } {
  const [call] = failedCalls(service, at, situation)
    .filter(({ host, hasRecovered }) => !hasRecovered && !isOwnName(host, service))
    .sort((a, b) => b.run.at - a.run.at);
  return call ? { unreached: call.host } : {};
}

/** Returns the figure that names the services whose task ended just before this one's, and which this one has reached since. */
export function regainedBy(
  service: ServiceView,
  at: Micros,
  { snapshot, history }: Situation,
): { regained?: string[] } {
  const hasJustEnded = (id: string): boolean =>
    [...(history.services.services.get(id)?.slots.values() ?? [])].some((slot) =>
      slot.some(({ exited }) => exited && exited.at <= at && at - exited.at < JUST_BEFORE),
    );
  const names = (snapshot.network?.connections ?? []).flatMap(({ from, to, lastSuccessAt }) =>
    from?.id === service.id && to && to.id !== service.id && (lastSuccessAt ?? 0) > at && hasJustEnded(to.id)
      ? to.name
      : [],
  );
  return names.length > 0 ? { regained: [...new Set(names)].sort() } : {};
}

const isOwnName = (host: string, { name, networks = [] }: ServiceView): boolean =>
  [name, 'localhost', '127.0.0.1', ...networks.flatMap(({ aliases }) => aliases)].includes(host);

export function exitCauses(
  service: ServiceView,
  failure: Failure,
  situation: Situation,
  found: Found,
): (Entry | undefined)[] {
  if (failure.kind !== 'exited' || failure.exitCode === 0) return [];
  return failedCalls(service, failure.at, situation).map(({ run: { detail } }) => {
    if (detail?.code === 'idle-timeout') return found.get(service.id, 'idle-timeout');
    if (detail?.code !== 'subnet-overlap') return undefined;
    return found.withCode('subnet-overlap').find(({ subject }) => subject.name === detail.network);
  });
}
