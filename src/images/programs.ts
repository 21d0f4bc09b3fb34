/**
 * Chooses the simulated program for an image or a command line: one that is written for that server, the stand-in (a
 * generic server for software that is not simulated), or else the shell. Only locally built images have a `history`.
 */

import type { ContainerMount, Image } from '../engine/runtime/container.ts';
import { copiedCommand } from '../engine/runtime/copied-command.ts';
import type { Program } from '../engine/runtime/program.ts';
import { runcFailed } from '../engine/runtime/validate-config.ts';
import { saysAbsent } from '../lib/says-absent.ts';
import { busyboxHttpd, isBusyboxHttpd } from './busybox/httpd.ts';
import { isWaitForIt } from './busybox/wait-for-it.ts';
import { baseName, imageLacks, imageLists } from './catalogue/image-tools.ts';
import { isPlainServer, metadataOfImage, originOf, programOfExecutable } from './catalogue/metadata.ts';
import { isBlog, isHitCounter } from './examples/recognition.ts';
import { MAIN_SHELL } from './launch.ts';
import { isExecutable, programNamed } from './program-registry.ts';
import { proxyFor } from './proxies/proxy-for.ts';
import { fileServer, isFileServer } from './servers/file-server.ts';
import { standIn } from './servers/stand-in.ts';

/** The lookups of a shell that starts a server. */
export const launches = { serverFor, mayContain, isServer };

const mainShell = (): Program => programNamed(MAIN_SHELL);

/** Entry points that only set up and then run their arguments. */
const WRAPPERS = /(^|\/)(docker-entrypoint\.sh|docker-php-entrypoint)$/;
/** The entry point of nginx ends by executing its arguments, even a flag. Source: `nginx/docker-nginx: docker-entrypoint.sh`. */
const EXEC_FAILS = 'echo "$0: 47: exec: $1: not found" >&2; exit 127';
/** Interpreters run the user's own server. Without a script or stdin they exit at once, as a shell does. */
const INTERPRETERS = /^(python3?|node|php|ruby|irb|java|npm|npx|yarn|flask|gunicorn|uvicorn|rails)$/;
/** The options with which an interpreter still waits for its input. */
const PROMPT_OPTIONS = /^-([aiquB]*|-interactive|-inspect.*)$/;
/** Servers that are not simulated. `serve` is the command of an unknown image. */
const DAEMONS = /^(crond?|php-fpm|apache2-foreground|apachectl|socat|tcpdump|iperf3?|registry|bundle|go|serve)$/;
/** Commands that the script program implements. */
const TOOLS = /^(sh|bash|ash|dash|sleep|tail|ping|echo|true|false|cat|curl|wget)$/;

/**
 * Returns the program for a container of `image` with this entry point and command (empty: the image's own). The first
 * rule that applies wins. `missing` is the runtime's error if the image lacks the executable.
 */
export function programFor(
  image: Image,
  entrypoint: readonly string[],
  command: readonly string[],
  mounts: readonly Pick<ContainerMount, 'target'>[] = [],
): { program: Program; argv: string[]; missing: string | null } {
  const keepsEntrypoint = entrypoint.length === 0;
  const argv = [
    ...(keepsEntrypoint ? image.entrypoint : entrypoint),
    ...(command.length > 0 || !keepsEntrypoint ? command : image.command),
  ];
  // A script that is mounted over the image's entry point is the user's own, so the shell runs it.
  const isWrapperMounted = mounts.some(({ target }) => WRAPPERS.test(target) && `/${target}`.endsWith(`/${argv[0]}`));
  if (isWrapperMounted || isBusyboxHttpd(image, argv)) return { program: mainShell(), argv, missing: null };
  unwrap(argv, image);
  // nginx's entry point tries to execute a leading flag, and fails.
  if (keepsEntrypoint && argv[0]?.startsWith('-') && image.command[0] === 'nginx')
    return { program: mainShell(), argv: ['sh', '-c', EXEC_FAILS, image.entrypoint[0] ?? '', argv[0]], missing: null };
  // A leading flag is meant for an unknown entry point, so the stand-in runs, even if the flag ends in a tool's name.
  if (argv[0]?.startsWith('-') && !image.history && mayContain(image, argv[0]))
    return { program: standIn as Program, argv, missing: null };
  const name = baseName(argv[0] ?? '');
  const isDefault = keepsEntrypoint && command.length === 0;
  if (!isDefault && argv.length > 0 && imageLacks(image, name))
    return { program: mainShell(), argv, missing: missingText(argv[0]!) };
  const proxy = proxyFor(image, argv);
  if (proxy) return { program: programNamed(proxy.name), argv: proxy.argv, missing: null };
  // The entry point would only run the command, so that decides. The registry's takes `serve` or a config file itself.
  if (keepsEntrypoint && command.length > 0 && hasDispatcher(image))
    return metadataOfImage(image)?.program === 'registry' && /^serve$|\.ya?ml$/.test(command[0]!)
      ? { program: programNamed('registry'), argv, missing: null }
      : programFor(image, command, [], mounts);
  if (isFileServer(argv)) return { program: fileServer as Program, argv, missing: null };
  const app = isDefault || startsOwnServer(image, argv) ? appOf(image) : undefined;
  const isInterpreter = INTERPRETERS.test(name) && mayInterpret(image);
  // An interpreter without a script, such as a bare `python3`, serves nothing.
  if (isInterpreter && !image.history && argv.slice(1).every((word) => word.startsWith('-')))
    return { program: mainShell(), argv: inPlaceOfInterpreter(argv), missing: null };
  // A locally built image is taken to be the user's own server.
  const isOwnServer = keepsEntrypoint && command.length === 0 && image.history && !TOOLS.test(name);
  if (isBlog(image, argv)) return { program: programNamed('blog'), argv, missing: null };
  if (isHitCounter(image, argv)) return { program: programNamed('hit-counter'), argv, missing: null };
  if (isWaitForIt(argv[0] ?? '') && hasFile(image, argv[0]!))
    return { program: programNamed('wait-for-it'), argv, missing: null };
  const copied = app ? null : copiedCommand(image, argv[0] ?? '');
  if (copied?.isShellScript)
    return { program: mainShell(), argv: ['sh', copied.path, ...argv.slice(1)], missing: null };
  // In order: the image's modelled app, a catalogue server, a modelled executable in any image, and whatever else may
  // be a server. Without any, the shell runs the command.
  const server =
    app ??
    (keepsEntrypoint && isServing(image, command) ? standIn : undefined) ??
    programIfNamed(programOfExecutable(argv[0] ?? '')) ??
    (isOwnServer || isInterpreter || copied || DAEMONS.test(name) || isUnknownServer(image, argv)
      ? standIn
      : undefined);
  const program = (server ?? mainShell()) as Program;
  // An image's default executable always exists, even if it is not simulated.
  const executableExists =
    server !== undefined || isDefault || argv.length === 0 || isExecutable(argv[0]!) || imageLists(image, name);
  if (!executableExists && keepsEntrypoint && image.command[0] === 'nginx')
    return { program, argv: ['sh', '-c', EXEC_FAILS, image.entrypoint[0] ?? '', argv[0]!], missing: null };
  return { program, argv, missing: executableExists ? null : missingText(argv[0]!) };
}

/** Simplified: a shell takes the place of an interpreter's prompt. An option that prints something, such as `-v`, gets a note. */
function inPlaceOfInterpreter(argv: readonly string[]): string[] {
  if (argv.slice(1).every((option) => PROMPT_OPTIONS.test(option))) return ['sh'];
  return ['sh', '-c', 'echo "swarmscope: $0 is not simulated, and is assumed to succeed." >&2', argv.join(' ')];
}

/** Removes the entry point scripts. Like the real ones, they put the server's name before flags or a config file. */
function unwrap(argv: string[], image: Image): void {
  const [server] = image.command;
  while (argv.length > 1 && WRAPPERS.test(argv[0]!) && !copiedCommand(image, argv[0]!)) {
    argv.shift();
    if (server !== undefined && server !== 'nginx' && /^-|\.conf$/.test(argv[0]!)) argv.unshift(server);
  }
}

/** Returns true for a modelled image whose entry point runs its arguments, unless they are for the server. */
function hasDispatcher(image: Image): boolean {
  return image.entrypoint[0] === '/entrypoint.sh' && !image.history && Boolean(metadataOfImage(image)?.program);
}

/** Returns true if a command line is the image's default one, or runs the same server with other arguments. */
function startsOwnServer({ command }: Image, argv: readonly string[]): boolean {
  const [first = ''] = argv;
  return (
    first === command[0] && (argv.join(' ') === command.join(' ') || !(INTERPRETERS.test(first) || TOOLS.test(first)))
  );
}

/** Returns the modelled server that a shell's command starts. Null if only the shell or the stand-in would run it. */
function serverFor(image: Image, words: readonly string[]): { program: Program; argv: readonly string[] } | null {
  if (isBusyboxHttpd(image, words)) return { program: busyboxHttpd as Program, argv: words };
  const { program, argv, missing } = programFor(image, words, []);
  return missing !== null || program.name === MAIN_SHELL || program === standIn ? null : { program, argv };
}

/**
 * Returns true if the image may have an executable that the simulator does not list: it is not in the catalogue, it is
 * a server without a simulated program, or its build had a `RUN` step.
 */
function mayContain(image: Image, path: string): boolean {
  if (saysAbsent(path)) return false;
  const isInstalledByBuild = image.history?.some(({ createdBy }) =>
    /^RUN\b|^(\|\d.*)?\/bin\/sh -c (?!#\(nop\))/.test(createdBy),
  );
  return !metadataOfImage(image) || isPlainServer(originOf(image).repository) || Boolean(isInstalledByBuild);
}

function isServer(image: Image, [path = '']: readonly string[]): boolean {
  return mayContain(image, path) || INTERPRETERS.test(baseName(path)) || DAEMONS.test(baseName(path));
}

/** Returns true for arguments, or a command that the shell does not have, in an image that may understand them. */
function isUnknownServer(image: Image, [path]: readonly string[]): boolean {
  return path !== undefined && !isExecutable(path) && mayContain(image, path);
}

/** Returns true if a file of this name was copied into the image. */
function hasFile(image: Image, path: string): boolean {
  return Object.keys(image.files ?? {}).some((file) => file.endsWith(`/${baseName(path)}`));
}

/** Returns the runtime's error for a missing executable. Source: runc's `libcontainer`, as relayed by containerd. */
function missingText(path: string): string {
  const why = path.includes('/') ? `stat ${path}: no such file or directory` : 'executable file not found in $PATH';
  return runcFailed(`unable to start container process: exec: "${path}": ${why}`);
}

/** Returns the program that the catalogue names for the image's origin, unless a build has replaced its command. */
function appOf(image: Image): Program | undefined {
  const metadata = metadataOfImage(image);
  const keepsCommand = metadata && (!image.history || commandLine(image) === commandLine(metadata));
  return keepsCommand ? programIfNamed(metadata.program) : undefined;
}

function programIfNamed(name: string | undefined): Program | undefined {
  return name ? programNamed(name) : undefined;
}

function commandLine({ entrypoint, command }: Record<'entrypoint' | 'command', readonly string[]>): string {
  return [...entrypoint, ...command].join(' ');
}

/** Returns true if the image is a known server and the command is its default, the same program, or only arguments. */
function isServing(image: Image, [first]: readonly string[]): boolean {
  if (!isPlainServer(originOf(image).repository)) return false;
  const hasProgram = image.entrypoint.length > 0 && !WRAPPERS.test(image.entrypoint[0]!);
  return (
    first === undefined ||
    first.startsWith('-') ||
    first === image.command[0] ||
    (hasProgram && !TOOLS.test(baseName(first)))
  );
}

/** Returns false for a catalogue image of other software, which is taken to contain no interpreter. */
function mayInterpret(image: Image): boolean {
  const info = metadataOfImage(image);
  return info === undefined || image.history !== undefined || INTERPRETERS.test(info.command[0] ?? '');
}
