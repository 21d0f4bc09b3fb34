/**
 * Gives each simulated host its files, programs and shells, and runs command lines on them. For example, `run('node1',
 * 'docker node ls', 120, 60)` returns the exit status and the screen of a terminal with 120 columns.
 *
 * The driver is the handle on the simulation. A route (`ShellInterceptor`) wraps a shell's daemon, network and clock,
 * to observe or redirect their use.
 */

import { completeDocker, completeDockerCompose, docker, dockerCompose } from '../../cli/docker/docker.ts';
import { editors } from '../../cli/editor/lazy-editors.ts';
import { completeDockerMachine, dockerMachine } from '../../cli/machine/docker-machine.ts';
import { cached } from '../../lib/cached.ts';
import type { ApiClient, ApiRequest } from '../../protocol/api.ts';
import type { Fault, NewMachine } from '../../protocol/faults.ts';
import { defaultLink, type Snapshot } from '../../protocol/snapshot.ts';
import type { StartHost } from '../../protocol/start.ts';
import type { RunResult } from '../../protocol/worker-messages.ts';
import { CancelSource } from '../../shell/os/cancel.ts';
import { INTERRUPTED } from '../../shell/os/exit-status.ts';
import { createHostFiles, MemoryFiles, type MemoryFilesData } from '../../shell/os/memory-files.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { TextInput, UnattendedTerminal } from '../../shell/os/streams.ts';
import type { Completer, HostContext, Machine, MachineNetwork, MachineRequest, Program } from '../../shell/process.ts';
import { HOME, Shell } from '../../shell/shell.ts';
import { TerminalSession } from '../../shell/terminal-session.ts';
import { DAEMON_JSON } from '../../shell/tools/daemon-json.ts';
import type { WorldDriver } from '../simulation/world-driver.ts';
import { adminTools } from './admin-tools.ts';
import { type BindSources, shareSources } from './bind-sources.ts';
import { ClientStart } from './client-start.ts';
import { CommandOutput } from './command-output.ts';
import { CommandReporters } from './command-reporters.ts';
import { withExamples, withoutExamples } from './example-disk.ts';
import { git } from './git-command.ts';
import { help, undo } from './help-command.ts';
import { FilesWithNamespaces } from './namespace-files.ts';
import type { ShellInterceptor } from './shell-route.ts';

/** Programs on top of the shell's own. */
export const programs: ReadonlyMap<string, Program> = new Map([
  ['docker', docker],
  ['docker-compose', dockerCompose],
  ['docker-machine', dockerMachine],
  ['git', git],
  ['help', help],
  ['undo', undo],
  ['redo', undo],
  ...editors,
  ...adminTools,
]);

/** Tab completion for their arguments. */
export const completers: ReadonlyMap<string, Completer> = new Map([
  ['docker', completeDocker],
  ['docker-compose', completeDockerCompose],
  ['docker-machine', completeDockerMachine],
]);

/** A command line that is typed but not yet run. */
export interface TypedCommand {
  host: string;
  command: string;
  /** The shell it would run in. */
  shell: Shell;
}

/** A command's exit status and the screen that it left. */
export interface CommandResult extends Omit<RunResult, 'screen'> {
  screen: string[];
}

export interface LineOptions {
  /** The line stands for one that is typed, so its input is a terminal. A script's input is empty. */
  isTyped?: boolean | undefined;
  /** Replaces the host's shell for scripts. */
  ownShell?: Shell | undefined;
  /** Gets what the command prints, as it does so. */
  onOutput?: ((text: string) => void) | undefined;
}

/** The time that a command gets to clean up after its timeout. Compose waits 10 s for a container to stop. */
const GRACE_SECONDS = 15;

/** Creates hosts and shells, and keeps each host's files. */
export class CommandRunner {
  readonly driver: WorldDriver;
  readonly clientStart: ClientStart;
  readonly #reporters: CommandReporters;
  #hosts = new Map<string, HostContext>();
  readonly #bindSources = new Map<string, BindSources>();
  #shells = new Map<string, Shell>();
  readonly #homeFiles: Readonly<Record<string, string>>;
  /** The saved disks of hosts that this cluster does not have. They are saved again, so that no file is lost. */
  readonly #spareDisks: Record<string, MemoryFilesData>;
  /** What saved work needs of each host's disk at a revision. Null for a fresh disk. */
  readonly #savedDisks = new Map<string, { revision: number; disk: MemoryFilesData | null }>();
  /** One list shared by all hosts. Hosts that are created later are appended. */
  readonly #machines: Machine[] = [];
  /** The same list, as the shells of each route see it. */
  readonly #routedMachines = new Map<ShellInterceptor, Machine[]>();
  /** The machines of the last snapshot that `#addMissingHosts` has seen. */
  #adopted: Snapshot['machines'] | null = null;
  /** Called when a program has changed a node's power or daemon. */
  onFault: () => void = () => {};
  /** Called when a command line is run in a shell that `ssh` has opened. Returns the listener for its end. */
  onRemoteCommand: (host: string, command: string) => TerminalSession['onEnd'] = () => () => {};

  /** `homeFiles` are put in every host's home directory. `kept` holds the saved disks of hosts. */
  constructor(
    driver: WorldDriver,
    hosts: readonly Omit<StartHost, 'architecture'>[],
    homeFiles: Readonly<Record<string, string>> = {},
    kept: Readonly<Record<string, MemoryFilesData>> = {},
  ) {
    this.driver = driver;
    this.clientStart = new ClientStart(driver);
    this.#reporters = new CommandReporters(driver);
    this.#homeFiles = homeFiles;
    for (const { name, address, engineLabels, resources, exports } of hosts) {
      const disk = Object.hasOwn(kept, name) ? kept[name] : undefined;
      this.#addHost(name, address, disk);
      if (disk) continue;
      const { files } = this.#hosts.get(name)!;
      if (engineLabels || resources) files.write(DAEMON_JSON, daemonJsonWith(engineLabels, resources));
      if (exports) files.write('/etc/exports', exports.map((path) => `${path} *(rw)\n`).join(''));
    }
    this.#spareDisks = Object.fromEntries(Object.entries(kept).filter(([name]) => !this.#hosts.has(name)));
  }

  host(name: string): HostContext | undefined {
    this.#addMissingHosts();
    return this.#hosts.get(name);
  }

  /** The shell in which `start` and `run` have run a host's commands. */
  scriptShell(host: string): Shell | undefined {
    return this.#shells.get(host);
  }

  /** True if a script has run a command, or a disk has changed. */
  get hasRun(): boolean {
    return this.#shells.size > 0 || Object.keys(this.changedFiles()).length > 0;
  }

  /** Adds hosts for the machines that a fault, a rewind or another branch has brought, and no command here created. */
  #addMissingHosts(): void {
    const { machines } = this.driver.world.snapshot();
    if (machines === this.#adopted) return;
    this.#adopted = machines;
    for (const { name, address } of machines)
      if (this.#hosts.get(name)?.address !== address) this.#addHost(name, address, this.#takeSpareDisk(name));
  }

  #takeSpareDisk(name: string): MemoryFilesData | undefined {
    const disk = Object.hasOwn(this.#spareDisks, name) ? this.#spareDisks[name] : undefined;
    delete this.#spareDisks[name];
    return disk;
  }

  /** Gives a machine that has just been created a fresh disk and shell. */
  machineCreated(name: string, address: string): void {
    if (this.#hosts.get(name)?.address === address) this.#resetDisk(name, address);
    else this.#addHost(name, address);
  }

  /** Adds a host, or replaces the one of that name. Without a saved disk (`kept`), it gets a fresh one. */
  #addHost(name: string, address: string, kept?: MemoryFilesData): void {
    const { driver } = this;
    const { limit } = driver;
    const clock = driver.clockOf(name);
    const disk = withExamples(kept ?? createHostFiles(name, address, clock.now()), clock.now());
    const files = new FilesWithNamespaces(disk, () => clock.now(), driver, name);
    this.#bindSources.set(name, files.bindSources);
    if (!kept) this.#fillDisk(disk, clock.now());
    const formerIndex = this.#hosts.has(name) ? this.#machines.findIndex((machine) => machine.name === name) : -1;
    const index = formerIndex < 0 ? this.#machines.length : formerIndex;
    this.#machines[index] = this.#machine(name, address);
    for (const [route, list] of this.#routedMachines) list[index] = this.#machine(name, address, route);
    this.#shells.delete(name);
    this.#savedDisks.delete(name);
    const machines = (): Machine[] => {
      this.#addMissingHosts();
      return this.#machines;
    };
    this.#hosts.set(name, {
      name,
      address,
      api: this.#client(name, true),
      startClient: (command, signal) => this.clientStart.wait(command, signal),
      watchCommand: limit && ((stop) => limit.watch(stop)),
      clock,
      files,
      network: driver.network({ machine: name }),
      architecture: () => driver.world.snapshot().machines.find((view) => view.name === name)?.architecture,
      get machines() {
        return machines();
      },
      createMachine: (machineRequest) => this.createMachine(machineRequest),
    });
  }

  /** A connection to a host's daemon that first shares the host paths that a request mounts. */
  #client(host: string, isLocal: boolean): ApiClient {
    const client = this.driver.client(host);
    const shared = (request: ApiRequest): ApiRequest => shareSources(this.#bindSources, host, request, isLocal);
    return {
      request: async (request) => {
        const response = await client.request(shared(request));
        this.clientStart.noteAnswer(request, response);
        return response;
      },
      stream: (request, onChunk) => client.stream(shared(request), onChunk),
      reporter: this.#reporters.of(host),
    };
  }

  /** Adds the scenario's files, without telling the engine. A path whose text is null is a directory. */
  #fillDisk(disk: MemoryFilesData, nowMs: number): void {
    const files = new MemoryFiles(disk, () => nowMs);
    for (const [file, text] of Object.entries(this.#homeFiles)) {
      // A scenario's file may have the name of an example's directory.
      files.remove(resolvePath(HOME, file));
      files.write(resolvePath(HOME, file), text);
    }
    for (const [path, text] of Object.entries(this.driver.world.start?.provisions?.paths ?? {}))
      if (files.modifiedAt(path) !== null) continue;
      else if (text === null) files.makeDirectory(path);
      else files.write(path, text);
  }

  /**
   * Creates a machine at the next free address, and returns the error or null. One that is removed and created again
   * gets its old address and a new disk.
   */
  createMachine({
    name,
    cpus,
    memoryBytes,
    architecture,
    engine,
  }: Partial<MachineRequest> & { name: string }): string | null {
    const address = this.host(name)?.address ?? nextAddress([...this.#hosts.values()].map((host) => host.address));
    const result = this.driver.fault({
      kind: 'machine-create',
      machine: name,
      address,
      cpus,
      memoryBytes,
      // The engine refuses an unknown one.
      ...(architecture && { architecture: architecture as NewMachine['architecture'] }),
      ...(engine && { engine: engine.settings }),
    });
    if (!result.ok) return result.error.message;
    this.machineCreated(name, address);
    if (engine) this.#hosts.get(name)?.files.write(DAEMON_JSON, engine.file);
    this.onFault();
    return null;
  }

  #resetDisk(name: string, address: string): void {
    const files = this.#hosts.get(name)!.files as MemoryFiles;
    const now = this.driver.clockOf(name).now();
    const disk = withExamples(createHostFiles(name, address, now), now);
    this.#fillDisk(disk, now);
    files.changeDisk(disk);
    // Its shell's variables are gone too.
    this.#shells.delete(name);
  }

  /** The disks of all hosts, without the unchanged example projects. */
  files(): Record<string, MemoryFilesData> {
    return Object.fromEntries(
      [...this.#hosts].map(([host, { files }]) => [host, withoutExamples((files as MemoryFiles).data)]),
    );
  }

  /** The disks that differ from a fresh host's, which is all that saved work needs. */
  changedFiles(): Record<string, MemoryFilesData> {
    const changed: [string, MemoryFilesData][] = [];
    for (const [host, { files }] of this.#hosts) {
      const disk = this.#changedDisk(host, files as MemoryFiles);
      if (disk) changed.push([host, disk]);
    }
    const spare = Object.entries(this.#spareDisks).filter(([host]) => !this.#hosts.has(host));
    return Object.fromEntries([...changed, ...spare]);
  }

  /**
   * Returns a host's disk unless it is fresh. It is cached by revision, as autosave asks before each acknowledgement.
   */
  #changedDisk(host: string, { revision, data }: MemoryFiles): MemoryFilesData | null {
    const known = this.#savedDisks.get(host);
    if (known?.revision === revision) return known.disk;
    const userFiles = withoutExamples(data);
    const disk = this.#isFresh(host, userFiles) ? null : userFiles;
    this.#savedDisks.set(host, { revision, disk });
    return disk;
  }

  /** Returns true if the disk holds exactly what a new host of this scenario would get. */
  #isFresh(host: string, { files, directories, removed }: MemoryFilesData): boolean {
    if (removed) return false;
    const data = createHostFiles(host, this.#hosts.get(host)!.address, 0);
    this.#fillDisk(data, 0);
    return (
      Object.keys(files).length === Object.keys(data.files).length &&
      Object.keys(directories).length === Object.keys(data.directories).length &&
      Object.keys(directories).every((path) => path in data.directories) &&
      Object.entries(files).every(([path, { text }]) => data.files[path]?.text === text)
    );
  }

  /**
   * Creates a separate shell on a host, so that terminals do not share variables. It starts as a copy of `template`, if
   * given.
   */
  createShell(host: string, template?: Shell, route?: ShellInterceptor): Shell | null {
    const context = this.host(host);
    return context ? new Shell(route ? this.#routed(context, route) : context, programs, template) : null;
  }

  #routed(context: HostContext, route: ShellInterceptor): HostContext {
    const { name, api, network, clock } = context;
    return {
      ...context,
      api: route.client(name, api),
      network: route.network(name, network),
      clock: route.clock(name, clock),
      report: (fact) => route.report?.(fact),
      startClient: (command, signal) =>
        route.startClient(command, signal, () => this.clientStart.wait(command, signal)),
      machines: cached(this.#routedMachines, route, () =>
        this.#machines.map((machine) => this.#machine(machine.name, machine.address, route)),
      ),
    };
  }

  /** Returns the same hosts in another simulation, with copies of their files and, optionally, the scripts' shells. */
  fork(driver: WorldDriver, { keepsShells = false } = {}): CommandRunner {
    const copy = new CommandRunner(driver, [...this.#hosts.values()], {}, structuredClone(this.files()));
    for (const [host, shell] of keepsShells ? this.#shells : []) copy.#shells.set(host, copy.createShell(host, shell)!);
    return copy;
  }

  /** Describes a node for `docker-machine`. */
  #machine(name: string, address: string, route?: ShellInterceptor): Machine {
    const { driver } = this;
    const act = (fault: Fault): string | null => {
      const result = driver.fault(fault);
      this.onFault();
      return result.ok ? null : result.error.message;
    };
    const api = this.#client(name, false);
    const view = () => driver.shown.snapshot().machines.find((one) => one.name === name);
    return {
      name,
      address,
      api: route?.client(name, api) ?? api,
      exists: () => view() !== undefined,
      state: () => {
        const { power = false, daemon = 'stopped', cable = false } = view() ?? {};
        return { power, daemon, cable };
      },
      act: (kind) => act({ kind, machine: name }),
      inject: act,
      setFirewall: (firewall) => driver.changeHostFiles(name, { kind: 'firewall', firewall }),
      deleteBridge: (device) => driver.changeHostFiles(name, { kind: 'bridge-delete', device }),
      nfsServer: () => driver.shown.hostFiles(name)?.nfs ?? null,
      setNfsServer: (server) => {
        for (const { path } of server.exports) this.#bindSources.get(name)?.share(path);
        driver.changeHostFiles(name, { kind: 'nfs-server', server });
      },
      network: () => networkOf(driver.shown.snapshot(), name),
      events: () => {
        const world = driver.shown;
        return [...world.events()]
          .filter((event) => event.machine === name)
          .map((event) => ({ event, unixMs: world.epochMs + (event.at + world.clockAhead(name)) / 1000 }));
      },
      startDaemon: (engine) =>
        act({ kind: view()?.daemon === 'running' ? 'daemon-restart' : 'daemon-start', machine: name, engine }),
      files: () => this.#hosts.get(name)!.files,
      run: (commandLine, streams) => this.#newShell(name, route).execute(commandLine, streams),
      logIn: (write, { columns, rows }, edit) => {
        const session = new TerminalSession(this.#newShell(name, route), completers, write, columns, rows);
        session.openEditor = edit;
        session.onCommand = (command) => {
          session.onEnd = this.onRemoteCommand(name, command);
        };
        const left = new Promise<number>((resolve) => {
          session.onLeave = resolve;
        });
        return { left, input: (data) => session.input(data), close: () => session.close() };
      },
    };
  }

  #newShell(host: string, route?: ShellInterceptor): Shell {
    const shell = this.createShell(host, undefined, route);
    if (!shell) throw new Error(`no host is named ${host}`);
    return shell;
  }

  /**
   * Starts a command in the host's shell for scripts, which keeps its variables and directory from one command to the
   * next. After `limitSeconds` of virtual time it gets Ctrl-C, and it is left behind if that does not end it.
   */
  start(
    host: string,
    command: string,
    columns: number,
    limitSeconds?: number,
    { isTyped, ownShell, onOutput }: LineOptions = {},
  ): { ended: Promise<CommandResult>; interrupt(): void } | null {
    this.#addMissingHosts();
    const shell = ownShell ?? this.#shells.get(host) ?? this.createShell(host);
    if (!shell) return null;
    if (!ownShell) this.#shells.set(host, shell);
    const { driver } = this;
    const output = new CommandOutput(columns, onOutput);
    const source = new CancelSource();
    const interrupt = (): void => {
      source.abort();
      driver.touch();
    };
    driver.touch();
    const executed = shell.execute(command, {
      stdin: isTyped ? new UnattendedTerminal() : new TextInput(''),
      stdout: output.stream('stdout'),
      stderr: output.stream('stderr'),
      signal: source.signal,
    });

    const timers = new CancelSource();
    /** Resolves to true if the command is still running after this long. */
    const lastsFor = async (seconds: number): Promise<boolean> => {
      await driver.clock.sleep(seconds * 1000, timers.signal);
      // A command that ends at this very moment is in time.
      await driver.clock.sleep(0, timers.signal);
      return !timers.signal.aborted;
    };
    let timedOut = false;
    const enforceLimit = async (seconds: number): Promise<number> => {
      timedOut = await lastsFor(seconds);
      if (timedOut) interrupt();
      // A command that ignores Ctrl-C keeps its shell, so later commands get a copy.
      if ((await lastsFor(GRACE_SECONDS)) && this.#shells.get(host) === shell)
        this.#shells.set(host, new Shell(shell.host, programs, shell));
      return INTERRUPTED;
    };
    const ended = (limitSeconds === undefined ? executed : Promise.race([executed, enforceLimit(limitSeconds)]))
      .finally(() => timers.abort())
      .then((exit) => ({ exit, ...output.read(), timedOut }));
    return { ended, interrupt };
  }

  /** Runs a command to its end or its limit, advancing time as needed. */
  async run(
    host: string,
    command: string,
    columns: number,
    limitSeconds: number,
    options?: LineOptions,
  ): Promise<CommandResult> {
    const running = this.start(host, command, columns, limitSeconds, options);
    if (!running) throw new Error(`no host named ${host}`);
    const limit = this.driver.world.now + (limitSeconds + GRACE_SECONDS + 1) * 1_000_000;
    if (!(await this.driver.settle(running.ended, limit))) running.interrupt();
    return running.ended;
  }
}

function networkOf({ machines, links = [] }: Snapshot, name: string): MachineNetwork {
  const hostLinks = links.filter(({ from, to }) => from === name || to === name);
  const cutPeers = (isIncoming: boolean): { name: string; address: string }[] =>
    machines.filter((other) =>
      hostLinks.some(({ from, to, cut }) => cut && (isIncoming ? from : to) === other.name && other.name !== name),
    );
  const outgoing = hostLinks.filter(({ from }) => from === name);
  return {
    closedPorts: machines.find((machine) => machine.name === name)?.closedPorts ?? [],
    cutFrom: cutPeers(true),
    cutTo: cutPeers(false),
    quality: {
      delayMs: Math.max(defaultLink.delayMs, ...outgoing.map(({ delayMs }) => delayMs)),
      loss: Math.max(0, ...outgoing.map(({ loss }) => loss)),
    },
  };
}

/** Returns the first free address after the highest one in the first host's /24. It continues in the next /24. */
export function nextAddress(addresses: readonly string[]): string {
  const taken = new Set(addresses);
  const numbers = addresses.map((address) => address.split('.').map(Number));
  const [a = 192, b = 168, c = 99] = numbers[0] ?? [];
  let last = Math.max(100, ...numbers.filter((each) => each[2] === c).map((each) => each[3] ?? 0)) + 1;
  // A further /24 begins at .2, because .1 is its gateway.
  for (let subnet = c; ; subnet = (subnet + 1) % 256, last = 2)
    for (; last < 255; last++) if (!taken.has(`${a}.${b}.${subnet}.${last}`)) return `${a}.${b}.${subnet}.${last}`;
}

/** The daemon reads its labels and resources from this file whenever it restarts. */
function daemonJsonWith(engineLabels: StartHost['engineLabels'] = {}, resources?: StartHost['resources']): string {
  const labels = Object.entries(engineLabels).map(([key, value]) => `${key}=${value}`);
  const generic = resources?.map(({ kind, value }) => `${kind}=${value}`);
  return `${JSON.stringify({ labels, 'node-generic-resources': generic }, null, 2)}\n`;
}
