/**
 * A service is updated to an image that cannot be pulled. It has to go on answering, or to roll back. The checklist also
 * tries a version that crashes, and accepts only a rollback.
 */
import { t } from '@lingui/core/macro';
import { LABEL_PREFIX } from '../../../docker/behaviour/labels.ts';
import type { Service, ServiceSpec } from '../../../docker/engine-api.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Baseline } from '../baseline.ts';
import { type Evidence, failure } from '../evidence.ts';
import { changeSpec, type Plan } from '../plan.ts';
import { isReached } from '../routes.ts';
import { keepsMajority, type Subject } from '../subjects.ts';
import { needsRoom, updateStateOf, withShortDelay } from './update.ts';

/** No registry has it, so the outcome does not depend on how soon a program would fail. */
const BROKEN_IMAGE = 'release:does-not-exist';

type Container = NonNullable<ServiceSpec['TaskTemplate']['ContainerSpec']>;

const unpullable = (container?: Container): Container => ({ ...container, Image: BROKEN_IMAGE });
const crashing = (container?: Container): Container => ({
  ...container,
  Labels: { ...container?.Labels, [`${LABEL_PREFIX}crash_after`]: '1s', [`${LABEL_PREFIX}startup`]: '1s' },
});

/** The report leaves out a lone database, because a rollback onto data that a newer version has touched is no remedy. */
export function brokenReleases({ services, routes, isChecklist }: Baseline): Plan[] {
  return services.flatMap((subject) => {
    const { id, name: service, live, store } = subject;
    if (!isChecklist) return live.length > 1 || (!store && isReached(id, routes)) ? release(subject, unpullable) : [];
    if (subject.service.restarts === 'never' && !isReached(id, routes)) return [];
    const mustRollBack: Partial<Plan> = {
      isFinal: (snapshot) => /paused$|^completed$/.test(updateStateOf(id, snapshot)),
      judge: (evidence) => noRollback(subject, evidence),
    };
    const crash = { subject: `${subject.service.name}@crash`, title: t`${service} gets a release that crashes` };
    return [
      { ...release(subject, crashing), ...mustRollBack, ...crash },
      { ...release(subject, unpullable), ...mustRollBack },
    ];
  });
}

function release(subject: Subject, broken: (container?: Container) => Container): Plan {
  const { id, name: service, cluster } = subject;
  const stateIn = (snapshot: Snapshot): string => updateStateOf(id, snapshot);
  const least = cluster ? cluster.needed - (cluster.size - subject.live.length) : 1;
  return {
    kind: 'broken-release',
    subject: subject.service.name,
    serviceId: id,
    title: t`${service} gets a broken release`,
    runsAlone: needsRoom(subject),
    act: (trial) =>
      changeSpec<Service>(trial, `/services/${id}`, ({ Spec }) => {
        const ContainerSpec = broken(Spec.TaskTemplate.ContainerSpec);
        return { ...withShortDelay(Spec), TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec } };
      }),
    hasTakenEffect: (snapshot) => /paused|completed/.test(stateIn(snapshot)) || isWaiting(id, snapshot),
    isShort: ({ live }) => live.length < Math.min(least, Math.max(1, subject.live.length - 1)),
    isFinal: (snapshot) => /^(paused|completed)$/.test(stateIn(snapshot)),
    judge: (evidence) => outage(subject, stateIn(evidence.snapshot), evidence),
  };
}

function noRollback(subject: Subject, evidence: Evidence): Failure | null {
  const { id, name, spec } = subject;
  const state = updateStateOf(id, evidence.snapshot);
  if (state === 'rollback_completed') return null;
  const isDown = evidence.short.some(({ service }) => service.id === id);
  const isAskedFor = spec.UpdateConfig?.FailureAction === 'rollback';
  return failure(subject, evidence, {
    is: 'tasks-missing',
    problem: 'no-rollback',
    symptom: isDown
      ? t`${name} stays down until somebody rolls it back.`
      : t`${name} keeps the bad version until somebody rolls it back.`,
    cause: !isAskedFor
      ? t`Swarm does not roll back unless the file says so.`
      : state === 'completed'
        ? t`Swarm counts the update as a success, although its tasks fail.`
        : t`The rollback does not finish.`,
    setting: ['deploy', 'update_config', isAskedFor ? 'monitor' : 'failure_action'],
  });
}

/** The ordinary update reports a new task that finds no room. */
const isWaiting = (id: string, { services }: Snapshot): boolean => services.some((one) => one.id === id && one.unfit);

function outage(subject: Subject, state: string, evidence: Evidence): Failure | null {
  const { id, name, spec, live } = subject;
  const left = evidence.short.find(({ service }) => service.id === id)?.live.length;
  if (left === undefined || state.startsWith('rollback') || keepsMajority(subject, evidence.snapshot)) return null;
  const isSingle = live.length === 1;
  const continues = spec.UpdateConfig?.FailureAction === 'continue';
  return failure(subject, evidence, {
    is: 'tasks-missing',
    problem: isSingle ? 'no-rollback' : 'broken-release',
    symptom:
      left > 0
        ? t`${name} lacks its majority until somebody rolls it back.`
        : t`${name} stays down until somebody rolls it back.`,
    cause: isSingle
      ? t`The only task stops before the new one fails, and Swarm does not roll back unless the file says so.`
      : continues
        ? t`With \`failure_action: continue\`, the update goes on to replace every healthy task.`
        : t`The update has stopped too many tasks by the time it pauses.`,
    setting: ['deploy', 'update_config', continues || isSingle ? 'failure_action' : 'parallelism'],
  });
}
