/**
 * The container's side of one event in the guest: its clock, its calls, and their limits.
 * Simplified: computing takes a fixed time for each instruction, whatever the container's CPU limit.
 */
import { KERNEL_VERSION } from '../../docker/docker-version.ts';
import { milliseconds } from '../../engine/kernel/time.ts';
import type { ContainerFiles } from '../../engine/runtime/container-files.ts';
import { MountStalled } from '../../engine/runtime/mounts.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { gapSentence } from '../../lib/gap-sentence.ts';
import { isIpv4 } from '../../lib/subnets.ts';
import type { Micros } from '../../protocol/events.ts';
import { bindingOf } from '../servers/bind-address.ts';
import { unixMs } from '../servers/http-server.ts';
import { notingPermissions } from '../servers/permission-note.ts';
import type { FileResult } from './bridge.ts';
import { fileCalls } from './file-calls.ts';
import { InstalledPackages } from './installed-packages.ts';
import type { Host, Machine } from './machine/machine.ts';
import { mayExist } from './missing-files.ts';
import { withPackageFiles } from './package-files.ts';
import { installedVersion } from './packages.ts';
import type { Effect, Run } from './process-state.ts';
import { isRootOnly, rootsVolumeAt } from './root-folder.ts';

export const WAKE = 'wake';

const INSTRUCTIONS_PER_MICROSECOND = 200;
/**
 * This much computing takes no time. So a request and its calls stay one trace, and the past of an ordinary program does
 * not depend on the exact number of instructions.
 */
const CREDIT = milliseconds(40);
/** The price of calls that are work for the engine. */
const INSTRUCTIONS = { file: 20_000, effect: 4000, connect: 40_000, randomByte: 10 };
/** A program that has read the clock this often in one event is waiting for it, so each further look skips some time. */
const BUSY_WAIT = { reads: 5000, skip: 100 };
/** Output drains at this many microseconds for a byte. More than `burst` bytes of backlog are dropped. */
const OUTPUT = { timePerByte: 16, burst: 512 * 1024, bytesPerWrite: 100 };
/** Resolving a path takes quadratic time, so no longer one exists. */
const LONGEST_PATH = { characters: 1024, names: 32 };
const MISSING_FILE = /ENOENT: no such file|Cannot find module '[./]/;
const MOST_NOTES = 50;
const MOST_PORTS = 64;

/** Logs a note of the simulator, once. */
export function note(context: ProgramContext, run: Run, text: string, fact?: 'skipped'): void {
  if (run.notes.includes(text) || run.notes.length >= MOST_NOTES) return;
  run.notes.push(text);
  context.log('stderr', `swarmscope: ${text}`, fact);
}

export function noteGap(context: ProgramContext, run: Run, what: string): void {
  note(context, run, gapSentence(what).replace('swarmscope: ', ''), 'skipped');
}

type Writing = Extract<Effect, ['writeBack' | 'writeOut', ...unknown[]]>;

export class Turn {
  readonly effects: Effect[] = [];
  private readonly writings = new Map<string, Writing>();
  private readonly context: ProgramContext;
  private readonly run: Run;
  private readonly machine: Machine;
  private start: Micros;
  private clockReads = 0;

  constructor(context: ProgramContext, run: Run, machine: Machine) {
    this.context = context;
    this.run = run;
    this.machine = machine;
    this.start = Math.max(context.now, run.busyUntil);
  }

  /** How long this event has computed. */
  get cpuTime(): Micros {
    return Math.floor(this.machine.instructions / INSTRUCTIONS_PER_MICROSECOND);
  }

  /** When all that the program has computed so far is paid for. */
  get busyUntil(): Micros {
    return this.start + this.cpuTime;
  }

  /** The program's own time, which a long computation takes ahead of the engine's. */
  get now(): Micros {
    return Math.max(this.context.now, this.busyUntil - CREDIT);
  }

  host(): Host {
    const { context, run, machine } = this;
    const effect = (one: Effect, instructions = INSTRUCTIONS.effect): void => {
      machine.charge(instructions);
      this.effects.push(one);
    };
    const packages = new InstalledPackages(context);
    const ownFiles = fileCalls(
      run,
      (path, use) => this.withFiles(path, use),
      (path) => {
        const volume = rootsVolumeAt(context, path);
        if (volume)
          note(
            context,
            run,
            `a new volume belongs to root, unless the image says otherwise. Before USER, add: RUN mkdir -p ${volume} && chown ${context.config.user} ${volume}`,
          );
        return volume !== null || isRootOnly(context, path);
      },
      // Asking is no change, so it must not cause the note on permissions.
      (path) => context.files.isWritable(path),
    );
    const inPackages = <Value>(path: string, find: () => Value): Value | undefined => {
      const result = context.dependencies && this.withFiles(path, () => ({ value: find() }), INSTRUCTIONS.effect);
      return result?.error ? undefined : result?.value;
    };
    return {
      ...withPackageFiles(ownFiles, {
        entryAt: (path) => inPackages(path, () => packages.entryAt(path)),
        onRead: (path, size) => machine.allowLoading(path, size),
        onGap: (what) => noteGap(context, run, what),
      }),
      packageFolder: (name, folder) => inPackages(folder, () => packages.find(name, folder)?.path) ?? null,
      installed: (name, folder) => {
        const result = this.withFiles(folder, () => ({ value: installedVersion(context, name, folder) }));
        return result.error ? null : result.value;
      },
      write: (stream, text) => this.write(stream, text),
      exit: (code) => effect(['exit', code & 255]),
      gap: (what) => noteGap(context, run, what.slice(0, 200)),
      listens(name, isListening) {
        run.listens = [...run.listens.filter((other) => other !== name), ...(isListening ? [name] : [])];
      },
      wakeIn: (delayMs) => {
        machine.charge(INSTRUCTIONS.effect);
        const delay = milliseconds(Math.min(Math.max(1, delayMs), 2 ** 31));
        context.schedule(this.now - context.now + Math.ceil(delay), run.prefix + WAKE);
      },
      now: () => {
        if (++this.clockReads > BUSY_WAIT.reads) this.start += BUSY_WAIT.skip;
        return unixMs(this.now);
      },
      random() {
        const random = context.random('programs');
        return ((random.next() >>> 5) * 2 ** 26 + (random.next() >>> 6)) / 2 ** 53;
      },
      randomBytes(count) {
        machine.charge(INSTRUCTIONS.randomByte * count);
        const random = context.random('programs');
        return Array.from({ length: count }, () => random.int(256).toString(16).padStart(2, '0')).join('');
      },
      memory: () => ({ used: machine.heapBytes, total: context.config.memoryBytes || context.capacity!().memoryBytes }),
      cpuTime: () => run.cpuTime + this.cpuTime,
      // Simplified: the host seems idle, and as old as the simulation.
      system() {
        const { cpus, memoryBytes } = context.capacity!();
        const memory = { totalBytes: memoryBytes, freeBytes: memoryBytes - machine.memoryBytes };
        return { cpus, release: KERNEL_VERSION, uptimeSeconds: context.now / 1e6, load: 0, ...memory };
      },
      interfaces: () => context.network.interfaces.map(({ name, address, mac }) => ({ name, address, mac })),
      listen(port, address) {
        machine.charge(INSTRUCTIONS.connect);
        const isTaken = context.network.listening?.some((one) => one.port === port && one.protocol === 'tcp');
        if (isTaken || run.ports.includes(port) || run.ports.length >= MOST_PORTS) return false;
        run.ports.push(port);
        context.sockets.listen(port, 'tcp', {
          ...bindingOf(context, address),
          ...(isIpv4(address) && { isIpv4Only: true }),
        });
        return true;
      },
      reportListener(port, line) {
        if (run.ports.includes(port)) run.listeners[port] = line;
      },
      unlisten(port) {
        delete run.listeners[port];
        if (run.ports.includes(port)) context.sockets.unlisten(port);
        run.ports = run.ports.filter((other) => other !== port);
      },
      readBytes(port) {
        if (run.ports.includes(port) && !run.socketPorts.includes(port)) run.socketPorts.push(port);
      },
      respond: (...args) => effect(['respond', ...args]),
      writeBack: (...args) => this.writeBytes(['writeBack', ...args]),
      writeOut: (...args) => this.writeBytes(['writeOut', ...args]),
      awaitDrain: (...args) => effect(['awaitDrain', ...args]),
      end: (...args) => effect(['end', ...args]),
      keepAlive: (...args) => effect(['keepAlive', ...args]),
      reportFile(digest) {
        if (!run.digests.includes(digest)) run.digests.push(digest);
      },
      reportLines: (...args) => effect(['reportLines', ...args], 0),
      reportCaller: (...args) => effect(['reportCaller', ...args], 0),
      hangUp: (...args) => effect(['hangUp', ...args]),
      connect: (...args) => effect(['connect', ...args], INSTRUCTIONS.connect),
      send: (...args) => effect(['send', ...args]),
      close: (...args) => effect(['close', ...args]),
      lookUp: (...args) => effect(['lookUp', ...args], INSTRUCTIONS.connect),
    };
  }

  /** The bytes that one event writes to a socket travel together. */
  private writeBytes(effect: Writing): void {
    this.machine.charge(INSTRUCTIONS.effect);
    const key = effect[0] + effect[1];
    const earlier = this.writings.get(key);
    if (earlier) earlier[2] += effect[2];
    else this.effects.push(this.writings.set(key, effect).get(key)!);
  }

  private write(stream: 'stdout' | 'stderr', text: string): void {
    const { context, run } = this;
    const backlog = Math.max(0, run.drainsAt[stream] - context.now) / OUTPUT.timePerByte;
    const kept = text.slice(0, Math.max(0, OUTPUT.burst - backlog));
    if (kept !== '') {
      run.drainsAt[stream] = context.now + (backlog + kept.length + OUTPUT.bytesPerWrite) * OUTPUT.timePerByte;
      context.write(stream, kept.length < text.length ? `${kept}\n` : kept);
    }
    if (MISSING_FILE.test(kept) && context.image?.history && mayExist(context, '/'))
      note(
        context,
        run,
        'a step of the build was not simulated, and may have made the missing file. So your code may be right.',
      );
    if (kept.includes('Maximum call stack size exceeded'))
      note(
        context,
        run,
        'the simulator has room for about 650 nested calls, and real Node.js for about 10,000. So unless the recursion is endless, your code may be right.',
      );
    if (kept.length < text.length)
      note(context, run, 'this program prints too fast for the simulator, which drops some of its output.');
  }

  /** Simplified: a call on a lost NFS mount fails, where a real one waits. */
  private withFiles<Value>(
    path: string,
    use: (files: ContainerFiles) => FileResult<Value>,
    price = INSTRUCTIONS.file,
  ): FileResult<Value> {
    this.machine.charge(price);
    if (path.length > LONGEST_PATH.characters || path.split('/').length > LONGEST_PATH.names)
      return { error: 'ENOENT' };
    try {
      return use(notingPermissions(this.context, this.run));
    } catch (error) {
      if (!(error instanceof MountStalled)) throw error;
      note(this.context, this.run, `${error.message}. A real program would wait for it, and this one gets EIO.`);
      return { error: 'EIO' };
    }
  }
}
