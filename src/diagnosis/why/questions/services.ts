/** Builds the Why tab's questions about a service, with those about its findings (detected problems) first. */

import { t } from '@lingui/core/macro';
import { type EventId, isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { withoutPrefixLength } from '../../words/docker-terms.ts';
import { findingQuestions, findingsOf, rootCausesOf } from './findings.ts';
import { askAsProblem, askQuestion, newestKeyEvent, type Question, type QuestionContext } from './question.ts';

export function serviceQuestions(row: ServiceView, context: QuestionContext): Question[] {
  const service = row.name;
  const allocated = context.own.findLast(isKind('service.allocated'));
  const address = withoutPrefixLength(allocated?.data.addresses[0] ?? '');
  return [
    ...findingQuestions(findingsOf(context, `service:${row.id}`), context),
    ...noBackendQuestions(row, address, context),
    ...askQuestion(
      context,
      t`What was the last major event of ${service}?`,
      newestKeyEvent(context, ({ kind }) => kind.startsWith('service.') || kind.startsWith('task.')) ??
        newestKeyEvent(context),
    ),
    ...askQuestion(
      context,
      t`Why does ${service} have the virtual IP ${address}?`,
      address ? allocated : undefined,
      t`A virtual IP stays the same while tasks come and go. Each connection to it goes to one of the tasks.`,
    ),
  ];
}

function noBackendQuestions(
  { id, name: service, running }: ServiceView,
  address: string,
  context: QuestionContext,
): Question[] {
  const balancers = context.snapshot.network?.balancers.filter((row) => row.service === id) ?? [];
  const hasBackend = balancers.some(({ destinations }) => destinations.some(({ weight }) => weight > 0));
  if (hasBackend || !address || running > 0) return [];
  return askAsProblem(
    context,
    t`Why does ${service} refuse requests?`,
    lossOfBackends(id, context),
    t`No task is running, so its virtual IP ${address} has no backend.`,
  );
}

/** Returns the event that has scaled a service to zero, or else the newest that can have taken a running task away. */
export function lossOfBackends(
  service: string,
  context: QuestionContext,
  before: EventId = Number.POSITIVE_INFINITY,
): TraceEvent | undefined {
  const scaledDown = findingsOf(context, `service:${service}`).filter(({ code }) => code === 'scaled-to-zero');
  return (
    rootCausesOf(scaledDown, context).findLast(({ id }) => id < before) ??
    context.own.findLast(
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
