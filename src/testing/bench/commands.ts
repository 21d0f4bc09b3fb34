/**
 * Measures the time from Enter to the first output, on 50 machines with 1,000 tasks and for a list of 10,000 tasks.
 * Figures are the CPU time of engine, shell and client together. The elapsed virtual time is shown too, because it is
 * real time at speed 1.
 */

import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../engine/cluster.ts';
import { createCluster } from '../../images/clusters.ts';
import { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { WorldDriver } from '../../sandbox/simulation/world-driver.ts';
import { CancelSource } from '../../shell/os/cancel.ts';
import { Capture, TextInput } from '../../shell/os/streams.ts';
import { type Measurement, median, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const RUNS = 5;
const LIMIT_MICROS = 60_000_000;
const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

const commands = [
  'echo hello',
  'docker --help',
  'docker version',
  'docker info',
  'docker node ls',
  'docker service ls',
  'docker service ps web',
  'docker service inspect web',
  'docker service inspect --pretty web',
  'docker stack ls',
  'docker network ls',
  'docker ps',
  'docker node ps node2',
  "docker service ps web --format '{{.Name}} {{.Node}}'",
  "docker service ps web | awk '{print $4}' | sort | uniq -c",
  "docker node inspect $(docker node ls -q) | jq -r '.[].Description.Hostname'",
  'for n in {1..50}; do echo node$n; done',
  "seq 10000 | grep -E '7$' | sed 's/7/x/' | wc -l",
];

/** An output that records the time of its first write. */
class FirstOutput extends Capture {
  firstMs: number | null = null;
  readonly #begin = process.cpuUsage();

  override write(text: string): void {
    if (text !== '') this.firstMs ??= this.spentMs();
    super.write(text);
  }

  /** Returns the CPU milliseconds since Enter. */
  spentMs(): number {
    const { user, system } = process.cpuUsage(this.#begin);
    return (user + system) / 1000;
  }
}

interface Timing {
  firstMs: number;
  wholeMs: number;
  virtualMs: number;
}

class Terminal {
  readonly #driver: WorldDriver;
  readonly #runner: CommandRunner;
  readonly #cluster: Cluster;

  constructor(machines: number, tasks: number) {
    const start = scenarioOfSize(machines, tasks);
    this.#cluster = createCluster(start);
    this.#driver = new WorldDriver(this.#cluster, { turn });
    this.#runner = new CommandRunner(this.#driver, start.hosts);
  }

  async settle(seconds: number): Promise<void> {
    await this.#driver.advance(this.#cluster.now + seconds * 1_000_000);
  }

  async time(command: string): Promise<Timing> {
    const shell = this.#runner.createShell('node1');
    if (!shell) throw new Error('no node1');
    const output = new FirstOutput({ columns: 120, rows: 40 });
    const before = this.#cluster.now;
    const ended = shell.execute(command, {
      stdin: new TextInput(''),
      stdout: output,
      stderr: output,
      signal: new CancelSource().signal,
    });
    if (!(await this.#driver.settle(ended, before + LIMIT_MICROS))) throw new Error(`${command} did not end`);
    return {
      firstMs: output.firstMs ?? output.spentMs(),
      wholeMs: output.spentMs(),
      virtualMs: (this.#cluster.now - before) / 1000,
    };
  }
}

async function measured(
  terminal: Terminal,
  command: string,
  what: 'firstMs' | 'wholeMs',
  aim: number,
): Promise<Measurement> {
  await terminal.time(command);
  const timings: Timing[] = [];
  for (let run = 0; run < RUNS; run++) timings.push(await terminal.time(command));
  const virtual = median(timings.map(({ virtualMs }) => virtualMs));
  return {
    what: command,
    unit: 'ms',
    values: timings.map((timing) => timing[what]),
    better: 'less',
    aim,
    beside: `${virtual.toFixed(1)} virtual ms to its end`,
  };
}

export const commandsSection: Section = {
  name: 'commands',
  title: 'from Enter to the first output on 50 machines with 1,000 tasks; the last line: all of 10,000 tasks',
  async run() {
    const small = new Terminal(50, 1000);
    await small.settle(60);
    const measurements: Measurement[] = [];
    for (const command of commands)
      measurements.push(await measured(small, command, 'firstMs', targets.firstOutputMilliseconds));
    const large = new Terminal(50, 10_000);
    await large.settle(120);
    measurements.push(await measured(large, 'docker service ps web', 'wholeMs', targets.tenThousandTasksMilliseconds));
    return measurements;
  },
};
