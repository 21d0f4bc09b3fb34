/**
 * The container runtime of one machine: containers and what runs in them; images and volumes have stores of their own. It creates, starts,
 * stops and removes; each takes virtual time, and ends with `RuntimeHost.operationDone(token, ...)`. What a container does inside is a
 * program.
 * Source: `moby: daemon/` (create, start, kill, stop, rm).
 *
 * Simplified: containers and images are on the disk at once; only what runs is lost with the power (exit code 255, as a daemon
 * finds it after a crash of the host).
 */

import type { ArchiveEntry } from '../../lib/archive.ts';
import type { ParseResult } from '../../lib/go-template/parse-result.ts';
import type { Micros } from '../../protocol/events.ts';
import { extended } from '../kernel/extended.ts';
import { hexId } from '../kernel/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import {
  type Container,
  type ContainerConfig,
  type Image,
  isUp,
  type LogLine,
  type ProcessState,
  type Volume,
} from './container.ts';
import { ContainerFiles, type FileTree, type MountedFile } from './container-files.ts';
import { finishLines, logText } from './container-log.ts';
import { HealthChecks, PROBE } from './health-checks.ts';
import { type ImageState, ImageStore } from './images.ts';
import { Processes } from './processes.ts';
import { commandFor, programFor } from './programs/catalogue.ts';
import { filesOfImage } from './programs/image-files.ts';
import type { ProcessMessage } from './programs/program.ts';
import { deadlyNumber, signalName } from './programs/signals.ts';
import { initialRegistry } from './registry.ts';
import { done, failed, type RuntimeHost, type RuntimeResult } from './runtime-host.ts';
import { userTrouble } from './users.ts';
import { creationTrouble, startTrouble } from './validate-config.ts';
import { ANONYMOUS_VOLUME, VolumeStore } from './volumes.ts';

const ANONYMOUS_NAME = /^[0-9a-f]{64}$/;
const CREATE_TIME = { least: milliseconds(60), most: milliseconds(180) };
/** From asking for a start to a network; the rest of the start comes after it. */
const WIRE_TIME: Micros = milliseconds(40);
const START_TIME = { least: milliseconds(120), most: milliseconds(320) };
const REMOVE_TIME: Micros = milliseconds(30);
const KILL_TIME: Micros = milliseconds(8);
/** From a start to the daemon's notice of an end, at least. Measured: three of four updates to `exit 8` show the task running. */
const NOTICE_TIME: Micros = milliseconds(150);
/** From asking for a command in a container to its first instruction. */
const EXEC_TIME = { least: milliseconds(25), most: milliseconds(70) };
/** `moby: container.go defaultStopTimeout` */
export const DEFAULT_STOP_GRACE: Micros = seconds(10);

export interface RuntimeState extends ImageState {
  containers: Map<string, Container>;
  volumes: Map<string, Volume>;
  /** Folders of the host that containers have mounted, by path. */
  bound: Record<string, FileTree>;
  /** Who waits for a container to stop. */
  stopWaiters: { id: string; token: string }[];
  nextPid: number;
  /** Commands about to begin, by token. */
  starting: Record<
    string,
    { container: string; run: number; argv: readonly string[]; options: ExecOptions; early: (string | null)[] }
  >;
}

/** How a command is run beside a container's main process. */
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
    pulls: {},
    stopWaiters: [],
    nextPid: 2000,
    starting: {},
  };
}

export class Runtime {
  readonly state: RuntimeState;
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly host: RuntimeHost;
  readonly images: ImageStore;
  readonly volumes: VolumeStore;
  readonly health: HealthChecks;
  private readonly processes: Processes;

  constructor(kernel: Kernel, machine: string, state: RuntimeState, host: RuntimeHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.state = state;
    this.host = host;
    this.images = new ImageStore(kernel, machine, state, host);
    this.volumes = new VolumeStore(kernel, machine, state.volumes, host);
    this.processes = new Processes(kernel, machine, host.network, {
      find: (id) => state.containers.get(id),
      image: (container) => this.images.find(container.config.image) ?? null,
      storage: (container, path) => this.storage(container, path),
      files: (container) => this.filesOf(container),
      pushed: () => Object.keys(state.registry.pushed),
      written: (container, process, stream, text) => this.written(container, process, stream, text),
      ended: (container, process, code) => this.processEnded(container, process, code),
    });
    this.health = new HealthChecks(kernel, this.processes, {
      find: (id) => state.containers.get(id),
      schedule: (delay, kind, data) => this.schedule(delay, kind, data),
      event: (container, action, more) => this.event(container, action, more),
      changed: (container) => this.healthChanged(container),
    });
  }

  // ---- looking things up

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
   * The container of a task, if there is one.
   * Simplified: also one that was renamed; a real agent goes by the name, and leaves such a container running when its task is gone.
   */
  ofTask(taskId: string): Container | undefined {
    for (const container of this.state.containers.values()) if (container.taskId === taskId) return container;
    return undefined;
  }

  // ---- containers

  /** Makes a container of an image that the host has. Names are unique. */
  create(config: ContainerConfig, taskId: string | null): RuntimeResult<Container> {
    const image = this.images.find(config.image);
    if (!image) return failed('not-found', `No such image: ${config.image}`);
    const trouble = creationTrouble(config, this.host.cpus());
    if (trouble !== null) return failed('invalid', trouble);
    if (this.host.isDiskFull?.()) {
      const layer = hexId(this.kernel.random('container-ids'));
      return failed('no-space', `mkdir /var/lib/docker/overlay2/${layer}-init: no space left on device`);
    }
    for (const other of this.state.containers.values()) {
      if (other.config.name === config.name) {
        return failed(
          'conflict',
          `Conflict. The container name "/${config.name}" is already in use by container "${other.id}". You have to remove (or rename) that container to be able to reuse that name.`,
        );
      }
    }
    const id = hexId(this.kernel.random('container-ids', subjectOf(config.name, taskId)));
    const container: Container = {
      id,
      config: {
        ...config,
        hostname: config.hostname || id.slice(0, 12),
        mounts: this.mountsOf(config, image),
        ...(image.env && { env: [...image.env, ...config.env] }),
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
      layer: {},
      // Simplified: files of an image that was made here are the container's own.
      files: { ...image.files },
      unfinished: { stdout: '', stderr: '' },
      logs: [],
    };
    this.state.containers.set(id, container);
    this.makeVolumes(container);
    this.event(container, 'create');
    return { ok: true, value: container };
  }

  /** Starts a task's container with its secrets and configs; where those cannot be had, the start fails for that reason. */
  startWith(container: Container, files: ParseResult<MountedFile[]>, token: string): void {
    if (!files.ok) return this.failToRun(container, files.message, 128, token);
    container.config = extended(container.config, { files: files.value });
    this.start(container.id, token);
  }

  /** Starts a container that does not run. */
  start(id: string, token: string): void {
    const container = this.state.containers.get(id);
    if (!container) return this.host.operationDone(token, failed('not-found', `No such container: ${id}`));
    if (container.state === 'running') return this.host.operationDone(token, done());
    container.run++;
    this.schedule(WIRE_TIME, 'runtime.timer', { id, run: container.run, kind: `${WIRE}${token}` });
  }

  /** The container has its network before its process is made: others may already hear of it while it still starts. */
  private wire(id: string, run: number, token: string): void {
    const container = this.state.containers.get(id);
    if (container?.run !== run) return this.host.operationDone(token, failed('conflict', STOPPED));
    const trouble = this.host.interfaces?.attach(container) ?? null;
    if (trouble === null) {
      const left = this.between('runtime', START_TIME) - WIRE_TIME;
      return this.schedule(left, 'runtime.started', { id, run, token });
    }
    container.error = trouble;
    container.exitCode = 128;
    this.host.operationDone(token, failed('conflict', trouble));
  }

  started(id: string, run: number, token: string): void {
    const container = this.state.containers.get(id);
    if (!container || container.run !== run || container.state === 'running')
      return this.host.operationDone(token, failed('conflict', STOPPED));
    const image = this.images.find(container.config.image);
    if (!image) return this.host.operationDone(token, failed('not-found', `No such image: ${container.config.image}`));
    const trouble = startTrouble(container.config, image);
    if (trouble !== null) return this.failToRun(container, trouble, 128, token);
    const { program, argv, missing } = programFor(image, container.config.entrypoint, container.config.command);
    if (missing !== null) return this.failToRun(container, missing, 127, token);
    container.state = 'running';
    container.pid = this.state.nextPid++;
    container.startedAt = this.kernel.now;
    container.finishedAt = null;
    container.exitCode = 0;
    container.health = { status: container.config.health ? 'starting' : 'none', failingStreak: 0 };
    this.kernel.begin('container.started', this.machine, this.objectsOf(container), {
      name: container.config.name,
      image: container.config.image,
    });
    this.clearTmpfs(container);
    this.mountEvents(container, 'mount');
    this.event(container, 'start');
    const process = this.processes.start(container, program, argv, null);
    for (const text of container.early?.splice(0) ?? []) this.processes.input(container, process, text);
    this.health.scheduleNext(container);
    this.host.operationDone(token, done());
  }

  /** Its program cannot be run: the container stays as it was made. */
  private failToRun(container: Container, why: string, exitCode: number, token: string): void {
    this.giveUpStart(container);
    container.error = why;
    container.exitCode = exitCode;
    this.host.operationDone(token, failed('invalid', why));
  }

  /** Sends a stop signal, and KILL after the grace period. */
  stop(id: string, grace: Micros | null, token: string): void {
    const container = this.state.containers.get(id);
    if (!container) return this.host.operationDone(token, failed('not-found', `No such container: ${id}`));
    if (!isUp(container)) {
      this.giveUpStart(container);
      return this.host.operationDone(token, done());
    }
    this.state.stopWaiters.push({ id, token });
    this.signal(container, container.config.stopSignal || 'SIGTERM');
    const wait = grace ?? container.config.stopGrace;
    if (container.state === 'running') this.schedule(wait, 'runtime.grace-over', { id, run: container.run });
  }

  /** If it was about to run, it does not any more. */
  private giveUpStart(container: Container): void {
    container.run++;
    this.host.interfaces?.detach(container);
  }

  graceOver(id: string, run: number): void {
    const container = this.state.containers.get(id);
    if (container?.run === run && isUp(container)) this.signal(container, 'SIGKILL');
  }

  /** Sends a signal to the main process. */
  kill(id: string, signalName: string): RuntimeResult {
    const container = this.state.containers.get(id);
    if (!container) return failed('not-found', `No such container: ${id}`);
    if (!isUp(container)) return failed('conflict', `container ${id} is not running`);
    this.signal(container, signalName);
    return done();
  }

  /** The main process ends right now with this code: something inside went wrong. */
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
      if (!force) {
        return this.host.operationDone(
          token,
          failed(
            'conflict',
            `You cannot remove a running container ${id}. Stop the container before attempting removal or force remove`,
          ),
        );
      }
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

  /** How long making a container takes; its caller waits so long before `create`. */
  createTime(): Micros {
    return this.between('runtime', CREATE_TIME);
  }

  /**
   * Runs a command in a running container. What it writes comes by `RuntimeHost.output(token, ...)`, its exit code by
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

  /** Nobody waits for the command any more: it ends. Simplified: docker lets it go on unseen. */
  endExec(token: string): void {
    delete this.state.starting[token];
    for (const container of this.state.containers.values()) {
      const process = container.processes.find((one) => one.token === token);
      if (process) this.processes.end(container, process, 137);
    }
  }

  /** Somebody writes to a command; null: nothing more will be written. */
  execInput(token: string, text: string | null): void {
    const starting = this.state.starting[token];
    if (starting) starting.early.push(text);
    for (const container of this.state.containers.values())
      for (const process of container.processes)
        if (process.token === token) this.processes.input(container, process, text);
  }

  /** The same for a container's main process. */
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
    const image = this.images.find(container.config.image);
    const trouble = image && userTrouble(image, starting.options.user ?? '');
    if (trouble) {
      this.host.output(token, 'stdout', `${trouble}\r\n`);
      return this.host.operationDone(token, { ok: true, value: 126 });
    }
    const { program, argv } = commandFor(starting.argv);
    const process = this.processes.start(container, program, argv, token, starting.options);
    for (const text of starting.early) this.processes.input(container, process, text);
  }

  /** The network has something for a process of this container. */
  tell(id: string, message: ProcessMessage): void {
    this.processes.tell(id, message);
  }

  /** The daemon stops in good order: every container ends; those of tasks are removed, also such as had ended before. */
  stopAll(): void {
    for (const container of [...this.state.containers.values()]) {
      if (isUp(container)) this.ended(container, 0);
      if (container.taskId) this.removed(container.id, 'daemon-stop', true);
    }
  }

  /** The daemon has stopped: what it was about to do is not done, nobody waits for it any more. */
  forgetWork(): void {
    this.state.pulls = {};
    this.state.stopWaiters = [];
    this.state.starting = {};
    for (const container of this.state.containers.values())
      if (container.state === 'removing') container.state = 'dead';
  }

  /** The power went, and is back: what ran is dead, its exit code unknown to the daemon. */
  foundAfterPowerLoss(at: Micros): void {
    for (const container of this.state.containers.values()) {
      container.run++;
      if (!isUp(container)) continue;
      container.state = 'exited';
      container.exitCode = 255;
      container.finishedAt = at;
      container.processes = [];
      container.listening = [];
      container.pid = 0;
    }
  }

  /** A timer of a process, or of a command or health check about one. */
  timer(id: string, run: number, kind: string): void {
    if (kind.startsWith(BEGIN)) this.beginExec(kind.slice(BEGIN.length));
    else if (kind.startsWith(WIRE)) this.wire(id, run, kind.slice(WIRE.length));
    else if (kind.startsWith(PROBE)) this.health.timedOut(kind);
    else this.processes.timer(id, run, kind);
  }

  /** Other limits, another restart policy. */
  update(
    id: string,
    change: Partial<Pick<ContainerConfig, 'memoryBytes' | 'nanoCpus' | 'restart' | 'restartTries'>>,
  ): void {
    const container = this.state.containers.get(id);
    if (!container) return;
    container.config = { ...container.config, ...change };
    this.event(container, 'update');
  }

  rename(id: string, name: string): RuntimeResult {
    const container = this.state.containers.get(id);
    if (!container) return failed('not-found', `No such container: ${id}`);
    container.config = { ...container.config, name };
    this.event(container, 'rename');
    return done();
  }

  /** Puts a container on other networks, running or not; on none at all if there are none. Refused, all is as before. */
  setNetworks(id: string, networks: ContainerConfig['networks']): RuntimeResult {
    const container = this.state.containers.get(id);
    if (!container) return failed('not-found', `No such container: ${id}`);
    const { config } = container;
    container.config = { ...config, networks, offline: networks.length === 0 };
    const trouble = isUp(container) ? (this.host.interfaces?.rewire(container) ?? null) : null;
    if (trouble === null) return done();
    container.config = config;
    return failed('conflict', trouble);
  }

  /** Freezes or thaws a running container. Simplified: its timers go on. */
  pause(id: string, paused: boolean): RuntimeResult {
    const container = this.state.containers.get(id);
    if (!container) return failed('not-found', `No such container: ${id}`);
    const from = paused ? 'running' : 'paused';
    if (container.state !== from) return failed('conflict', `Container ${id} is not ${from}`);
    container.state = paused ? 'paused' : 'running';
    if (paused) this.health.paused(container);
    this.event(container, paused ? 'pause' : 'unpause');
    return done();
  }

  /** What is to be mounted, with names for volumes that have none, and volumes for what the image keeps apart. */
  private mountsOf(config: ContainerConfig, image: Image): ContainerConfig['mounts'] {
    const kept = image.volumes
      .filter((target) => !config.mounts.some((mount) => mount.target === target))
      .map((target) => ({ type: 'volume', source: '', target, readOnly: false }));
    return [...config.mounts, ...kept].map((mount) =>
      mount.type === 'volume' && mount.source === '' ? { ...mount, source: this.newVolumeName() } : mount,
    );
  }

  private newVolumeName(): string {
    return hexId(this.kernel.random('volume-names'));
  }

  /** An empty volume gets what the image has at its place. `moby: daemon/create_unix.go populateVolumes` */
  private makeVolumes(container: Container): void {
    const { config, files } = container;
    const now = this.kernel.now;
    for (const { type, source, target, labels, options = {}, noCopy } of config.mounts) {
      if (type !== 'volume') continue;
      const mark: Record<string, string> = ANONYMOUS_NAME.test(source) ? { [ANONYMOUS_VOLUME]: '' } : {};
      const volume = this.volumes.ensure(
        source,
        { labels: { ...labels, ...mark }, options },
        this.objectsOf(container),
      );
      if (noCopy || Object.keys(volume.files).length > 0) continue;
      const brought = Object.entries(filesOfImage(config, this.images.find(config.image) ?? null));
      for (const [path, text] of brought)
        if (path.startsWith(`${target}/`))
          volume.files[path.slice(target.length)] = { text, mode: 0o644, uid: '0', gid: '0', writtenAt: now };
      for (const path in files)
        if (path.startsWith(`${target}/`)) volume.files[path.slice(target.length)] = files[path]!;
    }
  }

  /** A running container has its volumes mounted. */
  private mountEvents(container: Container, action: 'mount' | 'unmount'): void {
    for (const { type, source, target, readOnly } of container.config.mounts) {
      if (type !== 'volume') continue;
      const place = { destination: target, propagation: '', 'read/write': String(!readOnly) };
      const attributes = { container: container.id, driver: 'local', ...(action === 'mount' && place) };
      this.host.event({ type: 'volume', action, id: source, attributes });
    }
  }

  // ---- inside

  private healthChanged(container: Container): void {
    this.kernel.begin('container.health', this.machine, this.objectsOf(container), {
      status: container.health.status,
      name: container.config.name,
    });
    this.event(container, `health_status: ${container.health.status}`);
    this.host.healthChanged(container);
  }

  /** What is frozen is thawed, so that it can act on it. `moby: daemon/kill.go killWithSignal` */
  private signal(container: Container, name: string): void {
    if (container.state === 'paused') this.pause(container.id, false);
    const signal = signalName(name);
    if (signal === 'KILL') {
      this.event(container, 'kill', { signal: '9' });
      this.schedule(KILL_TIME, 'runtime.exited', { id: container.id, run: container.run, code: 137 });
      return;
    }
    this.event(container, 'kill', { signal: String(deadlyNumber(signal) ?? signal) });
    this.processes.signal(container, signal);
  }

  /** The process has ended. */
  exited(id: string, run: number, code: number): void {
    const container = this.state.containers.get(id);
    if (container?.run === run && isUp(container)) this.ended(container, code);
  }

  /** What ends as soon as it has begun is seen to run for a moment all the same. */
  private noticeEnd(container: Container, code: number): void {
    const left = (container.startedAt ?? 0) + NOTICE_TIME - this.kernel.now;
    if (left <= 0) this.ended(container, code);
    else this.schedule(left, 'runtime.exited', { id: container.id, run: container.run, code });
  }

  private ended(container: Container, code: number): void {
    container.state = 'exited';
    container.exitCode = code;
    container.finishedAt = this.kernel.now;
    container.pid = 0;
    this.processes.endAll(container);
    for (const line of finishLines(container, this.kernel.now)) this.host.logged(container, line);
    container.run++;
    this.kernel.begin('container.exited', this.machine, this.objectsOf(container), {
      name: container.config.name,
      exitCode: code,
    });
    this.event(container, 'die', { exitCode: String(code) });
    this.mountEvents(container, 'unmount');
    this.host.interfaces?.detach(container);
    this.host.containerExited(container);
    const waiting = this.state.stopWaiters.filter((waiter) => waiter.id === container.id);
    this.state.stopWaiters = this.state.stopWaiters.filter((waiter) => waiter.id !== container.id);
    if (waiting.length > 0) this.event(container, 'stop');
    for (const { token } of waiting) this.host.operationDone(token, done());
  }

  /** A process has ended; not told of the main one when its container is ended from outside. */
  private processEnded(container: Container, process: ProcessState, code: number): void {
    const { token } = process;
    if (token === null) this.noticeEnd(container, code);
    else if (token.startsWith(PROBE)) this.health.probed(container, code);
    else this.host.operationDone(token, { ok: true, value: code });
  }

  private written(container: Container, process: ProcessState, stream: LogLine['stream'], text: string): void {
    if (process.token !== null) {
      if (!process.token.startsWith(PROBE)) this.host.output(process.token, stream, text);
      else if (container.probing) container.probing.output += text;
      return;
    }
    this.host.wrote?.(container, stream, text);
    for (const line of logText(container, stream, text, this.kernel.now)) this.host.logged(container, line);
  }

  /** Puts files where containers bind a path of the host. A file that is bound itself has no path below that. */
  layFiles(source: string, entries: readonly ArchiveEntry[]): void {
    const tree = (this.state.bound[source] ??= {});
    for (const { path, text, mode } of entries)
      tree[`/${path}`] = { text, mode, uid: '0', gid: '0', writtenAt: this.kernel.now };
  }

  /** The files that a container sees. */
  filesOf(container: Container): ContainerFiles {
    const mounted = {
      volume: (name: string) => this.volumes.get(name).files,
      bound: (source: string) => (this.state.bound[source] ??= {}),
    };
    const { config } = container;
    return new ContainerFiles(container, mounted, this.kernel.now, () =>
      filesOfImage(config, this.images.find(config.image) ?? null),
    );
  }

  /** What is kept in memory is gone when the container stops. */
  private clearTmpfs({ config, files }: Container): void {
    for (const { type, target } of config.mounts)
      if (type === 'tmpfs')
        for (const path of Object.keys(files)) if (path.startsWith(`${target}/`)) delete files[path];
  }

  /** The longest mount above `path` decides. Simplified: what is bound from the host is kept in the container's layer. */
  private storage(container: Container, path: string): Record<string, unknown> {
    const above = ({ target }: { target: string }): boolean => path === target || path.startsWith(`${target}/`);
    const [mount] = container.config.mounts
      .filter((one) => one.type === 'volume' && one.source !== '' && above(one))
      .sort((a, b) => b.target.length - a.target.length);
    if (!mount) return (container.layer[path] ??= {});
    const { content } = this.volumes.get(mount.source);
    return (content[path.slice(mount.target.length) || '/'] ??= {}) as Record<string, unknown>;
  }

  private event(container: Container, action: string, more: Readonly<Record<string, string>> = {}): void {
    const { name, image, labels } = container.config;
    this.host.event({
      type: 'container',
      action,
      id: container.id,
      attributes: extended(labels, { image, name, ...more }),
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

/** Beginnings of timers and tokens that are no process's own. */
const BEGIN = 'begin/';
const WIRE = 'wire/';

const STOPPED = 'container was stopped while it started';

/** Names a container in the decision log: `web.2` for a task's. */
function subjectOf(name: string, taskId: string | null): string {
  return taskId === null ? name : name.replace(`.${taskId}`, '');
}
