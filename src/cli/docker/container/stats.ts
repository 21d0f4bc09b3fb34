/**
 * `docker stats` shows the resource usage of containers, redrawn twice a second. Source: `cli:
 * cli/command/container/stats.go, stats_helpers.go, formatter_stats.go`.
 */

import type { ContainerSummary, EventMessage } from '../../../docker/engine-api.ts';
import { formatBinarySize, formatDecimalSize } from '../../../lib/memory-bytes.ts';
import { type ApiChunk, StreamError } from '../../../protocol/api.ts';
import { boolFlag } from '../../flags/flag-types.ts';
import { type Listing, renderListing } from '../../table/listing.ts';
import { describeOrRethrow, filtersQuery, isNotFound, type OpenStream } from '../client.ts';
import { anyArgs, type Command, type CommandContext } from '../command.ts';
import { completeContainers } from '../completion.ts';
import { listFormatFlag, noTruncFlag } from '../format-flag.ts';
import { interruptedStatus } from '../root.ts';

const all = boolFlag({ name: 'all', shorthand: 'a', description: 'Show those that do not run, too' });
const noStream = boolFlag({ name: 'no-stream', description: 'Show it once' });

const PERIOD_MS = 500;
const CURSOR_HOME = '\x1b[H';
const ERASE_REST_OF_LINE = '\x1b[K';
const ERASE_BELOW = '\x1b[J';
const SIMULATION_NOTE =
  'swarmscope: these figures are simulated. CPU follows the label swarmscope.cpu, and memory is an estimate.';

export const statsCommand: Command = {
  kind: 'command',
  name: 'stats',
  aliasLine: 'docker container stats, docker stats',
  usage: '[OPTIONS] [CONTAINER...]',
  description: 'Show what containers use, as it changes',
  args: anyArgs,
  flags: [all, listFormatFlag, noStream, noTruncFlag],
  run: showStats,
  complete: completeContainers,
};

/** The displayed part of the daemon's stats. */
interface StatsSample {
  name: string;
  id: string;
  pids_stats: { current?: number };
  blkio_stats: { io_service_bytes_recursive?: { op: string; value: number }[] | null };
  cpu_stats: Cpu;
  precpu_stats: Cpu;
  memory_stats: { usage?: number; limit?: number; stats?: Record<string, number> };
  networks?: Record<string, { rx_bytes: number; tx_bytes: number }>;
}

interface Cpu {
  cpu_usage: { total_usage: number };
  system_cpu_usage?: number;
  online_cpus?: number;
}

/** One container's row. `reading` is null if there is no sample. */
interface StatsRow {
  container: string;
  reading: StatsSample | null;
  /** Its stream has ended, so only the name and id of `reading` still hold. */
  isGone: boolean;
  isTruncated: boolean;
}

/** Builds a column's value function, which gives the placeholder while a row has no current sample. */
const fromSample =
  (show: (reading: StatsSample) => string, placeholder = '--') =>
  ({ reading, isGone }: StatsRow): string =>
    reading === null || isGone ? placeholder : show(reading);

const statsListing: Listing<StatsRow> = {
  typeName: '*container.statsContext',
  fields: {
    BlockIO: {
      header: 'BLOCK I/O',
      value: fromSample((reading) => sizePair(blockBytes(reading, 'read'), blockBytes(reading, 'write'))),
    },
    CPUPerc: { header: 'CPU %', value: fromSample((reading) => `${cpuPercent(reading).toFixed(2)}%`) },
    Container: { header: 'CONTAINER', value: ({ container }) => container },
    ID: {
      header: 'CONTAINER ID',
      value: ({ reading, isTruncated }) => (isTruncated ? (reading?.id ?? '').slice(0, 12) : (reading?.id ?? '')),
    },
    MemPerc: { header: 'MEM %', value: fromSample((reading) => `${memoryPercent(reading).toFixed(2)}%`) },
    MemUsage: { header: 'MEM USAGE / LIMIT', value: fromSample(memoryText, '-- / --') },
    Name: { header: 'NAME', value: ({ reading }) => reading?.name.slice(1) ?? '--' },
    NetIO: {
      header: 'NET I/O',
      value: fromSample((reading) => sizePair(netBytes(reading, 'rx_bytes'), netBytes(reading, 'tx_bytes'))),
    },
    PIDs: { header: 'PIDS', value: fromSample((reading) => String(reading.pids_stats.current ?? 0)) },
  },
  table: '{{.ID}}\t{{.Name}}\t{{.CPUPerc}}\t{{.MemUsage}}\t{{.MemPerc}}\t{{.NetIO}}\t{{.BlockIO}}\t{{.PIDs}}',
};

const sizePair = (first: number, second: number): string =>
  `${formatDecimalSize(first, 3)} / ${formatDecimalSize(second, 3)}`;

function memoryText({ memory_stats: { usage = 0, limit = 0, stats = {} } }: StatsSample): string {
  return `${formatBinarySize(usage - (stats.inactive_file ?? 0))} / ${formatBinarySize(limit)}`;
}

function memoryPercent({ memory_stats: { usage = 0, limit = 0, stats = {} } }: StatsSample): number {
  return limit === 0 ? 0 : ((usage - (stats.inactive_file ?? 0)) / limit) * 100;
}

function cpuPercent({ cpu_stats: now, precpu_stats: before }: StatsSample): number {
  const containerDelta = now.cpu_usage.total_usage - before.cpu_usage.total_usage;
  const systemDelta = (now.system_cpu_usage ?? 0) - (before.system_cpu_usage ?? 0);
  return containerDelta > 0 && systemDelta > 0 ? (containerDelta / systemDelta) * (now.online_cpus ?? 1) * 100 : 0;
}

function blockBytes({ blkio_stats }: StatsSample, operation: string): number {
  const entries = blkio_stats.io_service_bytes_recursive ?? [];
  return entries.filter(({ op }) => op.toLowerCase() === operation).reduce((sum, { value }) => sum + value, 0);
}

function netBytes({ networks = {} }: StatsSample, key: 'rx_bytes' | 'tx_bytes'): number {
  return Object.values(networks).reduce((sum, network) => sum + network[key], 0);
}

async function showStats(context: CommandContext): Promise<number> {
  const collector = new StatsCollector(context);
  try {
    if (context.args.length === 0) await collector.followAll();
    const failures = await collector.followNamed(context.args);
    if (failures.length > 0) return context.fail(failures.join('\n'));
    if (!context.flags.get(noStream)) return await redraw(context, collector);
    await collector.complete();
    return collector.print();
  } finally {
    collector.close();
  }
}

async function redraw({ process, out }: CommandContext, collector: StatsCollector): Promise<number> {
  while (!process.signal.aborted) {
    await process.host.clock.sleep(PERIOD_MS, process.signal);
    if (!process.signal.aborted && !(await collector.update())) return 0;
    if (process.stdout.terminal) out(CURSOR_HOME);
    const status = collector.print(ERASE_REST_OF_LINE);
    if (status !== 0) return status;
    if (process.stdout.terminal) out(ERASE_BELOW);
  }
  return interruptedStatus;
}

/** The newest reading of each container. */
class StatsCollector {
  #hasPrinted = false;
  readonly #context: CommandContext;
  /** The rows in the order of the table, each with its stream. */
  readonly #rows = new Map<StatsRow, OpenStream>();
  /** The container events that the rows do not reflect yet. */
  readonly #changes: EventMessage[] = [];
  #events: OpenStream | null = null;
  #haveEventsEnded = false;

  constructor(context: CommandContext) {
    this.#context = context;
  }

  /** Adds a permanent row for each named container. Resolves to the daemon's errors for unknown ones. */
  async followNamed(names: readonly string[]): Promise<string[]> {
    const failures: string[] = [];
    for (const name of names) {
      try {
        await this.#follow(name);
      } catch (error) {
        failures.push(describeOrRethrow(error));
      }
    }
    return failures;
  }

  /** Subscribes to the events before it lists the containers, so that it misses none that starts in between. */
  async followAll(): Promise<void> {
    const { api, flags } = this.#context;
    if (!flags.get(noStream)) {
      const query = { filters: filtersQuery({ type: ['container'] }) };
      this.#events = await api.stream('GET', '/events', { query }, (chunk) => {
        if ('json' in chunk) this.#changes.push(chunk.json as EventMessage);
      });
      whenEnded(this.#events, () => {
        this.#haveEventsEnded = true;
      });
    }
    const containers = await api.get<ContainerSummary[]>('/containers/json', { all: flags.get(all) });
    for (const { Id } of containers) await this.#add(Id);
  }

  /** Adds and removes rows as the events say. Resolves to false if the daemon has closed the connection. */
  async update(): Promise<boolean> {
    if (this.#haveEventsEnded) {
      await this.#events?.done.catch((error: unknown) => {
        // Docker's client ends without an error when the daemon restarts.
        if (!(error instanceof StreamError)) throw error;
      });
      return false;
    }
    const [appears, disappears] = this.#context.flags.get(all) ? ['create', 'destroy'] : ['start', 'die'];
    for (const { Action, Actor } of this.#changes.splice(0)) {
      if (Action === appears) await this.#add(Actor.ID);
      else if (Action === disappears) this.#remove(Actor.ID);
    }
    return true;
  }

  #rowOf(id: string): StatsRow | undefined {
    return [...this.#rows.keys()].find(({ container }) => container === id);
  }

  async #add(id: string): Promise<void> {
    if (this.#rowOf(id)) return;
    try {
      await this.#follow(id);
    } catch (error) {
      // A container that has been removed meanwhile needs no row.
      if (!isNotFound(error)) throw error;
    }
  }

  #remove(id: string): void {
    const row = this.#rowOf(id);
    if (!row) return;
    this.#rows.get(row)?.cancel();
    this.#rows.delete(row);
  }

  async #follow(container: string): Promise<void> {
    const { api, flags } = this.#context;
    const row: StatsRow = { container, reading: null, isGone: false, isTruncated: !flags.get(noTruncFlag) };
    const take = (chunk: ApiChunk): void => {
      if ('json' in chunk) row.reading = chunk.json as StatsSample;
    };
    const query = { stream: flags.get(noStream) ? '0' : '1' };
    const stream = await api.stream('GET', `/containers/${container}/stats`, { query }, take);
    this.#rows.set(row, stream);
    whenEnded(stream, () => {
      row.isGone = !flags.get(noStream);
    });
  }

  /** Resolves when every stats stream has ended. */
  async complete(): Promise<void> {
    for (const { done } of this.#rows.values()) await done;
  }

  /** Prints the table. `lineEnd` is the escape sequence that erases the rest of a previously longer line. */
  print(lineEnd = ''): number {
    const text = renderListing(statsListing, [...this.#rows.keys()], {
      format: this.#context.flags.get(listFormatFlag),
    });
    if (!text.ok) return this.#context.fail(text.message);
    const isTerminal = this.#context.process.stdout.terminal !== null;
    this.#context.out(isTerminal ? text.value.replaceAll('\n', `${lineEnd}\n`) : text.value);
    // Output with `--format` is for scripts, and gets no note. A terminal is redrawn, so it needs the note each time.
    const needsNote = !this.#context.flags.get(listFormatFlag) && (isTerminal || !this.#hasPrinted);
    if (needsNote) this.#context.process.stderr.write(`${SIMULATION_NOTE}${isTerminal ? lineEnd : ''}\n`);
    this.#hasPrinted = true;
    return 0;
  }

  close(): void {
    this.#events?.cancel();
    for (const stream of this.#rows.values()) stream.cancel();
  }
}

/** Calls back when the stream has ended or broken off. */
function whenEnded({ done }: OpenStream, callback: () => void): void {
  void done.then(callback, callback);
}
