/** Keeps the clients' reports for the diagnosis. The simulation reads only `dependsOn`, to wire stand-ins. */
import { type CommandReport, type CommandsView, LISTS, type Reported } from '../protocol/command-report.ts';
import type { Machine } from './machine.ts';
import { familiarName, parseReference } from './runtime/registry.ts';

/** The most entries of each list. The oldest are dropped first. */
const MAX_ENTRIES = 200;
const SAMPLED_TASKS = 16;

/** Returns `log` itself if the report changes nothing. */
export function withReport(
  log: CommandsView,
  report: CommandReport,
  reported: Reported,
  machines: readonly Machine[],
): CommandsView {
  switch (report.is) {
    case 'ended': {
      const { command } = report;
      // Without any container, an empty list needs no explanation, and so no place in the recording.
      const isEmptyList = report.error?.hadNoEffect && LISTS.test(command);
      const error =
        isEmptyList && machines.every(({ runtime }) => runtime.state.containers.size === 0) ? null : report.error;
      return error || log.failed ? { ...log, failed: error && { ...error, ...reported, command } } : log;
    }
    case 'waiting': {
      const { key, command, wait } = report;
      return replaced(log, 'waiting', (one) => one.key === key, [{ ...reported, key, command, wait }]);
    }
    case 'resumed':
      return replaced(log, 'waiting', ({ key }) => key === report.key, []);
    case 'deployed': {
      const names = new Set(report.services.map(({ name }) => name));
      const added = report.services
        .filter(
          ({ dependsOn, variables, addresses, containerName }) =>
            containerName || dependsOn.length + variables.length + addresses.length > 0,
        )
        .map((service) => ({ ...service, ...reported }));
      const { file } = report;
      return replaced(
        file ? { ...log, file: { ...file, ...reported } } : log,
        'deployed',
        ({ name }) => names.has(name),
        added,
      );
    }
    case 'built': {
      const images = report.images.flatMap((image) => nameOf(image) ?? []);
      const added = images.flatMap((image) => outdatedBy(image, reported, machines));
      return replaced(log, 'rebuilt', ({ image }) => images.includes(image), added);
    }
  }
}

function replaced<List extends 'waiting' | 'deployed' | 'rebuilt'>(
  log: CommandsView,
  list: List,
  isReplaced: (entry: CommandsView[List][number]) => boolean,
  added: CommandsView[List],
): CommandsView {
  const entries: readonly CommandsView[List][number][] = log[list];
  const kept = entries.filter((entry) => !isReplaced(entry));
  if (kept.length === entries.length && added.length === 0) return log;
  return { ...log, [list]: [...kept, ...added].slice(-MAX_ENTRIES) };
}

function nameOf(image: string): string | null {
  const reference = parseReference(image);
  return reference && familiarName(reference);
}

/** Finds the services whose tasks run another image than the one that now has this name on the host. */
function outdatedBy(image: string, reported: Reported, machines: readonly Machine[]): CommandsView['rebuilt'] {
  const built = machines.find(({ name }) => name === reported.host)?.runtime.images.find(image);
  if (!built) return [];
  const byService = new Map<string, string[]>();
  for (const machine of machines)
    for (const { taskId, state, imageId, config } of machine.containers()) {
      const serviceId = config.labels['com.docker.swarm.service.id'];
      if (!taskId || !serviceId || state !== 'running' || imageId === built.id) continue;
      const tasks = byService.get(serviceId) ?? [];
      if (tasks.length < SAMPLED_TASKS && nameOf(config.image) === image) byService.set(serviceId, [...tasks, taskId]);
    }
  return [...byService].map(([serviceId, tasks]) => ({ ...reported, serviceId, image, tasks }));
}
