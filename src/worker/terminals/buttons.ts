/**
 * Carries out what the page's buttons ask for. Each command runs in a shell of its own, so a busy terminal or a half-typed line
 * neither delays it nor suffers from it. The command and its output are printed in the terminal that is on screen.
 */

import { t } from '@lingui/core/macro';
import { quoteForReading } from '../../lib/text/quoting.ts';
import type { ButtonRequest, ButtonResult } from '../../protocol/buttons.ts';
import type { MachineView } from '../../protocol/snapshot.ts';
import { isLaptop } from '../../protocol/start.ts';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { CancelSource } from '../../shell/os/cancel.ts';
import { Capture, TextInput } from '../../shell/os/streams.ts';
import type { TerminalSessions } from './terminal-sessions.ts';

type Request<Kind extends ButtonRequest['kind']> = Extract<ButtonRequest, { kind: Kind }>;

/** Returns the listener for the command's exit status. */
type OnCommand = (host: string, command: string) => (exit: number) => void;

/** A new node's daemon is polled at this interval, at most this many times. */
const POLL_MS = 100;
const MAX_POLLS = 600;
/** A command that takes longer than this is announced as waiting. */
const SLOW_COMMAND_MS = 900;

export class Buttons {
  readonly #runner: CommandRunner;
  readonly #terminals: TerminalSessions;
  readonly #onCommand: OnCommand;
  /** The last job of each queue. */
  readonly #queues = new Map<string, Promise<unknown>>();

  /** `onCommand` is called for every command line before it runs. */
  constructor(runner: CommandRunner, terminals: TerminalSessions, onCommand: OnCommand) {
    this.#runner = runner;
    this.#terminals = terminals;
    this.#onCommand = onCommand;
  }

  /** `onStart` is called when it is the request's turn. */
  press(request: ButtonRequest, onStart = (): void => {}): Promise<ButtonResult> {
    if (request.kind === 'add-node') {
      onStart();
      return this.#addNode(request);
    }
    const { terminal, host, command, queue } = request;
    return this.#enqueue(queue, () => {
      onStart();
      return this.#run(terminal, host, command);
    });
  }

  #enqueue(queue: string, job: () => Promise<ButtonResult>): Promise<ButtonResult> {
    const result = (this.#queues.get(queue) ?? Promise.resolve()).then(job, job);
    this.#queues.set(queue, result);
    return result;
  }

  async #run(terminal: string, host: string, command: string): Promise<ButtonResult> {
    const shell = this.#runner.createShell(host);
    if (!shell) return this.#fail(terminal, `Docker machine "${host}" does not exist`);
    // Without quotes, the rest of a pipeline would run on the terminal's own host.
    const remote = /[|;&<>]/.test(command) ? quoteForReading(command) : command;
    this.#echo(terminal, host === terminal ? command : `docker-machine ssh ${host} ${remote}`);
    const end = this.#onCommand(host, command);
    const capture = new Capture();
    const io = { stdin: new TextInput(''), stdout: capture, stderr: capture, signal: new CancelSource().signal };
    this.#runner.driver.touch();
    const exit = await this.#announceWait(terminal, host, shell.execute(command, io));
    end(exit);
    const output = capture.text.trimEnd();
    if (output !== '') this.#terminals.open(terminal)?.report(output);
    return { exit, output };
  }

  /** The prompt stays usable while a button's command runs, so a command that hangs would otherwise look finished. */
  async #announceWait(terminal: string, host: string, running: Promise<number>): Promise<number> {
    const finished = new CancelSource();
    void this.#runner.driver.clock.sleep(SLOW_COMMAND_MS, finished.signal).then(() => {
      if (!finished.signal.aborted) this.#terminals.open(terminal)?.note(t`Still waiting for ${host} to answer…`);
    });
    return running.finally(() => finished.abort());
  }

  /** Creates a node, unless the request names one, and joins it. Without a swarm, one is initialised first. */
  async #addNode({ terminal, role, machine }: Request<'add-node'>): Promise<ButtonResult> {
    const name = machine ?? this.#freeName();
    if (machine === undefined) {
      // Simplified: the node boots at once; the typed command spends 15 s on provisioning.
      const command = `docker-machine create ${name}`;
      this.#echo(terminal, command);
      const end = this.#onCommand(terminal, command);
      const error = this.#runner.createMachine({ name });
      end(error === null ? 0 : 1);
      if (error !== null) return this.#fail(terminal, error);
    }
    const booted = this.#waitForDaemon(name);
    // Nodes boot in parallel and join in turn, so that only the first can initialise a swarm.
    return this.#enqueue('join', async () =>
      (await booted)
        ? this.#join(terminal, name, role)
        : this.#fail(terminal, `Cannot connect to the Docker daemon on ${name}. Is the docker daemon running?`),
    );
  }

  async #join(terminal: string, name: string, role: 'manager' | 'worker'): Promise<ButtonResult> {
    let manager = this.#manager(terminal);
    if (!manager) {
      if (this.#machines.some(({ swarm }) => swarm !== 'inactive'))
        return this.#fail(terminal, `${name} cannot join the swarm: no manager is running.`);
      const others = this.#machines.filter(
        (other) => other.name !== name && other.daemon === 'running' && !isLaptop(other),
      );
      const first = role === 'worker' ? (others.find((other) => other.name === terminal) ?? others[0]) : undefined;
      manager = first ?? this.#machine(name);
      if (!manager) return this.#fail(terminal, `Docker machine "${name}" does not exist`);
      const init = await this.#run(terminal, manager.name, `docker swarm init --advertise-addr ${manager.address}`);
      if (init.exit !== 0 || manager.name === name) return init;
    }
    const token = await this.#run(terminal, manager.name, `docker swarm join-token -q ${role}`);
    if (token.exit !== 0) return token;
    return this.#run(terminal, name, `docker swarm join --token ${token.output} ${manager.address}:2377`);
  }

  async #waitForDaemon(name: string): Promise<boolean> {
    for (let poll = 0; poll < MAX_POLLS; poll++) {
      const daemon = this.#machine(name)?.daemon;
      if (daemon === 'running') return true;
      if (!this.#machine(name)?.power) return false;
      await this.#runner.driver.clock.sleep(POLL_MS);
    }
    return false;
  }

  /** Prefers a manager that the leader can reach, and among those the terminal's own node. */
  #manager(terminal: string): MachineView | undefined {
    const { machines, quorum } = this.#runner.driver.world.snapshot();
    const running = machines.filter(({ role, daemon }) => role === 'manager' && daemon === 'running');
    const reachable = running.filter(({ name }) =>
      quorum?.members.some((member) => member.machine === name && member.reachable),
    );
    return reachable.find(({ name }) => name === terminal) ?? reachable[0] ?? running[0];
  }

  get #machines(): readonly MachineView[] {
    return this.#runner.driver.world.snapshot().machines;
  }

  #machine(name: string): MachineView | undefined {
    return this.#machines.find((machine) => machine.name === name);
  }

  /** Skips the names of removed nodes too, because the swarm may still list them. */
  #freeName(): string {
    let number = this.#machines.filter((machine) => !isLaptop(machine)).length + 1;
    while (this.#runner.host(`node${number}`) || this.#machine(`node${number}`)) number++;
    return `node${number}`;
  }

  #echo(terminal: string, line: string): void {
    this.#terminals.open(terminal)?.echo(line);
  }

  #fail(terminal: string, output: string): ButtonResult {
    this.#terminals.open(terminal)?.report(output);
    return { exit: 1, output };
  }
}
