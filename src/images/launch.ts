/**
 * Lets the shell start what it does not implement itself: the image's server, or a command that is not simulated.
 * A server runs inside the shell's process, and its timers and connections carry a prefix. So
 * `sh -c 'migrate && nginx'` skips `migrate` with a note, and then runs the simulated nginx.
 *
 * Simplified: a shell starts one server at a time, and only Node.js in the foreground follows redirections of its output.
 * A command that is not simulated succeeds with a note; if the main script ends with one, it is taken to be the server,
 * and the stand-in (a generic server) plays it. The stand-in also takes over if the script fails for a file of an
 * unknown image.
 */

import type { Container, Image, ProcessState } from '../engine/runtime/container.ts';
import {
  CTRL_C,
  chosenProgram,
  JOB_EXITED,
  type Launch,
  type LaunchResult,
  type Program,
  type ProgramContext,
  SERVER_EXITED,
  type ServerRecords,
} from '../engine/runtime/program.ts';
import { fatalSignalNumber } from '../engine/runtime/signals.ts';
import { saysAbsent } from '../lib/says-absent.ts';
import type { HeldData } from '../protocol/snapshot.ts';
import { busyboxHttpd } from './busybox/httpd.ts';
import {
  baseName,
  installsTools,
  isOneShot,
  LANGUAGE_PACKAGES,
  mayBeInstalledServer,
  recordPackages,
} from './catalogue/image-tools.ts';
import { isPlainServer, metadataOfImage, originOf } from './catalogue/metadata.ts';
import { imitationOf } from './imitation.ts';
import type { Site } from './own-page/recognise.ts';
import { programNamed } from './program-registry.ts';
import { derived, type Step } from './servers/derived-context.ts';
import { notingPermissions } from './servers/permission-note.ts';
import { NODE, OWN_PAGE, standIn } from './servers/stand-in.ts';

/** Program lookups, passed in by the catalogue. */
interface Catalogue {
  /** Returns the modelled program that a command line starts, or null. */
  serverFor(image: Image, words: readonly string[]): { program: Program; argv: readonly string[] } | null;
  /** Returns true if a program of this name is taken to exist although it was not found. */
  assumes?(context: ProgramContext, name: string): boolean;
  /** Leaves the files of a package manager's command that is not simulated. */
  install?(context: ProgramContext, words: readonly string[]): void;
  /** Returns true if a command line that is not simulated may be a server. */
  isServer(image: Image, words: readonly string[]): boolean;
}

interface Shell extends Program {
  /** Writes the output of the current command to wherever that is redirected. */
  print(context: ProgramContext, state: never, stream: 'stdout' | 'stderr', text: string): void;
}

interface Server {
  name: string;
  state: unknown;
  /** Its environment, as `NAME=VALUE`. */
  env: readonly string[];
  /** The shell waits for it (`foreground`), goes on beside it (`background`), or has already ended (`last`). */
  mode: 'foreground' | 'background' | 'last';
  /** It has replaced the shell, and gets its signals. */
  isFirst: boolean;
  ports: number[];
}

/** Holds the programs that one shell has started, and the outcome of its last command. */
interface Launches {
  server: Server | null;
  /** Counts the servers, so that a timer of an earlier one is ignored. */
  started: number;
  /** The last command, if it was not simulated. */
  skipped: Launch | null;
  /** True if the last command failed for a file that the real image may well contain. */
  missedFile: boolean;
  /** The shell has said that it does not check permissions. */
  hasNotedPermissions?: true;
}

interface LauncherState {
  shell: unknown;
  launcher: Launches;
}

/** Returns `shell` with the ability to launch. `isMain` is true for a container's main process. */
export function launching(shell: Shell, catalogue: Catalogue, isMain: boolean): Program<LauncherState> {
  const prefixOf = ({ started }: Launches): string => `server-${started}/`;

  /** The server's context. Its exit ends the process, resumes the shell or does neither, depending on its mode. */
  const serverContext = (context: ProgramContext, launcher: Launches, server: Server): ProgramContext => {
    const prefix = prefixOf(launcher);
    const { sockets } = context;
    return derived(context, {
      config: { ...context.config, env: server.env },
      isChild: !isMain || (isLenient(context) ? context.stdin : !server.isFirst),
      schedule: (delay, kind) => context.schedule(delay, prefix + kind),
      compute: (kind, connection) => context.compute?.(prefix + kind, connection) ?? false,
      sockets: {
        ...sockets,
        listen(port, ...rest) {
          server.ports.push(port);
          sockets.listen(port, ...rest);
        },
        connect: (token, ...rest) => sockets.connect(prefix + token, ...rest),
        send: (connection, token, request) => sockets.send(connection, prefix + token, request),
        resolve: (token, name) => sockets.resolve(prefix + token, name),
      },
      exit: (code) => {
        launcher.server = null;
        for (const port of server.ports) sockets.unlisten(port);
        if (server.mode === 'last') context.exit(code);
        else if (server.mode === 'foreground') context.schedule(1, `${SERVER_EXITED}${code}`);
        else if (!isLenient(context)) context.schedule(1, `${JOB_EXITED}${code}`);
      },
    });
  };

  const startServer = (
    context: ProgramContext,
    launcher: Launches,
    program: Program,
    { words, env, isFirst }: Omit<Launch, 'isBackground'>,
    mode: Server['mode'],
  ): void => {
    const server: Server = {
      name: program.name,
      state: null,
      env,
      mode,
      isFirst: isFirst && mode !== 'background',
      ports: [],
    };
    const before = { server: launcher.server, started: launcher.started };
    launcher.started++;
    launcher.server = server;
    context.executes?.(imitationOf(context.image, 'server'));
    try {
      server.state = program.start(serverContext(context, launcher, server), words);
    } catch (error) {
      // Undoes the start, because the shell repeats it when a lost NFS mount is back.
      launcher.server = before.server;
      throw error;
    }
    // A command that ends at once, such as `nginx -s reload`, leaves the background server in place.
    if (launcher.server === null) Object.assign(launcher, before);
  };

  /** Runs the first that applies: the user's JavaScript, a modelled server, the user's own page, a stand-in in the background, or nothing. */
  const start = (context: ProgramContext, launcher: Launches, launch: Launch): LaunchResult => {
    const { image } = context;
    const asLaunched = derived(context, { config: { ...context.config, env: launch.env } });
    const node = programNamed(NODE);
    if (!launcher.server && node.accepts!(asLaunched, launch.words)) {
      const mode = launch.isBackground ? 'background' : 'foreground';
      startServer(context, launcher, node, launch, mode);
      return mode;
    }
    const modelled = image && catalogue.serverFor(image, launch.words);
    if (modelled) {
      const mode = launch.isBackground || daemonizes(modelled.program, modelled.argv) ? 'background' : 'foreground';
      const program = chosenProgram(modelled.program, asLaunched, modelled.argv, programNamed);
      startServer(context, launcher, program, { ...launch, words: modelled.argv }, mode);
      return mode;
    }
    const [path = ''] = launch.words;
    const name = baseName(path);
    const ownPage = isMain && !launcher.server && programNamed(OWN_PAGE);
    if (ownPage && ownPage.accepts!(asLaunched, launch.words)) {
      const mode = launch.isBackground ? 'background' : 'foreground';
      startServer(context, launcher, ownPage, launch, mode);
      return mode;
    }
    if (launch.isBackground && isMain && !launcher.server && !isOneShot(name)) {
      startServer(context, launcher, standIn as Program, launch, 'background');
      return 'background';
    }
    context.log('stderr', `swarmscope: ${name} is not simulated, and is assumed to succeed.`, 'skipped');
    if (installsTools(launch.words)) recordPackages(context, [LANGUAGE_PACKAGES]);
    if (!context.earlier.includes('standInCode')) catalogue.install?.(asLaunched, launch.words);
    launcher.skipped = launch;
    return 'skipped';
  };

  /** Returns true if a skipped command may really be a long-running server. */
  const mayServe = (context: ProgramContext, image: Image, words: readonly string[]): boolean => {
    const command = baseName(words[0] ?? '');
    const name = command.startsWith('python') && words[1] === '-m' ? (words[2] ?? '') : command;
    const isAdded = mayBeInstalledServer(context, words);
    return !isOneShot(name) && (catalogue.isServer(image, words) || isAdded || isScriptFile(context, words[0]!));
  };

  /** The shell's context. It notes how the last command fared, so that a stand-in can take over at the exit. */
  const shellContext = (context: ProgramContext, launcher: Launches): ProgramContext =>
    derived(context, {
      launcher: {
        admits(path, isFound) {
          launcher.skipped = null;
          launcher.missedFile = false;
          return isFound || catalogue.assumes?.(context, baseName(path)) === true;
        },
        start: (launch) => start(context, launcher, launch),
        signal(name) {
          const { server } = launcher;
          if (isMain && name !== 'KILL') context.signalMain(name, 'server');
          else if (server)
            signalChild(name)(programNamed(server.name), serverContext(context, launcher, server), server.state);
        },
      },
      get files() {
        return notingPermissions(context, launcher);
      },
      write(stream, text, fact) {
        if (stream === 'stderr' && isMain) launcher.missedFile = missesUnknownFile(context, text);
        context.write(stream, text, fact);
      },
      exit(code) {
        const { skipped } = launcher;
        if (launcher.missedFile && code !== 0) {
          const words = context.config.command.flatMap((text) => text.split(/\s+/));
          return startServer(
            context,
            launcher,
            standIn as Program,
            { words, env: context.config.env, isFirst: true },
            'last',
          );
        }
        // If a script ends with a skipped command, as in `migrate && ./server`, a stand-in plays that command.
        const isServer =
          skipped &&
          isMain &&
          code === 0 &&
          !context.stdin &&
          context.image &&
          mayServe(context, context.image, skipped.words);
        if (isServer) startServer(context, launcher, standIn as Program, skipped, 'last');
        else context.exit(code);
      },
    });

  // A `Step` calls one handler of a program (`p`) with its context (`c`) and state (`s`).
  const inShell = (context: ProgramContext, state: LauncherState, step: Step): void =>
    step(shell, shellContext(context, state.launcher), state.shell);

  const inServer = (context: ProgramContext, state: LauncherState, step: Step): void => {
    const { server } = state.launcher;
    if (!server) return;
    const own = serverContext(context, state.launcher, server);
    const isRedirected = server.name === NODE && server.mode === 'foreground';
    const write: ProgramContext['write'] = (stream, text) => shell.print(context, state.shell as never, stream, text);
    step(programNamed(server.name), isRedirected ? derived(own, { write }) : own, server.state);
  };

  /** Passes a timer or a network message to the server if its token has the server's prefix, or else to the shell. */
  const route = (context: ProgramContext, state: LauncherState, token: string, step: (token: string) => Step): void => {
    const prefix = prefixOf(state.launcher);
    if (token.startsWith(prefix)) inServer(context, state, step(token.slice(prefix.length)));
    // A token with another server's prefix is dropped, because that server has ended.
    else if (!/^server-\d/.test(token)) inShell(context, state, step(token));
  };

  return {
    name: isMain ? MAIN_SHELL : 'shell',
    start(context, argv) {
      const launcher: Launches = { server: null, started: 0, skipped: null, missedFile: false };
      return { shell: shell.start(shellContext(context, launcher), argv), launcher };
    },
    timer: (context, state, kind) =>
      route(context, state, kind, (bareToken) => (p, c, s) => p.timer?.(c, s, bareToken)),
    answer: (context, state, token, result) =>
      route(context, state, token, (bareToken) => (p, c, s) => p.answer?.(c, s, bareToken, result)),
    resolved: (context, state, token, answer) =>
      route(context, state, token, (bareToken) => (p, c, s) => p.resolved?.(c, s, bareToken, answer)),
    chunk: (context, state, token, body) =>
      route(context, state, token, (bareToken) => (p, c, s) => p.chunk?.(c, s, bareToken, body)),
    closed: (context, state, token) =>
      route(context, state, token, (bareToken) => (p, c, s) => p.closed?.(c, s, bareToken)),
    accept(context, state, incoming) {
      let isAccepted = false;
      inServer(context, state, (p, c, s) => {
        isAccepted = p.accept?.(c, s, incoming) ?? false;
      });
      return isAccepted;
    },
    request: (context, state, incoming) =>
      (state.launcher.server ? inServer : inShell)(context, state, (p, c, s) => p.request?.(c, s, incoming)),
    isBacklogFull: ({ launcher: { server } }) =>
      Boolean(server && programNamed(server.name).isBacklogFull?.(server.state)),
    release: ({ launcher: { server } }) => void (server && programNamed(server.name).release?.(server.state)),
    addressed: (context, state) => inServer(context, state, (p, c, s) => p.addressed?.(c, s)),
    hungUp: (context, state, connection) =>
      (state.launcher.server ? inServer : inShell)(context, state, (p, c, s) => p.hungUp?.(c, s, connection)),
    input(context, state, text) {
      if (!hasForegroundServer(state)) inShell(context, state, (p, c, s) => p.input?.(c, s, text));
      else if (state.launcher.server?.name === NODE) inServer(context, state, (p, c, s) => p.input?.(c, s, text));
      else if (context.tty && text?.includes(CTRL_C)) inServer(context, state, (p, c, s) => void p.signal(c, s, 'INT'));
    },
    signal(context, state, signal, target) {
      const { server } = state.launcher;
      if (target === 'server' && server && !server.isFirst && !isLenient(context)) {
        inServer(context, state, signalChild(signal));
        return true;
      }
      let isTaken = false;
      const isForServer = isLenient(context) ? hasForegroundServer(state) : server?.isFirst;
      (isForServer ? inServer : inShell)(context, state, (p, c, s) => {
        isTaken = p.signal(c, s, signal);
      });
      return isTaken;
    },
  };
}

const isLenient = ({ earlier }: ProgramContext): boolean => earlier.includes('lenientConnections');

/** Unlike the first process, a child ends on a signal that it does not handle. */
const signalChild =
  (signal: string): Step =>
  (program, context, state) => {
    const number = fatalSignalNumber(signal);
    const isTaken = signal !== 'KILL' && program.signal(context, state, signal);
    if (isTaken || number === undefined) return;
    program.release?.(state);
    context.exit(128 + number);
  };

function isScriptFile({ files }: ProgramContext, path: string): boolean {
  return path.includes('/') && files.read(path) !== null;
}

function hasForegroundServer({ launcher: { server } }: LauncherState): boolean {
  return server !== null && server.mode !== 'background';
}

/** Returns the container's server, started directly or by its shell. */
export function serverIn({ processes: [main] }: Container): ProcessState['program'] | null | undefined {
  return main?.program.name === MAIN_SHELL
    ? (main.program.state as LauncherState | null)?.launcher.server
    : main?.program;
}

export function hasShellInFront({ processes: [main] }: Container): boolean {
  return (
    main?.program.name === MAIN_SHELL &&
    (main.program.state as LauncherState | null)?.launcher.server?.isFirst === false
  );
}

export function runsStandIn(container: Container): boolean {
  return serverIn(container)?.name === standIn.name;
}

export function runsOwnCode(container: Container): boolean {
  return serverIn(container)?.name === NODE;
}

export function ownPageOf(container: Container): string | undefined {
  const server = serverIn(container);
  return server?.name === OWN_PAGE ? (server.state as Site | null)?.file : undefined;
}

export function heldBy(container: Container): HeldData | undefined {
  const server = serverIn(container);
  return server?.state ? programNamed(server.name).holds?.(server.state) : undefined;
}

export function recordsOf(container: Container): ServerRecords | undefined {
  const server = serverIn(container);
  return server?.state ? programNamed(server.name).records?.(server.state) : undefined;
}

export function lockOf(container: Container): string | undefined {
  const server = serverIn(container);
  return server?.state ? programNamed(server.name).locks?.(server.state) : undefined;
}

export const MAIN_SHELL = 'main-shell';

/** Returns true for a start-up script's error about a file, in an image whose files the simulator does not know. */
function missesUnknownFile({ image, config, stdin }: ProgramContext, error: string): boolean {
  if (!/no such file|nonexistent directory/i.test(error) || stdin || !image || image.history) return false;
  const isSupplied = error.includes('/run/secrets') || config.mounts.some(({ target }) => error.includes(target));
  const isScript = [...config.entrypoint, ...config.command].some((word) => /^-[a-z]*c$|(^|\/)(ba|a)?sh$/.test(word));
  const isKnown = metadataOfImage(image) !== undefined && !isPlainServer(originOf(image).repository);
  return isScript && !isKnown && !isSupplied && !saysAbsent(error.replace('nonexistent directory', ''));
}

/** Returns true for a server that puts itself in the background. */
function daemonizes(program: Program, argv: readonly string[]): boolean {
  if (program.name === busyboxHttpd.name) return !argv.some((word) => /^-v*f/.test(word));
  const line = [baseName(argv[0] ?? ''), ...argv.slice(1)].join(' ');
  return line === 'nginx' || /--daemonize yes\b/.test(line);
}

/** Returns false while a container's main process is a shell that has started no server. */
export function runsServer({ program }: ProcessState): boolean {
  if (program.name !== MAIN_SHELL) return program.name !== 'script';
  return Boolean((program.state as LauncherState | null)?.launcher.server);
}
