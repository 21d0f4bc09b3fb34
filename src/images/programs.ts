/**
 * Chooses the simulated program for an image or a command line: one that is written for that server, the stand-in (a
 * generic server for software that is not simulated), or else the shell. Only locally built images have a `history`.
 */

import type { ContainerMount, Image } from '../engine/runtime/container.ts';
import { copiedCommand } from '../engine/runtime/copied-command.ts';
import type { MainProcess } from '../engine/runtime/image-library.ts';
import type { Program } from '../engine/runtime/program.ts';
import { runcFailed } from '../engine/runtime/validate-config.ts';
import { busyboxHttpd, isBusyboxHttpd } from './busybox/httpd.ts';
import { isWaitForIt } from './busybox/wait-for-it.ts';
import { CRLF_NOTE, type FoundProgram, findProgram, refusalOf } from './catalogue/find-program.ts';
import { baseName, imageLacks, mayContain } from './catalogue/image-tools.ts';
import { isPlainServer, metadataOfImage, originOf, programOfExecutable } from './catalogue/metadata.ts';
import { isBlog, isHitCounter } from './examples/recognition.ts';
import { MAIN_SHELL } from './launch.ts';
import { isExecutable, programNamed } from './program-registry.ts';
import { proxyFor } from './proxies/proxy-for.ts';
import { fileServer, isFileServer } from './servers/file-server.ts';
import { standIn } from './servers/stand-in.ts';

/** The lookups of a shell that starts a server. */
export const launches = { serverFor, isServer };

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
 * rule that applies wins. `find` looks for a program in the container, or by default in the image alone.
 */
export function programFor(
  image: Image,
  entrypoint: readonly string[],
  command: readonly string[],
  mounts: readonly Pick<ContainerMount, 'target'>[] = [],
  find = (word: string): FoundProgram => findProgram({ image, config: { env: [], mounts: [] }, earlier: [] }, word),
): MainProcess {
  const keepsEntrypoint = entrypoint.length === 0;
  const argv = [
    ...(keepsEntrypoint ? image.entrypoint : entrypoint),
    ...(command.length > 0 || !keepsEntrypoint ? command : image.command),
  ];
  // A script that is mounted over the image's entry point is the user's own, so the shell runs it.
  const isWrapperMounted = mounts.some(({ target }) => WRAPPERS.test(target) && `/${target}`.endsWith(`/${argv[0]}`));
  if (isWrapperMounted) return { program: mainShell(), argv };
  unwrap(argv, image);
  // nginx's entry point tries to execute a leading flag, and fails.
  if (keepsEntrypoint && argv[0]?.startsWith('-') && image.command[0] === 'nginx')
    return { program: mainShell(), argv: ['sh', '-c', EXEC_FAILS, image.entrypoint[0] ?? '', argv[0]] };
  // A leading flag is meant for an unknown entry point, so the stand-in runs, even if the flag ends in a tool's name.
  if (argv[0]?.startsWith('-') && !image.history && mayContain(image, argv[0]))
    return { program: standIn as Program, argv };
  const [word = ''] = argv;
  const name = baseName(word);
  const isDefault = keepsEntrypoint && command.length === 0;
  // An image's default program exists, unless its build has named something that is none.
  const found = argv.length === 0 || (isDefault && !image.history) ? null : find(word);
  if (found?.kind === 'none' && (!isDefault || found.why === 'no-name')) {
    // The words may be the arguments of an entry point that is not known.
    if (keepsEntrypoint && found.why === 'no-name' && image.entrypoint.length === 0 && !metadataOfImage(image))
      return { program: standIn as Program, argv };
    if (keepsEntrypoint && command.length > 0 && image.command[0] === 'nginx' && !imageLacks(image, name))
      return { program: mainShell(), argv: ['sh', '-c', EXEC_FAILS, image.entrypoint[0] ?? '', word] };
    const { text, status } = refusalOf(word, found);
    return { program: mainShell(), argv, refusal: { text: runcFailed(text), status } };
  }
  // Simplified: the container does not start, where a real one exits at once.
  if (found?.kind === 'file' && found.hasCrlf)
    return {
      program: mainShell(),
      argv,
      refusal: { text: `exec ${word}: no such file or directory (${CRLF_NOTE})`, status: 127 },
    };
  if (isBusyboxHttpd(image, argv)) return { program: mainShell(), argv };
  const proxy = proxyFor(image, argv);
  if (proxy) return { program: programNamed(proxy.name), argv: proxy.argv };
  // The entry point would only run the command, so that decides. The registry's takes `serve` or a config file itself.
  if (keepsEntrypoint && command.length > 0 && hasDispatcher(image))
    return metadataOfImage(image)?.program === 'registry' && /^serve$|\.ya?ml$/.test(command[0]!)
      ? { program: programNamed('registry'), argv }
      : programFor(image, command, [], mounts, find);
  if (isFileServer(argv)) return { program: fileServer as Program, argv };
  const app = isDefault || startsOwnServer(image, argv) ? appOf(image) : undefined;
  const isInterpreter = INTERPRETERS.test(name) && mayInterpret(image);
  // An interpreter without a script, such as a bare `python3`, serves nothing.
  if (isInterpreter && !image.history && argv.slice(1).every((word) => word.startsWith('-')))
    return { program: mainShell(), argv: inPlaceOfInterpreter(argv) };
  // A locally built image is taken to be the user's own server.
  const isOwnServer = keepsEntrypoint && command.length === 0 && image.history && !TOOLS.test(name);
  if (isBlog(image, argv)) return { program: programNamed('blog'), argv };
  if (isHitCounter(image, argv)) return { program: programNamed('hit-counter'), argv };
  if (isWaitForIt(argv[0] ?? '') && hasFile(image, argv[0]!)) return { program: programNamed('wait-for-it'), argv };
  const copied = app ? null : copiedCommand(image, argv[0] ?? '');
  // `+D` says that the shell is not dash.
  if (copied?.isShellScript)
    return { program: mainShell(), argv: ['sh', ...(copied.isBash ? ['+D'] : []), copied.path, ...argv.slice(1)] };
  // In order: the image's modelled app, a catalogue server, a modelled executable in any image, and whatever else may
  // be a server. Without any, the shell runs the command.
  const isUnknownServer = (): boolean =>
    argv.length > 0 && mayContain(image, word) && (found?.kind === 'unknown' || !isExecutable(word));
  const server =
    app ??
    (keepsEntrypoint && isServing(image, command) ? standIn : undefined) ??
    programIfNamed(programOfExecutable(word)) ??
    (isOwnServer || isInterpreter || copied || DAEMONS.test(name) || isUnknownServer() ? standIn : undefined);
  return { program: (server ?? mainShell()) as Program, argv };
}

/** Returns true if an image that was built from `node` starts only its prompt, as it does without a `CMD` of its own. */
export function startsNodePrompt(image: Image, [first, ...options]: readonly string[]): boolean {
  const isNode = image.history !== undefined && originOf(image).repository === 'node' && first === 'node';
  return isNode && options.every((option) => PROMPT_OPTIONS.test(option));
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
  // A server that was installed later lacks the files that its program needs.
  if (imageLacks(image, baseName(words[0] ?? ''))) return null;
  // The shell has found the program already.
  const { program, argv } = programFor(image, words, [], [], (name) => ({ kind: 'tool', name, isCertain: true }));
  return program.name === MAIN_SHELL || program === standIn ? null : { program, argv };
}

function isServer(image: Image, [path = '']: readonly string[]): boolean {
  return mayContain(image, path) || INTERPRETERS.test(baseName(path)) || DAEMONS.test(baseName(path));
}

/** Returns true if a file of this name was copied into the image. */
function hasFile(image: Image, path: string): boolean {
  return Object.keys(image.files ?? {}).some((file) => file.endsWith(`/${baseName(path)}`));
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
