/** A server on this machine that can be treated as `docker stop`, `kill`, `start`, `pause` and `unpause` treat a container. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { ServerAction } from './sample-program.ts';

export interface ServerCommand {
  argv: readonly string[];
  options: SpawnOptions;
  /** What it prints once it takes connections. */
  ready: string;
  stopSignal?: NodeJS.Signals;
}

function untilPrinted(server: ChildProcess, text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream!.on('data', (chunk) => (output += chunk).includes(text) && resolve());
    server.on('error', reject).on('close', () => reject(new Error(`${server.spawnfile} ended:\n${output}`)));
  });
}

export class RealServer {
  readonly #command: ServerCommand;
  #running: { process: ChildProcess; closed: Promise<unknown> } | null = null;

  constructor(command: ServerCommand) {
    this.#command = command;
  }

  async act(action: ServerAction): Promise<void> {
    const { argv, options, ready, stopSignal = 'SIGTERM' } = this.#command;
    if (action === 'start') {
      const process = spawn(argv[0]!, argv.slice(1), options);
      this.#running = { process, closed: once(process, 'close') };
      return untilPrinted(process, ready);
    }
    if (!this.#running) return;
    const { process, closed } = this.#running;
    // It is frozen before it is killed, so that no process can report the death of another.
    this.#signalAll(action === 'pause' || action === 'kill' ? 'SIGSTOP' : 'SIGCONT');
    if (action === 'pause' || action === 'unpause') return;
    if (action === 'kill') this.#signalAll('SIGKILL');
    else process.kill(stopSignal);
    await closed;
    this.#running = null;
  }

  /** PostgreSQL has a process for each client, each in a group of its own. */
  #signalAll(signal: NodeJS.Signals): void {
    const { pid, exitCode, signalCode } = this.#running!.process;
    if (exitCode !== null || signalCode !== null) return;
    // A frozen parent reaps no child, so none vanishes in between.
    process.kill(pid!, 'SIGSTOP');
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    for (const each of [...children.map(Number), pid!]) process.kill(each, signal);
  }
}
