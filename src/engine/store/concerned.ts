/** Names the objects that a wait or a decision is about, for the components that report them. */
import type { Outcome } from '../../protocol/decision.ts';
import { durationValue, type Setting, type SettingKey, settingOf } from '../../protocol/settings.ts';
import { nameOf } from '../../protocol/task-slot.ts';
import { type Concerned, LISTED_TASKS } from '../../protocol/wait.ts';
import type { DecisionReport } from '../kernel/journal.ts';
import type { Node, Service, Task } from './objects.ts';
import type { StoreReader } from './store.ts';

export function aboutService({ id, spec }: Service): Concerned {
  return { subject: { kind: 'service', id, name: spec.annotations.name }, tasks: [], name: '', node: null };
}

export function aboutNode({ id, description }: Node): Concerned {
  const name = description?.hostname ?? id;
  return { subject: { kind: 'node', id, name }, tasks: [], name: '', node: name };
}

/** The tasks belong to one service, and the first stands for all. `where` is its host, or a store that knows it. */
export function aboutTasks(tasks: readonly Task[], where: string | Pick<StoreReader, 'get'>): Concerned {
  const { serviceId, serviceAnnotations, slot, nodeId } = tasks[0]!;
  return {
    subject: { kind: 'service', id: serviceId, name: serviceAnnotations.name },
    tasks: tasks.slice(0, LISTED_TASKS).map(({ id }) => id),
    name: nameOf({ serviceName: serviceAnnotations.name, slot }),
    node: typeof where === 'string' ? where : (where.get('node', nodeId)?.description?.hostname ?? null),
  };
}

export function decisionOnTasks(
  outcome: Outcome,
  tasks: readonly Task[],
  where: string | Pick<StoreReader, 'get'>,
  setting: Setting,
): DecisionReport {
  return { ...aboutTasks(tasks, where), outcome, setting, specVersion: tasks[0]!.specVersion };
}

export function decisionOnService(outcome: Outcome, service: Service, setting: Setting): DecisionReport {
  return { ...aboutService(service), outcome, setting, specVersion: service.specVersion };
}

/** Marks a decision as one that works against what the user has asked for. */
export const defeating = (report: DecisionReport): DecisionReport => ({ ...report, defeats: true });

/** Returns a setting of a service, or of a task's service. */
export function serviceSetting(
  of: Service | Task,
  name: SettingKey,
  value: string | number,
  instead?: string,
): Setting {
  const { name: service } = of.kind === 'task' ? of.serviceAnnotations : of.spec.annotations;
  return settingOf(name, service, value, instead);
}

export const durationSetting = (of: Service | Task, name: SettingKey, span: number, instead?: string): Setting =>
  serviceSetting(of, name, durationValue(span), instead);
