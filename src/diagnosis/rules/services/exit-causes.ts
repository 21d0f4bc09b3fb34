/** Finds the network trouble that a service's own connections met just before its task exited. */
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { SECOND } from '../../history/event-ref.ts';
import type { Failure } from '../../history/task-record.ts';
import type { Situation } from '../../situation/situation.ts';
import type { Entry, Found } from '../rule.ts';

const JUST_BEFORE = 5 * SECOND;

export function exitCauses(
  service: ServiceView,
  failure: Failure,
  { snapshot }: Situation,
  found: Found,
): (Entry | undefined)[] {
  if (failure.kind !== 'exited' || failure.exitCode === 0) return [];
  return (snapshot.network?.connections ?? [])
    .filter(({ from }) => from?.id === service.id)
    .flatMap(({ failures = [] }) => failures)
    .filter(({ since, at }) => since <= failure.at && at >= failure.at - JUST_BEFORE)
    .map(({ detail }) => {
      if (detail?.code === 'idle-timeout') return found.get(service.id, 'idle-timeout');
      if (detail?.code !== 'subnet-overlap') return undefined;
      return found.withCode('subnet-overlap').find(({ subject }) => subject.name === detail.network);
    });
}
