/** Builds the Why tab's questions about a service, with those about its findings (detected problems) first. */

import { t } from '@lingui/core/macro';
import { type EventId, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { withoutPrefixLength } from '../../words/docker-terms.ts';
import { findingQuestions, findingsOf, rootsOf } from './findings.ts';
import { asked, type Known, newestOwn, problem, type Question } from './question.ts';

export function serviceQuestions(row: ServiceView, known: Known): Question[] {
  const service = row.name;
  const allocated = known.own.findLast(isKind('service.allocated'));
  const address = withoutPrefixLength(allocated?.data.addresses[0] ?? '');
  return [
    ...findingQuestions(findingsOf(known, `service:${row.id}`), known),
    ...noBackends(row, address, known),
    ...asked(
      known,
      t`What was the last major event of ${service}?`,
      newestOwn(known, ({ kind }) => kind.startsWith('service.') || kind.startsWith('task.')) ?? newestOwn(known),
    ),
    ...asked(
      known,
      t`Why does ${service} have the virtual IP ${address}?`,
      address ? allocated : undefined,
      t`A virtual IP stays the same while tasks come and go. Each connection to it goes to one of the tasks.`,
    ),
  ];
}

function noBackends({ id, name: service, running }: ServiceView, address: string, known: Known): Question[] {
  const balancers = known.snapshot.network?.balancers.filter((row) => row.service === id) ?? [];
  const hasBackend = balancers.some(({ destinations }) => destinations.some(({ weight }) => weight > 0));
  if (hasBackend || !address || running > 0) return [];
  return problem(
    known,
    t`Why does ${service} refuse requests?`,
    lossOfBackends(id, known),
    t`No task is running, so its virtual IP ${address} has no backend.`,
  );
}

/** Returns the event that has scaled a service to zero, or else the newest that can have taken a running task away. */
export function lossOfBackends(
  service: string,
  known: Known,
  before: EventId = Number.POSITIVE_INFINITY,
): TraceEvent | undefined {
  const scaledDown = findingsOf(known, `service:${service}`).filter(({ code }) => code === 'scaled-to-zero');
  return (
    rootsOf(scaledDown, known).findLast(({ id }) => id < before) ??
    known.own.findLast(
      ({ id, kind, data, objects }) =>
        id < before &&
        objects.includes(`service:${service}`) &&
        (kind === 'scheduler.unfit' ||
          (kind === 'service.updated' && data.replicas !== undefined) ||
          kind === 'task.desired' ||
          (kind === 'task.state' && (data.state === 'failed' || data.state === 'rejected'))),
    )
  );
}
