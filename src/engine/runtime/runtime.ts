/**
 * One machine's container runtime. It creates, starts, stops and removes containers. Each operation takes virtual time
 * and ends with `RuntimeHost.operationDone(token, ...)`. Images and volumes have their own stores, and the
 * `ImageLibrary` has the programs that run inside containers.
 * A start has three steps with timers between them: `start`, `wire` (the network) and `started` (the process). Each
 * timer carries `Container.run`, which grows at every start and exit, so that a timer of an earlier run has no effect.
 * A token is the caller's id for an operation. A process has one too, which gives its role: null for the main process,
 * `COMPANION`, the prefix `PROBE` for a health check, or else the token of the exec operation that started it.
 * When the main process exits, `processEnded` calls `noticeEnd`, which may wait for a timer (`exited`). That path,
 * a kill and a crash all lead to `ended`, which marks the container as exited.
 * Exit codes: 126 (cannot run), 127 (not found), 128 (the start failed) and 137 (killed).
 * Source: `moby: daemon/` (create, start, kill, stop, rm).
 *
 * Simplified: containers and images are written to disk instantly. A power loss only ends running containers, with exit
 * code 255, as the daemon reports after a host crash.
 */

import type { ArchiveEntry } from '../../lib/archive.ts';
import type { ParseResult } from '../../lib/go-template/parse-result.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { BindSourceState, NfsServer } from '../../protocol/host-files.ts';
import { hexId } from '../kernel/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds } from '../kernel/time.ts';
import {
  type Container,
  type ContainerConfig,
  type Image,
  isUp,
  type LogLine,
  type ProcessState,
  type Volume,
} from './container.ts';
import { cannotRemove, NETWORKING_FAILED } from './container-errors.ts';
import { ContainerFiles, type FileTree, fileNode, type MountedFile, type MountedTrees } from './container-files.ts';
import { finishLines, logText } from './container-log.ts';
import { CPU_TIMER, Cpu, type CpuState, initialCpu } from './cpu.ts';
import { costOf } from './cpu-cost.ts';
import { exitEvidence } from './exit-evidence.ts';
import { HealthChecks, PROBE } from './health-checks.ts';
import { withImageDefaults } from './image-defaults.ts';
import type { ImageLibrary, MainProcess } from './image-library.ts';
import { type ImageState, ImageStore } from './images.ts';
import { Mounts } from './mounts.ts';
import { networkFile } from './network-files.ts';
import { canRun, platformOfImage } from './platforms.ts';
import { Processes } from './processes.ts';
import type { ProcessMessage, Program } from './program.ts';
import { initialRegistry } from './registry.ts';
import { done, failed, type RuntimeHost, type RuntimeResult } from './runtime-host.ts';
import { fatalSignalNumber, signalName } from './signals.ts';
import { validateUser } from './users.ts';
import { validateCreate, validateExecFolder, validateStart } from './validate-config.ts';
import { volumeKind } from './volume-options.ts';
import { ANONYMOUS_VOLUME, VolumeStore } from './volumes.ts';
import { wrongPlatform } from './wrong-platform.ts';

const ANONYMOUS_NAME = /^[0-9a-f]{64}$/;
const CREATE_TIME = { least: milliseconds(60), most: milliseconds(180) };
/** Delay from a start request until the container has its network. The rest of the start follows. */
const WIRE_TIME: Micros = milliseconds(40);
const START_TIME = { least: milliseconds(120), most: milliseconds(320) };
const REMOVE_TIME: Micros = milliseconds(30);
const KILL_TIME: Micros = milliseconds(8);
/**
 * Minimum delay from a start until the daemon notices an exit. Measured: three of four updates to `exit 8` show the
 * task running.
 */
const NOTICE_TIME: Micros = milliseconds(150);
/** The time from a server's start until it has outgrown a limit that is too small. */
const OUTGROW_TIME: Micros = milliseconds(700);
/** Delay from an exec request to its first instruction. */
export const EXEC_TIME = { least: milliseconds(25), most: milliseconds(70) };

export interface RuntimeState extends ImageState {
  containers: Map<string, Container>;
  volumes: Map<string, Volume>;
  /** Bind-mounted host directories, by path. */
  bound: Record<string, FileTree>;
  /** Whether these directories and files exist on the host. */
  bindSources: Record<string, BindSourceState>;
  /** The host's NFS server. Null until it is first used. */
  nfs: NfsServer | null;
  /** Operations that wait for a container to stop. */
  stopWaiters: { id: string; token: string }[];
  nextPid: number;
  cpu: CpuState;
  /** Execs that are about to start, by token. */
  starting: Record<
    string,
    { container: string; run: number; argv: readonly string[]; options: ExecOptions; early: (string | null)[] }
  >;
}

/** The options of an exec. */
export interface ExecOptions {
  readonly env: readonly string[];
  /** Empty: the container's. */
  readonly workingDir: string;
  /** Empty or absent: the container's. */
  readonly user?: string;
  readonly tty: boolean;
  readonly stdin: boolean;
}

export function initialRuntime(): RuntimeState {
  return {
    containers: new Map(),
    images: new Map(),
    registry: initialRegistry(),
    volumes: new Map(),
    bound: {},
    bindSources: {},
    nfs: null,
    pulls: {},
    pullEnds: {},
    stopWaiters: [],
    nextPid: 2000,
    cpu: initialCpu(),
    starting: {},
  };
}

export class Runtime {
  readonly state: RuntimeState;
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly host: RuntimeHost;
  readonly library: ImageLibrary;
  readonly images: ImageStore;
  readonly volumes: VolumeStore;
  readonly mounts: Mounts;
  readonly health: HealthChecks;
  readonly cpu: Cpu;
  private readonly processes: Processes;

  constructor(kernel: Kernel, machine: string, state: RuntimeState, host: RuntimeHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.state = state;
    this.host = host;
    this.library = host.library;
    this.images = new ImageStore(kernel, machine, state, host);
    this.volumes = new VolumeStore(kernel, machine, state.volumes, host);
    this.mounts = new Mounts(machine, state, this.volumes, host);
    this.cpu = new Cpu(kernel, machine, state.cpu, {
      cores: () => host.cpus(),
      find: (id) => state.containers.get(id),
      costOf: (container) => costOf(container, host.inference?.state.costs),
      computed: (container, work) => this.processes.computed(container, work),
    });
    this.processes = new Processes(kernel, machine, host.network, {
      cpu: this.cpu,
      programNamed: host.library.programNamed,
      explainStandIn: host.library.explainStandIn,
      imitationOf: host.library.imitationOf,
      find: (id) => state.containers.get(id),
      image: (container) => this.images.ofContainer(container) ?? null,
      files: (container) => this.filesOf(container, true),
      allocate: (container, bytes, isExec) => this.allocate(container, bytes, isExec),
      architecture: () => host.architecture(),
      dependencies: () => host.outside.provisions.dependencies,
      capacity: () => ({ cpus: host.cpus(), memoryBytes: host.memoryBytes() }),
      pushed: (container) =>
        this.images.pushed([{ config: container.config, files: this.filesOf(container) }]).map(([name]) => name),
      inference: host.inference,
      finishesOn: (container, signal, target) =>
        !kernel.earlier.includes('briefConnections') &&
        (target === 'server' || !this.hasShellInFront(container)) &&
        host.library.finishesOn(container, this.images.ofContainer(container), signal),
      isLocked: (file) => host.isLocked?.(file) ?? false,
      swarmStore: (container) => host.swarmStore?.(container) ?? null,
      written: (...output) => this.written(...output),
      ended: (container, process, code) => this.processEnded(container, process, code),
    });
    this.health = new HealthChecks(kernel, this.processes, {
      library: host.library,
      find: (id) => state.containers.get(id),
      schedule: (delay, kind, data) => this.schedule(delay, kind, data),
      event: (container, action, more) => this.event(container, action, more),
      clockRate: () => kernel.rateOf(machine),
      changed: (container) => this.healthChanged(container),
    });
  }

  get earlier(): Kernel['earlier'] {
    return this.kernel.earlier;
  }

  // ---- lookups

  /** By full id, name, or unique id prefix. */
  find(ref: string): Container | undefined {
    const { containers } = this.state;
    const exact = containers.get(ref);
    if (exact) return exact;
    const name = ref.replace(/^\//, '');
    const matches: Container[] = [];
    for (const container of containers.values()) {
      if (container.config.name === name) return container;
      if (/^[0-9a-f]+$/.test(ref) && container.id.startsWith(ref)) matches.push(container);
    }
    return matches.length === 1 ? matches[0] : undefined;
  }

  /**
   * Returns a task's container, if it has one.
   * Simplified: this also finds a renamed container. A real agent looks it up by name, and leaves it running when the
   * task is gone.
   */
  ofTask(taskId: string): Container | undefined {
    for (const container of this.state.containers.values()) if (container.taskId === taskId) return container;
    return undefined;
  }

  /** Returns Docker's error if a container has this name, or null. */
  nameConflict(name: string): string | null {
    for (const { id, config } of this.state.containers.values())
      if (config.name === name)
        return `Conflict. The container name "/${name}" is already in use by container "${id}". You have to remove (or rename) that container to be able to reuse that name.`;
    return null;
  }

  // ---- containers

  /** Creates a container from a local image. Its name must be unique. */
  create(config: ContainerConfig, taskId: string | null): RuntimeResult<Container> {
    const image = this.images.find(config.image);
    if (!image) return failed('not-found', `No such image: ${config.image}`);
    const problem = validateCreate(config, this.host.cpus(), this.mounts.sources(), this.host.outside.provisions);
    if (problem !== null) return failed('invalid', problem);
    if (this.host.isDiskFull?.()) {
      const layer = hexId(this.kernel.random('container-ids'));
      return failed('no-space', `mkdir /var/lib/docker/overlay2/${layer}-init: no space left on device`);
    }
    const taken = this.nameConflict(config.name);
    if (taken !== null) return failed('conflict', taken);
    const id = hexId(this.kernel.random('container-ids', subjectOf(config.name, taskId)));
    const container: Container = {
      id,
      config: {
        ...withImageDefaults(config, image),
        hostname: config.hostname || (config.mode === 'host' ? this.machine : id.slice(0, 12)),
        mounts: this.mountsOf(config, image),
        ...(image.env && { env: mergedEnv(image.env, config.env) }),
        workingDir: config.workingDir || (image.workingDir ?? ''),
      },
      imageId: image.id,
      state: 'created',
      exitCode: 0,
      error: '',
      oomKilled: false,
      pid: 0,
      createdAt: this.kernel.now,
      startedAt: null,
      finishedAt: null,
      health: { status: 'none', failingStreak: 0 },
      taskId,
      run: 0,
      attached: { interfaces: [], ports: [] },
      stoppedByUser: false,
      restarts: 0,
      processes: [],
      listening: [],
      nextProcess: 1,
      // Simplified: the files of a locally built image are copied into the container's layer.
      files: { ...image.files },
      unfinished: { stdout: '', stderr: '' },
      logs: [],
    };
    this.state.containers.set(id, container);
    for (const { type, source } of config.mounts)
      if (type === 'bind' && source.startsWith('/')) this.state.bindSources[source] ??= 'assumed';
    this.makeVolumes(container);
    this.event(container, 'create');
    return { ok: true, value: container };
  }

  /** Starts a task's container with its secrets and configs. If `files` is an error, the start fails with it. */
  startWith(container: Container, files: ParseResult<MountedFile[]>, token: string): void {
    if (!files.ok) return this.failToRun(container, files.message, 128, token);
    container.config = { ...container.config, files: files.value };
    this.start(container.id, token);
  }

  /** Starts a container that is not running. */
  start(id: string, token: string): void {
    const container = this.state.containers.get(id);
    if (!container) return this.host.operationDone(token, failed('not-found', `No such container: ${id}`));
    if (container.state === 'running') return this.host.operationDone(token, done());
    container.run++;
    this.schedule(WIRE_TIME, 'runtime.timer', { id, run: container.run, kind: `${WIRE}${token}` });
  }

  /**
   * Attaches the network before the process is created, so other nodes may learn of the container while it is starting.
   */
  private wire(id: string, run: number, token: string): void {
    const container = this.state.containers.get(id);
    if (container?.run !== run) return this.host.operationDone(token, failed('conflict', STOPPED));
    const problem = this.host.interfaces?.attach(container) ?? null;
    if (problem === null) {
      const left = this.between('runtime', START_TIME) - WIRE_TIME;
      return this.schedule(left, 'runtime.started', { id, run, token });
    }
    container.error = `${NETWORKING_FAILED}: ${problem}`;
    container.exitCode = 128;
    this.host.operationDone(token, failed('conflict', container.error));
  }

  started(id: string, run: number, token: string): void {
    const container = this.state.containers.get(id);
    if (!container || container.run !== run || container.state === 'running')
      return this.host.operationDone(token, failed('conflict', STOPPED));
    const image = this.images.ofContainer(container);
    if (!image) return this.host.operationDone(token, failed('not-found', `No such image: ${container.config.image}`));
    const problem =
      this.mounts.prepare(container, () => this.imageTree(container)) ??
      validateStart(this.library, container.config, image, this.earlier);
    if (problem !== null) return this.failToRun(container, problem, 128, token);
    const { program, argv, refusal } = this.mainProcessOf(container, image);
    if (refusal) return this.failToRun(container, refusal.text, refusal.status, token);
    container.state = 'running';
    container.pid = this.state.nextPid++;
    if (container.taskId !== null && container.startedAt !== null) container.isRerun = true;
    container.startedAt = this.kernel.now;
    container.finishedAt = null;
    container.exitCode = 0;
    container.oomKilled = false;
    container.health = { status: container.config.health ? 'starting' : 'none', failingStreak: 0 };
    const lacked = this.host.dataLedger?.starting(this.machine, container);
    this.kernel.begin('container.started', this.machine, this.objectsOf(container), {
      name: container.config.name,
      image: container.config.image,
      ...(lacked && { missing: lacked }),
    });
    this.mounts.report(container, 'mount');
    this.event(container, 'start');
    this.launch(container, image, { program, argv });
    this.host.operationDone(token, done());
  }

  /** Takes a container that counts as running, gives it new anonymous volumes, and starts its processes at once. */
  adopt(container: Container, main: MainProcess): void {
    const image = this.images.ofContainer(container)!;
    container.config.mounts = this.mountsOf({ ...container.config, mounts: [] }, image);
    this.state.containers.set(container.id, container);
    this.makeVolumes(container);
    this.launch(container, image, main);
  }

  /** Starts the main process, its companion if the library has one, and the health checks. */
  private launch(container: Container, image: Image, { program, argv }: Pick<MainProcess, 'program' | 'argv'>): void {
    const { id, run } = container;
    // A server with records, or any container with a writable mount, may hold data that its successor will lack.
    if (program.records || container.config.mounts.some(({ readOnly }) => !readOnly)) this.watchData(container);
    const ofImage = container.config.entrypoint.length > 0 ? [] : image.entrypoint;
    const process = this.runsHere(container, image)
      ? this.processes.start(container, program, argv, null)
      : this.processes.start(container, wrongPlatform as Program, [...ofImage, ...argv], null);
    if (this.unmetNeed(container) > 0) this.schedule(OUTGROW_TIME, 'runtime.timer', { id, run, kind: OUTGROWN });
    for (const text of container.early?.splice(0) ?? []) this.processes.input(container, process, text);
    const companion = this.library.companion(container.config);
    if (companion) this.processes.start(container, companion, [], COMPANION);
    this.cpu.review(container);
    this.health.scheduleNext(container);
  }

  /** Returns false, and traces why, if the image is for another architecture. */
  private runsHere(container: Container, image: Image): boolean {
    const architecture = this.host.architecture();
    if (canRun(architecture, image)) return true;
    const data = { name: container.config.name, platform: platformOfImage(image), architecture };
    this.kernel.begin('container.wrong-platform', this.machine, this.objectsOf(container), data);
    return false;
  }

  /** Returns the memory that the image's server needs if the container's limit is below it, and otherwise 0. */
  private unmetNeed(container: Container, main?: ProcessState): number {
    const { config } = container;
    const image = config.memoryBytes > 0 && this.images.ofContainer(container);
    const need = image ? this.library.memoryNeed(config, image, main) : 0;
    return need > config.memoryBytes ? need : 0;
  }

  /** Kills a server that has outgrown its limit. */
  private outgrown(id: string, run: number): void {
    const container = this.state.containers.get(id);
    const main = container?.run === run ? container.processes[0] : undefined;
    if (!container || !main || main.ending) return;
    const need = this.unmetNeed(container, main);
    if (need > 0 && !this.allocate(container, need)) this.ended(container, 137);
  }

  /** Returns false if the kernel kills the process that asks for this much memory. `moby: daemon/monitor.go` */
  private allocate(container: Container, bytes: number, isExec = false): boolean {
    const { name, memoryBytes: limitBytes } = container.config;
    if (bytes <= Math.min(limitBytes || Number.POSITIVE_INFINITY, this.host.memoryBytes())) return true;
    container.oomKilled = true;
    const data = { name, limitBytes, neededBytes: Number.isFinite(bytes) ? bytes : null, ...(isExec && { isExec }) };
    this.kernel.begin('container.out-of-memory', this.machine, this.objectsOf(container), data);
    this.event(container, 'oom');
    return false;
  }

  mainProcessOf(container: Container, image: Image): MainProcess {
    const { config } = container;
    return this.library.mainProcess({ config, image, files: this.filesOf(container), earlier: this.kernel.earlier });
  }

  /** Fails a start whose program cannot run. The container stays in its created state. */
  private failToRun(container: Container, why: string, exitCode: number, token: string): void {
    this.giveUpStart(container);
    container.error = why;
    container.exitCode = exitCode;
    this.host.operationDone(token, failed('invalid', why));
  }

  /** Sends a stop signal, and KILL after the grace period. */
  stop(container: Container, grace: Micros | null, token: string): void {
    const { id } = container;
    if (!isUp(container)) {
      this.giveUpStart(container);
      return this.host.operationDone(token, done());
    }
    this.state.stopWaiters.push({ id, token });
    const signal = container.config.stopSignal || 'SIGTERM';
    const wait = grace ?? container.config.stopGrace;
    const { now } = this.kernel;
    const { stopping, startedAt } = container;
    // Of two stops in one run, the earlier kill counts.
    if (!stopping || stopping.since < (startedAt ?? 0) || now + wait < stopping.killAt)
      container.stopping = { signal: `SIG${signalName(signal)}`, since: now, killAt: now + wait };
    this.signal(container, signal);
    if (container.state === 'running') this.schedule(wait, 'runtime.grace-over', { id, run: container.run });
  }

  /** Returns true if the container's signals go to a shell, and not to the server that it has started. */
  hasShellInFront(container: Container): boolean {
    return this.library.hasShellInFront(container) && !this.kernel.earlier.includes('lenientConnections');
  }

  /** Returns how long the container's server keeps an idle HTTP connection, or undefined if it sets no known limit. */
  keepAliveOf(id: string): Micros | undefined {
    const container = this.state.containers.get(id);
    return container && this.library.keepAliveOf(container, this.images.ofContainer(container));
  }

  isBacklogFull(id: string, port: number): boolean {
    const { listening, processes } = this.state.containers.get(id)!;
    const owner = listening.find((socket) => socket.port === port)?.process;
    const { program } = processes.find(({ number }) => number === owner) ?? {};
    return Boolean(program?.state && this.library.programNamed(program.name).isBacklogFull?.(program.state));
  }

  /** Cancels a start in progress. */
  private giveUpStart(container: Container): void {
    container.run++;
    this.host.interfaces?.detach(container);
  }

  graceOver(id: string, run: number): void {
    const container = this.state.containers.get(id);
    if (container?.run === run && isUp(container)) this.signal(container, 'SIGKILL');
  }

  /** Signals the main process. A paused container is resumed to handle that. `moby: daemon/kill.go killWithSignal` */
  signal(container: Container, name: string): void {
    if (container.state === 'paused') this.pause(container, false);
    const signal = signalName(name);
    if (signal === 'KILL') {
      this.event(container, 'kill', { signal: '9' });
      this.schedule(KILL_TIME, 'runtime.exited', { id: container.id, run: container.run, code: 137 });
      return;
    }
    this.event(container, 'kill', { signal: String(fatalSignalNumber(signal) ?? signal) });
    this.processes.signal(container, signal);
  }

  /** Makes the main process exit now with this code, as if it had crashed. */
  crash(id: string, exitCode: number): RuntimeResult {
    const container = this.state.containers.get(id);
    if (!container) return failed('not-found', `No such container: ${id}`);
    if (!isUp(container)) return failed('conflict', `container ${id} is not running`);
    this.ended(container, exitCode);
    return done();
  }

  /** Removes a container; with `force` it is killed first. */
  remove(id: string, force: boolean, token: string, volumes = false): void {
    const container = this.state.containers.get(id);
    if (!container) return this.host.operationDone(token, failed('not-found', `No such container: ${id}`));
    if (isUp(container)) {
      if (!force) return this.host.operationDone(token, failed('conflict', cannotRemove(container, id)));
      this.ended(container, 137);
    }
    container.state = 'removing';
    this.giveUpStart(container);
    this.schedule(REMOVE_TIME, 'runtime.removed', { id, token, volumes });
  }

  removed(id: string, token: string, volumes: boolean): void {
    const container = this.state.containers.get(id);
    if (container) {
      this.state.containers.delete(id);
      if (volumes)
        for (const { type, source } of container.config.mounts)
          if (type === 'volume' && ANONYMOUS_NAME.test(source)) this.volumes.remove(source);
      this.event(container, 'destroy');
      this.kernel.emit('container.removed', this.machine, this.objectsOf(container), { name: container.config.name });
    }
    this.host.operationDone(token, done());
  }

  /** Returns how long creating a container takes. The caller waits that long before `create`. */
  createTime(): Micros {
    return this.between('runtime', CREATE_TIME);
  }

  /**
   * Runs a command in a running container. Its output goes to `RuntimeHost.output(token, ...)`, its exit code to
   * `operationDone`.
   */
  exec(
    id: string,
    argv: readonly string[],
    token: string,
    { env, workingDir, user = '', tty, stdin }: ExecOptions,
  ): void {
    const container = this.state.containers.get(id);
    if (!container) return this.host.operationDone(token, failed('not-found', `No such container: ${id}`));
    if (container.state !== 'running')
      return this.host.operationDone(token, failed('conflict', `container ${id} is not running`));
    this.state.starting[token] = {
      container: id,
      run: container.run,
      argv,
      options: { env: [...env], workingDir, user, tty, stdin },
      early: [],
    };
    this.schedule(this.between('exec', EXEC_TIME), 'runtime.timer', {
      id,
      run: container.run,
      kind: `${BEGIN}${token}`,
    });
  }

  /** Ends an exec whose client has disconnected. Simplified: Docker lets it keep running. */
  endExec(token: string): void {
    delete this.state.starting[token];
    for (const container of this.state.containers.values()) {
      const process = container.processes.find((one) => one.token === token);
      if (process) this.processes.end(container, process, 137);
    }
  }

  /** Writes to an exec's stdin. Null means end of input. */
  execInput(token: string, text: string | null): void {
    const starting = this.state.starting[token];
    if (starting) starting.early.push(text);
    for (const container of this.state.containers.values())
      for (const process of container.processes)
        if (process.token === token) this.processes.input(container, process, text);
  }

  /** Writes to the stdin of a container's main process. Null means end of input. */
  containerInput(id: string, text: string | null): void {
    const container = this.state.containers.get(id);
    if (!container) return;
    const process = container.processes.find(({ token }) => token === null);
    if (process) this.processes.input(container, process, text);
    else container.early = [...(container.early ?? []), text];
  }

  private beginExec(token: string): void {
    const starting = this.state.starting[token];
    delete this.state.starting[token];
    if (!starting) return;
    const container = this.state.containers.get(starting.container);
    if (container?.state !== 'running' || container.run !== starting.run)
      return this.host.operationDone(token, failed('conflict', `container ${starting.container} is not running`));
    const image = this.images.ofContainer(container);
    const refuse = (problem: string, status: number): void => {
      this.host.output(token, 'stdout', `${problem}\r\n`);
      this.host.operationDone(token, { ok: true, value: status });
    };
    const { user = '', workingDir } = starting.options;
    const userProblem = image && validateUser(this.library, image, this.earlier, user);
    if (userProblem) return refuse(userProblem, 126);
    // Docker has created the container's own working directory.
    const isChecked =
      workingDir !== '' && workingDir !== container.config.workingDir && !this.earlier.includes('lenientDirectories');
    const folderProblem = isChecked && validateExecFolder(this.filesOf(container), workingDir);
    if (folderProblem) return refuse(folderProblem.text, folderProblem.status);
    this.watchData(container);
    const options = { ...starting.options, isExec: true } as const;
    const process = this.processes.start(container, this.library.commandProgram, starting.argv, token, options);
    for (const text of starting.early) this.processes.input(container, process, text);
  }

  /** Delivers a network message to a process of this container. */
  deliver(id: string, message: ProcessMessage): void {
    this.processes.deliver(id, message);
  }

  /** Stops all containers for a graceful daemon shutdown, and removes all task containers, including exited ones. */
  stopAll(): void {
    for (const container of [...this.state.containers.values()]) {
      if (isUp(container)) this.ended(container, 0);
      if (container.taskId) this.removed(container.id, 'daemon-stop', true);
    }
  }

  /** Reports that a container may come to hold data, which the next task of its slot would then be compared with. */
  watchData(container: Container): void {
    if (isUp(container)) this.host.dataLedger?.watch(this.machine, container);
  }

  /** Takes stock of the running containers' data at the moment of a power loss. */
  losingPower(): void {
    for (const container of this.state.containers.values()) if (isUp(container)) this.noteData(container);
  }

  private noteData(container: Container): void {
    this.host.dataLedger?.ending(container, this.kernel.now);
  }

  /** Drops pending operations and their waiters after the daemon has stopped. */
  dropPendingWork(): void {
    this.state.pulls = {};
    this.state.pullEnds = {};
    this.state.stopWaiters = [];
    this.state.starting = {};
    for (const container of this.state.containers.values())
      if (container.state === 'removing') container.state = 'dead';
  }

  /** Marks running containers as exited after a power loss. The daemon does not know their real exit codes. */
  foundAfterPowerLoss(at: Micros): void {
    this.state.cpu.accounts.clear();
    for (const container of this.state.containers.values()) {
      container.run++;
      if (!isUp(container)) continue;
      container.state = 'exited';
      container.exitCode = 255;
      container.finishedAt = at;
      delete container.heldTimers;
      delete container.heldMessages;
      container.processes = [];
      container.listening = [];
      container.pid = 0;
    }
  }

  /** Handles a timer of a process, an exec or a health check. */
  timer(id: string, run: number, kind: string): void {
    if (kind.startsWith(BEGIN)) this.beginExec(kind.slice(BEGIN.length));
    else if (kind === CPU_TIMER) this.cpu.tick();
    else if (kind === OUTGROWN) this.outgrown(id, run);
    else if (kind.startsWith(WIRE)) this.wire(id, run, kind.slice(WIRE.length));
    else if (kind.startsWith(PROBE)) this.health.timedOut(kind);
    else this.processes.timer(id, run, kind);
  }

  /** Changes resource limits or the restart policy. */
  update(
    container: Container,
    change: Partial<Pick<ContainerConfig, 'memoryBytes' | 'nanoCpus' | 'restart' | 'restartTries'>>,
  ): void {
    container.config = { ...container.config, ...change };
    this.event(container, 'update');
  }

  rename(container: Container, name: string): void {
    container.config = { ...container.config, name };
    this.event(container, 'rename');
  }

  /**
   * Replaces a container's networks, whether it runs or not. An empty list disconnects it. Returns Docker's error
   * if that fails, and nothing changes then.
   */
  setNetworks(container: Container, networks: ContainerConfig['networks']): string | null {
    const { config } = container;
    container.config = { ...config, networks, offline: networks.length === 0 };
    const problem = isUp(container) ? (this.host.interfaces?.rewire(container) ?? null) : null;
    if (problem !== null) container.config = config;
    return problem;
  }

  /** Pauses a running container, or unpauses a paused one. Simplified: an answer that it was waiting for still reaches it. */
  pause(container: Container, paused: boolean): void {
    container.state = paused ? 'paused' : 'running';
    this.cpu.review(container);
    if (paused) this.health.paused(container);
    else this.processes.resume(container);
    this.event(container, paused ? 'pause' : 'unpause');
  }

  /** Returns a container's mounts, naming anonymous volumes and adding the image's `VOLUME`s. */
  private mountsOf(config: ContainerConfig, image: Image): ContainerConfig['mounts'] {
    const configured = config.mounts.map((mount) => ({ ...mount, target: mount.target.replace(/(?<=.)\/+$/, '') }));
    const fromImage = image.volumes
      .filter((target) => !configured.some((mount) => mount.target === target))
      .map((target) => ({ type: 'volume', source: '', target, readOnly: false }));
    return [...configured, ...fromImage].map((mount) =>
      mount.type === 'volume' && mount.source === '' ? { ...mount, source: this.newVolumeName() } : mount,
    );
  }

  private newVolumeName(): string {
    return hexId(this.kernel.random('volume-names'));
  }

  private makeVolumes(container: Container): void {
    for (const mount of container.config.mounts) {
      const {
        type,
        source,
        labels,
        options = {},
        driver = String(container.config.carried?.VolumeDriver || 'local'),
      } = mount;
      if (type !== 'volume') continue;
      const mark: Record<string, string> = ANONYMOUS_NAME.test(source) ? { [ANONYMOUS_VOLUME]: '' } : {};
      const wanted = { labels: { ...labels, ...mark }, options, driver };
      const volume = this.volumes.ensure(source, wanted, this.objectsOf(container));
      if (volumeKind(volume) === 'plain') this.mounts.populate(mount, () => this.imageTree(container));
    }
  }

  /** Returns the files that a container has without its mounts. */
  private imageTree(container: Container): FileTree {
    const { config, files } = container;
    const texts = Object.entries(this.library.filesOf(config, this.images.ofContainer(container) ?? null));
    return { ...Object.fromEntries(texts.map(([path, text]) => [path, fileNode(text, this.kernel.now)])), ...files };
  }

  // ---- internals

  private healthChanged(container: Container): void {
    this.kernel.begin('container.health', this.machine, this.objectsOf(container), {
      status: container.health.status,
      name: container.config.name,
    });
    this.event(container, `health_status: ${container.health.status}`);
    this.host.healthChanged(container);
  }

  /** Ends the container after a delayed exit, a kill or its companion's exit, unless that run is already over. */
  exited(id: string, run: number, code: number): void {
    const container = this.state.containers.get(id);
    if (container?.run === run && isUp(container)) this.ended(container, code);
  }

  /** Ends the container, but no sooner than `NOTICE_TIME` after its start. Until then it is reported as running. */
  private noticeEnd(container: Container, code: number): void {
    const left = (container.startedAt ?? 0) + NOTICE_TIME - this.kernel.now;
    if (left <= 0) this.ended(container, code);
    else this.schedule(left, 'runtime.exited', { id: container.id, run: container.run, code });
  }

  /** Marks the container as exited, releases its processes and network, and answers those who wait for its stop. */
  private ended(container: Container, code: number): void {
    this.noteData(container);
    container.state = 'exited';
    delete container.heldTimers;
    delete container.heldMessages;
    container.exitCode = code;
    container.finishedAt = this.kernel.now;
    container.pid = 0;
    this.processes.endAll(container);
    this.cpu.review(container);
    for (const line of finishLines(container, this.kernel.now)) this.host.logged(container, line);
    container.run++;
    this.kernel.begin('container.exited', this.machine, this.objectsOf(container), {
      name: container.config.name,
      exitCode: code,
      ...exitEvidence(container),
    });
    this.event(container, 'die', { exitCode: String(code) });
    this.mounts.report(container, 'unmount');
    this.host.interfaces?.detach(container);
    this.host.containerExited(container);
    const waiting = this.state.stopWaiters.filter((waiter) => waiter.id === container.id);
    this.state.stopWaiters = this.state.stopWaiters.filter((waiter) => waiter.id !== container.id);
    if (waiting.length > 0) this.event(container, 'stop');
    for (const { token } of waiting) this.host.operationDone(token, done());
  }

  /**
   * Handles a process's exit. Its token tells its kind, and is null for the main process. It is not called for the main
   * process of a container that is ended from outside.
   */
  private processEnded(container: Container, process: ProcessState, code: number): void {
    const { token } = process;
    // The container has already dropped the process, whose state is the server's memory.
    if (token === null) this.noteData({ ...container, processes: [process] });
    if (token === null) this.noticeEnd(container, code);
    else if (token === COMPANION) this.exited(container.id, container.run, code);
    else if (token.startsWith(PROBE)) this.health.probed(container, code);
    else this.host.operationDone(token, { ok: true, value: code });
  }

  /** Routes output: an exec's to its client, a health check's to its result, and the main process's to the log. */
  private written(
    container: Container,
    process: ProcessState,
    stream: LogLine['stream'],
    text: string,
    fact?: CommandFact,
  ): void {
    if (process.token !== null) {
      if (!process.token.startsWith(PROBE)) this.host.output(process.token, stream, text, fact);
      else if (container.probing) {
        container.probing.output += text;
        if (fact) container.probing.lastGap = fact;
      }
      return;
    }
    this.host.wrote?.(container, stream, text, fact);
    for (const line of logText(container, stream, text, this.kernel.now)) this.host.logged(container, line);
  }

  /** Stores the files at a bind-mounted host path. A file that is itself the mount source has no relative path. */
  writeHostFiles(source: string, entries: readonly ArchiveEntry[]): void {
    const tree = (this.state.bound[source] ??= {});
    for (const { path, text, mode } of entries)
      tree[`/${path}`] = { text, mode, uid: '0', gid: '0', writtenAt: this.kernel.now };
  }

  /** The files that a container sees. Simplified: only its own processes (`waits`) notice the loss of an NFS server. */
  filesOf(container: Container, waits = false): ContainerFiles {
    const mounted: MountedTrees = (mount, opens) => this.mounts.rootOf(mount, waits && opens);
    const { config } = container;
    return new ContainerFiles(container, mounted, this.kernel.now, () =>
      this.library.filesOf(config, this.images.ofContainer(container) ?? null),
    );
  }

  /** Returns `/etc/hosts`, `/etc/hostname` or `/etc/resolv.conf`, which are empty until the first start. Null for other paths. */
  networkFileOf(container: Container, path: string): string | null {
    const { config, startedAt } = container;
    const text = networkFile({ config, hostname: config.hostname, network: this.host.network.info(container) }, path);
    return text !== null && startedAt === null ? '' : text;
  }

  private event(container: Container, action: string, more: Readonly<Record<string, string>> = {}): void {
    const { name, image, labels } = container.config;
    this.host.event({
      type: 'container',
      action,
      id: container.id,
      attributes: { ...labels, image, name, ...more },
    });
  }

  private objectsOf(container: Container): `${string}:${string}`[] {
    const objects: `${string}:${string}`[] = [`container:${container.id}`, `machine:${this.machine}`];
    if (container.taskId) objects.push(`task:${container.taskId}`);
    return objects;
  }

  private between(purpose: string, range: { least: Micros; most: Micros }): Micros {
    return this.kernel.random(purpose, this.machine).between(range.least, range.most);
  }

  private schedule(delay: Micros, kind: string, data: Readonly<Record<string, unknown>>): void {
    this.kernel.schedule(delay, kind, this.machine, { machine: this.machine, ...data });
  }
}

/** Prefixes of the timers and tokens that do not belong to a process. */
const BEGIN = 'begin/';
const WIRE = 'wire/';
const OUTGROWN = 'outgrown';

/** The token of the process that runs beside the main one. */
const COMPANION = 'companion';

const STOPPED = 'container was stopped while it started';

/** The container's variables override the image's. `moby: daemon/commit.go merge` */
function mergedEnv(ofImage: readonly string[], own: readonly string[]): string[] {
  const names = new Set(own.map((entry) => entry.split('=')[0]));
  return [...ofImage.filter((entry) => !names.has(entry.split('=')[0])), ...own];
}

/** Names a container in the decision log: `web.2` for a task's. */
function subjectOf(name: string, taskId: string | null): string {
  return taskId === null ? name : name.replace(`.${taskId}`, '');
}
