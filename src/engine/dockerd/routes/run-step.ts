/**
 * Computes the files that a Dockerfile's `RUN` leaves in an image, by running it in the simulated shell.
 * Simplified: the step has no network, prints nothing and never fails the build. Commands that are not simulated are
 * assumed to succeed.
 */

import { clientNames, imageClientNames } from '../../../lib/clients/names.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Random } from '../../kernel/random.ts';
import type { ContainerConfig, Image } from '../../runtime/container.ts';
import { ContainerFiles, type FileTree, NO_MOUNTS } from '../../runtime/container-files.ts';
import type { ImageLibrary } from '../../runtime/image-library.ts';
import { platformOfImage } from '../../runtime/platforms.ts';
import type { ProgramContext } from '../../runtime/program.ts';
import type { Instruction } from '../dockerfile.ts';

export interface RunStep {
  readonly library: ImageLibrary;
  readonly image: Image;
  readonly instruction: Instruction;
  readonly variables: Readonly<Record<string, string>>;
  readonly now: Micros;
  readonly random: Random;
  readonly earlier: ProgramContext['earlier'];
}

const WRITES_FILES = />|\b(cp|ln|mkdir|mv|rm|sed|tee|touch)\b/;
/** Shell functions that turn the network clients into commands that are not simulated. */
const OFFLINE = [...clientNames, ...imageClientNames].map((name) => `${name}() { offline; }\n`).join('');
/** Ends an endless loop. */
const MOST_TIMERS = 50;

/** Returns the image's files after the step. */
export function filesAfterRun(step: RunStep): Image['files'] {
  const argv = commandOf(step.instruction);
  const before = step.image.files;
  if (!WRITES_FILES.test(argv.join(' '))) return before;
  const tree: FileTree = { ...before };
  const run: Progress = { timers: [], hasExited: false, hasSkipped: false };
  const context = contextOf(step, tree, run);
  const script = step.library.buildProgram;
  const state = script.start(context, argv);
  for (let i = 0; i < MOST_TIMERS && run.timers.length > 0 && !run.hasExited; i++)
    script.timer?.(context, state, run.timers.shift()!);
  if (run.hasExited && !run.hasSkipped) return tree;
  // The output of a command that did not run is unknown, which is not the same as empty.
  return { ...before, ...Object.fromEntries(Object.entries(tree).filter(([, { text }]) => text !== '')) };
}

const PACKAGE_MANAGER = /^(apk|apt|apt-get|yum|dnf|microdnf)$/;

/**
 * Returns a program for lack of which a real step would fail. A script with branches may expect that, and gets no verdict.
 * An earlier step or command may have installed anything but another distribution's package manager.
 */
export function missingTool(library: ImageLibrary, image: Image, { list, rest }: Instruction): string | undefined {
  const line = list?.[0] ?? rest.replace(/^(--\S+\s+)+/, '').replace(/"[^"]*"|'[^']*'/g, 'X');
  if (/\|\||\b(if|case|while|until)\s/.test(line)) return undefined;
  const isAsPulled = !image.history?.some(({ createdBy }) => /^\/bin\/sh -c (?!#\(nop\))|--from=/.test(createdBy));
  return line
    .split(/&&|;/)
    .map(
      (command) =>
        command
          .trim()
          .split(/\s+/)
          .find((word) => !/^(\w+=|sudo$)/.test(word)) ?? '',
    )
    .find((tool, at) => (PACKAGE_MANAGER.test(tool) || (isAsPulled && at === 0)) && library.lacksTool(image, tool));
}

/** A here-document on its own is the script. Otherwise the shell reads the here-documents. */
function commandOf({ list, rest, documents }: Instruction): readonly string[] {
  const line = rest.replace(/^(--\S+\s+)+/, '');
  const isScript = documents.length === 1 && /^<<\S+$/.test(line);
  const bodies = documents.map(({ name, text }) => `\n${text}${name}`).join('');
  return list ?? ['/bin/sh', '-c', OFFLINE + (isScript ? documents[0]!.text : `${line}${bodies}\n`)];
}

interface Progress {
  /** The kinds of the pending timers, which fire without delay. */
  timers: string[];
  hasExited: boolean;
  /** True if a command was not simulated. */
  hasSkipped: boolean;
}

function contextOf(
  { library, image, variables, now, random, earlier }: RunStep,
  tree: FileTree,
  run: Progress,
): ProgramContext {
  const config = configOf(image, variables);
  const files = new ContainerFiles({ config, files: tree, createdAt: now }, NO_MOUNTS, now, () =>
    library.filesOf(config, image),
  );
  files.makeFolder('.', true);
  const ignore = (): void => undefined;
  return {
    ...{ config, containerId: '', hostname: config.hostname, image, now, tty: false, stdin: false, files, pushed: [] },
    ...{ write: ignore, log: ignore, writeAsMain: ignore, signalMain: ignore, exec: ignore },
    sockets: {
      ...{ listen: ignore, unlisten: ignore, respond: ignore, push: ignore, hangUp: ignore },
      ...{ connect: () => 0, send: ignore, resolve: ignore },
    },
    network: { interfaces: [], nameserver: '' },
    swarmStore: null,
    earlier,
    architecture: platformOfImage(image) === 'linux/arm64' ? 'aarch64' : 'x86_64',
    // A build has no memory limit.
    allocate: (bytes) => Number.isFinite(bytes),
    random: () => random,
    schedule: (_delay, kind) => void run.timers.push(kind),
    exit() {
      run.hasExited = true;
    },
    enter(path) {
      config.workingDir = files.resolve(path);
    },
    launcher: {
      admits: () => true,
      start() {
        run.hasSkipped = true;
        return 'skipped';
      },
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
