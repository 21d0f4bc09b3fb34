/** Questions about a service, with anything abnormal first. */

import { plural, t } from '@lingui/core/macro';
import { isKind } from '../../../../protocol/events.ts';
import type { ServiceView, TaskStateName, TaskView } from '../../../../protocol/snapshot.ts';
import { withoutPrefixLength } from '../../../narration/docker-terms.ts';
import { lastLossOfBackend } from '../conditions.ts';
import { allocationQuestion } from './allocation.ts';
import { adviceFor, servicePuzzle } from './puzzles.ts';
import { asked, type Known, newestOwn, problem, type Question } from './question.ts';

export function serviceQuestions(row: ServiceView, known: Known): Question[] {
  const service = row.name;
  const allocated = known.own.findLast(isKind('service.allocated'));
  const address = withoutPrefixLength(allocated?.data.addresses[0] ?? '');
  return [
    ...pausedUpdate(row, known),
    ...servicePuzzle(row, known),
    ...problem(
      known,
      t`Why is a task of ${service} not restarted?`,
      row.left ? known.own.findLast(isKind('task.left')) : undefined,
    ),
    ...unallocated(row, known),
    ...unscheduled(row, known),
    ...noBackends(row, address, known),
    ...asked(
      known,
      t`What happened to ${service} most recently?`,
      newestOwn(known, ({ kind }) => kind.startsWith('service.')) ?? newestOwn(known),
    ),
    ...asked(
      known,
      t`Why does ${service} have the virtual IP ${address}?`,
      address ? allocated : undefined,
      t`A virtual IP stays the same while tasks come and go. Each connection to it goes to one of the tasks.`,
    ),
  ];
}

function pausedUpdate({ name: service, updateStatus }: ServiceView, known: Known): Question[] {
  const state = updateStatus?.state;
  if (state !== 'paused' && state !== 'rollback_paused') return [];
  const paused = known.own.findLast(({ kind, data }) => kind === 'service.update-status' && data.state === state);
  return problem(
    known,
    state === 'paused' ? t`Why is the update of ${service} paused?` : t`Why is the rollback of ${service} paused?`,
    paused,
  );
}

const waitingTasks = ({ snapshot }: Known, id: string, state: TaskStateName): TaskView[] =>
  snapshot.tasks.filter(
    (task) =>
      task.serviceId === id &&
      task.state === state &&
      task.desiredState !== 'shutdown' &&
      task.desiredState !== 'remove',
  );

function unallocated({ id, name: service }: ServiceView, known: Known): Question[] {
  const tasks = waitingTasks(known, id, 'new');
  const count = tasks.length;
  const question = plural(count, {
    one: `Why is a task of ${service} still New?`,
    other: `Why are # tasks of ${service} still New?`,
  });
  return tasks[0] ? allocationQuestion(known, question, `task:${tasks[0].id}`, id) : [];
}

function unscheduled({ id, name: service }: ServiceView, known: Known): Question[] {
  const refs = new Set(waitingTasks(known, id, 'pending').map((task) => `task:${task.id}`));
  const count = refs.size;
  const event = known.own.findLast(
    ({ kind, objects }) => kind === 'scheduler.unfit' && objects.some((ref) => refs.has(ref)),
  );
  return problem(
    known,
    plural(count, {
      one: `Why is a task of ${service} still Pending?`,
      other: `Why are # tasks of ${service} still Pending?`,
    }),
    event,
    ...(event ? adviceFor(event) : []),
  );
}

function noBackends({ id, name: service, running }: ServiceView, address: string, known: Known): Question[] {
  const balancers = known.snapshot.network?.balancers.filter((row) => row.service === id) ?? [];
  const hasBackend = balancers.some(({ destinations }) => destinations.some(({ weight }) => weight > 0));
  if (hasBackend || !address || running > 0) return [];
  const event = lastLossOfBackend(known.own, Number.POSITIVE_INFINITY, id);
  return problem(
    known,
    t`Why does ${service} refuse requests?`,
    event,
    t`No task is running, so its virtual IP ${address} has no backend.`,
  );
}
