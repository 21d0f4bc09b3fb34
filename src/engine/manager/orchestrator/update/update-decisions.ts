/** The updater's decisions, as it reports them: how it replaces tasks, and why it leaves a task or a failure alone. */

import { deepEqual } from '../../../../lib/deep-equal.ts';
import type { Micros } from '../../../../protocol/events.ts';
import { commandToSet, durationValue, type Setting } from '../../../../protocol/settings.ts';
import type { DecisionReport } from '../../../kernel/journal.ts';
import { seconds } from '../../../kernel/time.ts';
import { decisionOnService, decisionOnTasks, defeating, serviceSetting } from '../../../store/concerned.ts';
import { type Service, type Task, TaskState, type UpdateConfig } from '../../../store/objects.ts';
import type { StoreReader } from '../../../store/store.ts';
import { DEFAULT_UPDATE } from '../service.ts';

/** A failure this long after an update is no longer put down to it. */
const RELATED_FOR: Micros = seconds(600);

const OPTIONS = {
  parallelism: 'parallelism',
  delay: 'delay',
  monitor: 'monitor',
  failureAction: 'failure-action',
  maxFailureRatio: 'max-failure-ratio',
  order: 'order',
} as const;

/** The configuration that an update or a rollback runs with. */
export interface Configured {
  readonly rollback: boolean;
  readonly config: UpdateConfig;
}

export function updateSetting(
  service: Service,
  { rollback, config }: Configured,
  field: keyof UpdateConfig,
  instead?: string,
): Setting {
  const value = field === 'delay' || field === 'monitor' ? durationValue(config[field]) : config[field];
  return serviceSetting(service, `${rollback ? 'rollback' : 'update'}-${OPTIONS[field]}`, value, instead);
}

export function decisionsAtStart(service: Service, update: Configured, slots: number): DecisionReport[] {
  const order = update.config.order === 'start-first' ? 'started-first' : 'stopped-first';
  return [
    ...(slots > 1 ? [decisionOnService('batched', service, updateSetting(service, update, 'parallelism'))] : []),
    decisionOnService(order, service, updateSetting(service, update, 'order')),
  ];
}

/** Reports the tasks that stay, although the latest change has set a limit per node that they exceed, or a preference. */
export function tasksNotMoved(reader: StoreReader, service: Service, tasks: () => Task[]): DecisionReport[] {
  const { maxReplicas, preferences } = service.spec.task.placement;
  const before = service.previousSpec?.task.placement;
  if (!before || (before.maxReplicas === maxReplicas && deepEqual(before.preferences, preferences))) return [];
  const kept = tasks().filter((task) => task.specVersion !== service.specVersion && task.nodeId !== '');
  const command = commandToSet(serviceSetting(service, 'force', ''), '');
  const report = (concerned: readonly Task[], setting: Setting): DecisionReport => ({
    ...defeating(decisionOnTasks('not-moved', concerned, reader, { ...setting, instead: setting.value, command })),
    specVersion: service.specVersion,
  });
  const crowded = [...Map.groupBy(kept, ({ nodeId }) => nodeId).values()].find(({ length }) => length > maxReplicas);
  if (maxReplicas > 0 && crowded)
    return [report(crowded, serviceSetting(service, 'replicas-max-per-node', maxReplicas))];
  const added = preferences.find((one) => !before.preferences.includes(one));
  if (!added || kept.length < 2 || service.spec.mode.kind !== 'replicated') return [];
  return [report(kept, serviceSetting(service, 'placement-pref', `spread=${added}`))];
}

/**
 * Reports why a task that has ended by itself does not stop or undo the update to its spec. `ranFor` is null if it never
 * ran. `monitor` is the period for which the task is watched, if the updater is still at work.
 */
export function failureLeftAlone(
  reader: StoreReader,
  service: Service,
  task: Task,
  { now, ranFor, monitor }: { now: Micros; ranFor: Micros | null; monitor: Micros | undefined },
): DecisionReport | null {
  const { updateStatus: status, previousSpec } = service;
  const rollback = status?.state === 'rollback_started';
  const config = (rollback ? service.spec.rollback : service.spec.update) ?? DEFAULT_UPDATE;
  const report = (outcome: DecisionReport['outcome'], field: keyof UpdateConfig, instead?: string): DecisionReport =>
    decisionOnTasks(outcome, [task], reader, updateSetting(service, { rollback, config }, field, instead));
  if (task.specVersion !== service.specVersion || task.status.state === TaskState.orphaned) return null;
  if (!status)
    return !previousSpec && config.failureAction === 'rollback' ? report('nothing-to-undo', 'failureAction') : null;
  const isUnderWay = rollback || status.state === 'updating';
  const isRecent = status.state === 'completed' && now - (status.completedAt ?? 0) < RELATED_FOR;
  if (!isUnderWay && !isRecent) return null;
  if (config.failureAction === 'continue') return defeating(report('failure-ignored', 'failureAction'));
  if (ranFor === null || ranFor <= (monitor ?? config.monitor)) return null;
  const late = report('failure-unmonitored', 'monitor', durationValue(seconds(Math.ceil(ranFor / seconds(5)) * 10)));
  // With Docker's defaults, nobody has asked for more than that a running update pauses.
  const isDefault = config.failureAction === 'pause' && config.monitor === DEFAULT_UPDATE.monitor;
  return isDefault && !isUnderWay ? late : defeating(late);
}
