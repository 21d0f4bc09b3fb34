/**
 * Runs a Dockerfile's `RUN` in the simulated shell. `moby: builder/dockerfile/dispatchers.go dispatchRun`
 * Simplified: the step has no network, and fails only if a real one certainly would. A failed one leaves no container.
 */

import type { ArchiveEntry } from '../../../lib/archive.ts';
import { clientNames, imageClientNames } from '../../../lib/clients/names.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Random } from '../../kernel/random.ts';
import type { ContainerConfig, Image } from '../../runtime/container.ts';
import { ContainerFiles, type FileTree, NO_MOUNTS } from '../../runtime/container-files.ts';
import type { ImageLibrary } from '../../runtime/image-library.ts';
import { platformOfImage } from '../../runtime/platforms.ts';
import type { ProgramContext } from '../../runtime/program.ts';
import { validateUser } from '../../runtime/users.ts';
import { runcFailed } from '../../runtime/validate-config.ts';
import { boundFiles, unbind } from './bound-files.ts';
import { type Instruction, listOf } from './dockerfile.ts';

export interface RunStep {
  readonly library: ImageLibrary;
  readonly image: Image;
  readonly instruction: Instruction;
  readonly variables: Readonly<Record<string, string>>;
  readonly now: Micros;
  readonly random: Random;
  readonly earlier: ProgramContext['earlier'];
  readonly dependencies: ProgramContext['dependencies'];
}

export interface RunResult {
  /** The image's files after the step. */
  readonly files: Image['files'];
  readonly isExact: boolean;
  readonly hasRunCode?: boolean;
  readonly skippedBuild?: string | undefined;
  /** The step's output, with a note on any assumption. */
  readonly output: string;
  /** The error that ends the build. */
  readonly error?: string;
}

/** Flags such as `--mount=type=cache,target=/root/.npm`. */
const FLAGS = /^(--\S+\s+)+/;
const DEFAULT_SHELL = ['/bin/sh', '-c'];

/** `buildContext` holds the files that the step can mount. */
export function runStep(step: RunStep, buildContext: readonly ArchiveEntry[]): RunResult {
  if (step.earlier.includes('lenientBuilds')) return { files: filesAfterLenientRun(step), isExact: false, output: '' };
  const { library, image, instruction } = step;
  const error = validateUser(library, image, step.earlier, image.user ?? '');
  if (error && !step.earlier.includes('standInCode')) return { files: image.files, isExact: false, output: '', error };
  const argv = commandOf(instruction, image.shell ?? DEFAULT_SHELL);
  const tree: FileTree = { ...image.files };
  const flags = FLAGS.exec(instruction.rest)?.[0] ?? '';
  const context = contextOf(step, tree);
  const bound = step.earlier.includes('noTools')
    ? {}
    : boundFiles(flags, buildContext, (path) => context.files.resolve(path));
  Object.assign(tree, bound);
  const { status, refusal, output, assumed, isExact, hasRunCode, skippedBuild } = library.runStep(
    context,
    argv,
    flags.includes('--mount'),
  );
  unbind(tree, bound, image.files);
  const printed = output.map(({ stream, text }) => (stream === 'stderr' ? `\x1b[91m${text}\x1b[0m` : text)).join('');
  const ending = /[^\n]$/.test(output.at(-1)?.text ?? '') ? '\n' : '';
  const note = `swarmscope: not simulated, and assumed to succeed: ${assumed.join(', ')}.\n`;
  const failure = `The command '${argv.join(' ')}' returned a non-zero code: ${status}`;
  return {
    files: assumed.length === 0 || isExact ? tree : withoutUnknown(image, tree),
    isExact,
    hasRunCode,
    skippedBuild,
    output: printed + ending + (assumed.length > 0 ? note : ''),
    ...(status !== 0 && { error: refusal === undefined ? failure : runcFailed(refusal) }),
  };
}

/** The output of a command that did not run is unknown, which is not the same as empty. */
function withoutUnknown(before: Image, tree: FileTree): FileTree {
  return { ...before.files, ...Object.fromEntries(Object.entries(tree).filter(([, { text }]) => text !== '')) };
}

/** A here-document that names its interpreter is run by that. */
function commandOf(instruction: Instruction, shell: readonly string[]): readonly string[] {
  const script = scriptOf(instruction);
  const interpreter = /^#!(.+)/.exec(script)?.[1]?.trim().split(/\s+/);
  return listOf(instruction.rest.replace(FLAGS, '')) ?? [...(interpreter ? [...interpreter, '-c'] : shell), script];
}

/** A here-document on its own is the script. Otherwise the shell reads the here-documents. */
function scriptOf({ rest, documents }: Instruction): string {
  const line = rest.replace(FLAGS, '');
  if (documents.length === 1 && /^<<\S+$/.test(line)) return documents[0]!.text;
  return line + documents.map(({ name, text }) => `\n${text}${name}`).join('');
}

const WRITES_FILES = />|\b(cp|ln|mkdir|mv|rm|sed|tee|touch)\b/;
/** Shell functions that turn the network clients into commands that are not simulated. */
const OFFLINE = [...clientNames, ...imageClientNames].map((name) => `${name}() { offline; }\n`).join('');
/** Ends an endless loop. */
const MOST_TIMERS = 50;

/** For the earlier rule `lenientBuilds`: returns the image's files after the step. */
function filesAfterLenientRun(step: RunStep): Image['files'] {
  const { image, instruction, library } = step;
  const argv = instruction.list ?? [...DEFAULT_SHELL, `${OFFLINE}${scriptOf(instruction)}\n`];
  if (!WRITES_FILES.test(argv.join(' '))) return image.files;
  const tree: FileTree = { ...image.files };
  const timers: string[] = [];
  let [hasExited, hasSkipped] = [false, false];
  const context: ProgramContext = {
    ...contextOf(step, tree),
    schedule: (_delay, kind) => void timers.push(kind),
    exit() {
      hasExited = true;
    },
    launcher: {
      admits: () => true,
      start() {
        hasSkipped = true;
        return 'skipped';
      },
    },
  };
  const script = library.buildProgram;
  const state = script.start(context, argv);
  for (let i = 0; i < MOST_TIMERS && timers.length > 0 && !hasExited; i++)
    script.timer?.(context, state, timers.shift()!);
  return hasExited && !hasSkipped ? tree : withoutUnknown(image, tree);
}

/** Returns the surroundings of a process in the image, without a network. It changes only `tree`. */
export function contextOf(
  { library, image, variables, now, random, earlier, dependencies }: Omit<RunStep, 'instruction'>,
  tree: FileTree,
): ProgramContext & { image: Image } {
  const config = configOf(image, variables);
  const files = new ContainerFiles({ config, files: tree, createdAt: now }, NO_MOUNTS, now, () =>
    library.filesOf(config, image),
  );
  files.makeFolder('.', true);
  const ignore = (): void => undefined;
  return {
    ...{ config, containerId: '', hostname: config.hostname, image, now, tty: false, stdin: false, files, pushed: [] },
    ...{
      write: ignore,
      log: ignore,
      writeAsMain: ignore,
      signalMain: ignore,
      exec: ignore,
      exit: ignore,
      schedule: ignore,
    },
    sockets: {
      ...{ listen: ignore, unlisten: ignore, respond: ignore, push: ignore, hangUp: ignore },
      ...{ connect: () => 0, send: ignore, write: ignore, end: ignore, resolve: ignore },
    },
    network: { interfaces: [], nameserver: '' },
    swarmStore: null,
    earlier,
    dependencies,
    architecture: platformOfImage(image) === 'linux/arm64' ? 'aarch64' : 'x86_64',
    // A build has no memory limit.
    allocate: (bytes) => Number.isFinite(bytes),
    random: () => random,
    enter(path) {
      config.workingDir = files.resolve(path);
    },
  };
}

function configOf(image: Image, variables: RunStep['variables']): ContainerConfig {
  return {
    ...{ name: '', image: image.tags[0] ?? '', entrypoint: [], command: [], hostname: 'buildkitsandbox', labels: {} },
    env: [...(image.env ?? []), ...Object.entries(variables).map(([name, value]) => `${name}=${value}`)],
    workingDir: image.workingDir ?? '',
    user: image.user ?? '',
    ...{
      tty: false,
      openStdin: false,
      stopSignal: '',
      stopGrace: 0,
      health: null,
      mounts: [],
      networks: [],
      ports: [],
    },
    ...{ autoRemove: true, restart: 'no', memoryBytes: 0, nanoCpus: 0 },
  };
}
