/** The rows that say how busy a machine's containers are. */
import type { Micros } from '../../protocol/events.ts';
import { ARRIVAL_SECONDS, LONG_QUEUE, RATE_SECONDS, type TaskLoad } from '../../protocol/task-load.ts';
import { seconds } from '../kernel/time.ts';
import type { Machine } from '../machine.ts';
import { SERVICE_ID } from '../runtime/container.ts';
import { type CpuAccount, limitOf, metered, secondAt } from '../runtime/cpu.ts';

const SECOND = seconds(1);
const rounded = (value: number): number => Math.round(value * 1000) / 1000;

export function taskLoads(machines: readonly Machine[], now: Micros): TaskLoad[] {
  return machines
    .filter((machine) => machine.runtime.cpu.state.accounts.size > 0 && machine.hardwareState.power)
    .flatMap((machine) => loadsOn(machine, secondAt(now)));
}

function loadsOn({ name, runtime, hardwareState }: Machine, second: number): TaskLoad[] {
  const tasks = [...runtime.cpu.state.accounts].flatMap(([id, account]) => {
    const container = runtime.state.containers.get(id);
    if (container?.state !== 'running' || account.cost === 0) return [];
    const most = Math.min(1, limitOf(container) || 1);
    const cores = metered(account, 'used', second - 1, second) / SECOND;
    return { container, account, most, cores, demand: account.queue.length > 1 ? most : cores };
  });
  const byDemand = tasks.toSorted((a, b) => a.demand - b.demand);
  return tasks.map((task): TaskLoad => {
    const { container, account, most, cores } = task;
    const fair = fairShare(
      hardwareState.cpus,
      byDemand.filter((other) => other !== task),
    );
    const available = Math.min(most, fair);
    const waiting = Math.max(0, account.queue.length - 1);
    // The last whole second lags behind a sudden load. A queue shows it at once, if it is long or holds more work.
    const isFull = waiting >= LONG_QUEUE || waiting * account.cost > cores * SECOND;
    const rate = (field: 'arrived' | 'done'): number =>
      Math.max(0, metered(account, field, second - RATE_SECONDS, second)) / RATE_SECONDS;
    return {
      machine: name,
      container: container.id,
      task: container.taskId,
      service: container.config.labels[SERVICE_ID] ?? null,
      cost: account.cost,
      limit: limitOf(container),
      isWorker: account.isWorker,
      waiting,
      arriving: rate('arrived'),
      answering: rate('done'),
      arrivals: arrivalsOf(account, second),
      ...(account.behind && { behind: account.behind }),
      capacity: (available * SECOND) / account.cost,
      boundBy: rounded(most - fair) > 0 ? 'node' : most < 1 ? 'limit' : 'core',
      cores: rounded(cores),
      busy: isFull ? 1 : rounded(Math.min(1, cores / available)),
    };
  });
}

/** Returns the cores for a task that takes all it can get. What the others leave of their equal parts is shared again. */
function fairShare(cores: number, othersAscending: readonly { demand: number }[]): number {
  return othersAscending.reduce(
    (left, { demand }, i) => left - Math.min(demand, left / (othersAscending.length + 1 - i)),
    cores,
  );
}

function arrivalsOf({ meters }: CpuAccount, now: number): number[] {
  const counts = new Array<number>(ARRIVAL_SECONDS).fill(0);
  for (const { second, arrived } of meters)
    if (second < now && second >= now - ARRIVAL_SECONDS) counts[now - 1 - second] = arrived;
  return counts;
}
