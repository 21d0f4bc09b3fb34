/**
 * Container resource usage. `moby: daemon/stats.go`, `api/types/container/stats.go`.
 * Simplified: CPU time is that of the `cpu` setting, up to the last whole second, and memory is the catalogue's estimate.
 * Throttling and I/O are not counted.
 */

import { seconds } from '../../kernel/time.ts';
import type { Container } from '../../runtime/container.ts';
import { isUp } from '../../runtime/container.ts';
import { metered, secondAt } from '../../runtime/cpu.ts';
import { ZERO_TIME } from '../convert/time.ts';
import type { Daemon } from '../daemon.ts';
import { isTrue } from '../filters.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { findContainer } from './find-container.ts';

const PERIOD = seconds(1);

/** Sends one reading, or one per second until the client disconnects or the container is removed. */
export const containerStats: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const query = call.request.query ?? {};
    call.partial = container.id;
    daemon.stream(call);
    if (query.stream !== undefined && !isTrue(query.stream)) {
      // Two readings are compared, unless only one is wanted.
      if (isTrue(query['one-shot'])) last(daemon, call);
      else daemon.later(call, 'last', PERIOD);
    } else next(daemon, call);
  },
  stages: { next, last },
};

function next(daemon: Daemon, call: Call): void {
  if (sendStats(daemon, call)) daemon.later(call, 'next', PERIOD);
  else daemon.endStream(call);
}

function last(daemon: Daemon, call: Call): void {
  sendStats(daemon, call);
  daemon.endStream(call);
}

/** Returns false if the container no longer exists. */
function sendStats(daemon: Daemon, call: Call): boolean {
  const container = daemon.host.runtime.state.containers.get(call.partial as string);
  if (container) daemon.host.chunk(call.id, { json: reading(container, daemon) });
  return container !== undefined;
}

function reading(container: Container, daemon: Daemon): object {
  const { cpus, memoryBytes, now } = daemon.host;
  const usage = { cpu_usage: { total_usage: 0, usage_in_kernelmode: 0, usage_in_usermode: 0 } };
  const throttling = { throttling_data: { periods: 0, throttled_periods: 0, throttled_time: 0 } };
  const identity = { name: `/${container.config.name}`, id: container.id };
  if (!isUp(container))
    return {
      ...identity,
      read: ZERO_TIME,
      preread: ZERO_TIME,
      pids_stats: {},
      blkio_stats: {},
      num_procs: 0,
      storage_stats: {},
      cpu_stats: { ...usage, ...throttling },
      precpu_stats: { ...usage, ...throttling },
      memory_stats: {},
    };
  const { runtime } = daemon.host;
  const account = runtime.state.cpu.accounts.get(container.id);
  const cpuNanosAt = (at: number): number =>
    account ? Math.round((account.used - metered(account, 'used', secondAt(at))) * 1000) : 0;
  const image = runtime.images.ofContainer(container);
  const limit = container.config.memoryBytes || memoryBytes;
  const need = image ? runtime.library.memoryNeed(container.config, image, container.processes[0]) : 0;
  const cpu = (at: number): object => ({
    cpu_usage: { total_usage: cpuNanosAt(at), usage_in_kernelmode: 0, usage_in_usermode: cpuNanosAt(at) },
    system_cpu_usage: at * 1000 * cpus,
    online_cpus: cpus,
    ...throttling,
  });
  return {
    ...identity,
    read: daemon.time(now),
    preread: daemon.time(Math.max(0, now - PERIOD)),
    pids_stats: { current: container.processes.length },
    blkio_stats: { io_service_bytes_recursive: null },
    num_procs: 0,
    storage_stats: {},
    cpu_stats: cpu(now),
    precpu_stats: cpu(Math.max(0, now - PERIOD)),
    memory_stats: { usage: Math.min(need, limit), stats: {}, limit },
    networks: Object.fromEntries(
      container.attached.interfaces.map((_, i) => [
        `eth${i}`,
        { rx_bytes: 0, tx_bytes: 0, rx_packets: 0, tx_packets: 0 },
      ]),
    ),
  };
}
