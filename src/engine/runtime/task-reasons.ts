/** The waits and decisions of a task on its node, as the executor reports them. */

import type { Micros } from '../../protocol/events.ts';
import { memoryValue, type Setting } from '../../protocol/settings.ts';
import type { Wait } from '../../protocol/wait.ts';
import type { DecisionReport } from '../kernel/journal.ts';
import { aboutTasks, decisionOnTasks, defeating, durationSetting, serviceSetting } from '../store/concerned.ts';
import type { Task } from '../store/objects.ts';
import { type Container, stoppingOf } from './container.ts';
import { DEFAULT_INTERVAL, PROBE, withDefaults } from './health-checks.ts';

type HealthReason = 'first-check' | 'check-result' | 'start-period' | 'health-retries';

/** Returns what a task waits for until it counts as healthy or unhealthy. A healthy one only waits for a hanging check. */
export function healthWait(task: Task, container: Container, host: string): Wait | null {
  const { config, health, nextCheck, probing, startedAt, processes } = container;
  if (!config.health || !nextCheck || startedAt === null || health.status === 'unhealthy') return null;
  const { interval, timeout, startPeriod, startInterval, retries } = withDefaults(config.health);
  const wait = (reason: HealthReason, since: Micros, until: Micros, setting: Setting): Wait => ({
    ...aboutTasks([task], host),
    reason,
    count: 1,
    since,
    until,
    setting,
  });
  const hasRun = (health.log?.at(-1)?.endedAt ?? -1) >= startedAt;
  if (probing && processes.some(({ token }) => token?.startsWith(PROBE))) {
    const since = probing.startedAt;
    return wait('check-result', since, since + timeout, durationSetting(task, 'health-timeout', timeout));
  }
  if (!hasRun) {
    const [name, span] =
      startPeriod > 0 ? (['health-start-interval', startInterval] as const) : (['health-interval', interval] as const);
    return wait('first-check', startedAt, nextCheck, durationSetting(task, name, span));
  }
  if (health.failingStreak === 0 && health.status === 'healthy') return null;
  if (health.failingStreak === 0 && nextCheck < startedAt + startPeriod) {
    const setting = durationSetting(task, 'health-start-period', startPeriod);
    return wait('start-period', startedAt, startedAt + startPeriod, setting);
  }
  const setting =
    interval > DEFAULT_INTERVAL
      ? durationSetting(task, 'health-interval', interval)
      : serviceSetting(task, 'health-retries', retries);
  const until = nextCheck + (retries - health.failingStreak - 1) * interval;
  return wait('health-retries', health.failingSince ?? health.log!.at(-1)!.endedAt, until, setting);
}

export function markedUnhealthy(task: Task, { config }: Container, host: string): DecisionReport {
  const { retries } = withDefaults(config.health!);
  return decisionOnTasks('marked-unhealthy', [task], host, serviceSetting(task, 'health-retries', retries));
}

/** Returns the decision that has killed a container which has just ended, if a setting made it. */
export function killOf(task: Task, container: Container, host: string, now: Micros): DecisionReport | null {
  const { exitCode, oomKilled, config } = container;
  if (exitCode !== 137) return null;
  if (oomKilled && config.memoryBytes > 0)
    return decisionOnTasks(
      'out-of-memory',
      [task],
      host,
      serviceSetting(task, 'limit-memory', memoryValue(config.memoryBytes)),
    );
  const stopping = stoppingOf(container);
  if (!stopping || now < stopping.killAt) return null;
  const setting = durationSetting(task, 'stop-grace-period', config.stopGrace);
  return decisionOnTasks('killed-after-grace', [task], host, setting);
}

/** The setting is the constraint that names the task's node or its role, if there is one. */
export function apiRefusal(task: Task, host: string): DecisionReport {
  const constraint = task.spec.placement.constraints.find((one) => /^\s*node\.(role|hostname|id)\b/i.test(one)) ?? '';
  const setting = serviceSetting(task, 'constraint', constraint, 'node.role==manager');
  return defeating(decisionOnTasks('api-refused', [task], host, setting));
}
