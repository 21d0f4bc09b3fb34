/**
 * Finds the program that a command's first word names in a container, as the runtime and a shell do. The word is taken
 * whole: with a slash it is a path, and without one it is looked up in `PATH`. Source: Go's `os/exec.LookPath`, which
 * runc calls for the main process, for each exec and for each health check.
 *
 * Simplified: an image's tools are no files. Its base's tools are in all the usual folders, and its own in any `bin`.
 */

import type { ContainerConfig, Image } from '../../engine/runtime/container.ts';
import type { ContainerFiles } from '../../engine/runtime/container-files.ts';
import { copiedCommand, searchPath } from '../../engine/runtime/copied-command.ts';
import { clientNames, imageClientNames } from '../../lib/clients/names.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import { baseName, imageLists, isBaseTool, isGoneFrom, lacksTool, mayBeInstalled, mayContain } from './image-tools.ts';
import { metadataOfImage } from './metadata.ts';

/** Where a program is looked for. A `ProgramContext` is one. Before a container exists, there are no `files`. */
export interface ProgramPlace {
  readonly image: Image | null;
  readonly config: Pick<ContainerConfig, 'env' | 'mounts'>;
  readonly files?: ContainerFiles;
  readonly earlier: EarlierRules;
}

/** `no-name`: no image has a program that is called so. */
export interface NoProgram {
  readonly kind: 'none';
  readonly why: 'no-name' | 'absent' | 'denied' | 'directory';
}

export type FoundProgram =
  /** A file that was copied, mounted or written into the container. */
  | { readonly kind: 'file'; readonly path: string; readonly hasCrlf?: boolean }
  /** The image has the program that is commonly known by this name, or may well have it. */
  | { readonly kind: 'tool'; readonly name: string; readonly isCertain: boolean }
  /** The image may have a file at this path, of which nothing is known. */
  | { readonly kind: 'unknown' }
  | NoProgram;

/** Commands that exist only inside a shell. */
const SHELL_ONLY: ReadonlySet<string> = new Set(
  `! . : [[ break case continue declare eval exec exit export for function history if let local popd pushd readonly
  return set shift shopt source trap until unset while`.split(/\s+/),
);
/** So do these, except on Red Hat's images, which have a script for each. */
const RED_HAT_SCRIPTS = /^(alias|bg|cd|command|fg|getopts|hash|jobs|read|type|ulimit|umask|unalias|wait)$/;
/** Blanks, operators, quotes, variables, assignments and lists mean something only to a shell or in YAML. */
const SHELL_SYNTAX = /[\s|&;<>$`"'(),]|^\w+=|^\[.|^$/;

/** For the earlier rule `lenientPrograms`: the servers and commands that started in an image which does not list them. */
const WAS_EVERYWHERE =
  /^(postgres|mariadbd|httpd(-foreground)?|elasticsearch|valkey-server|hello|irb|flask|gunicorn|uvicorn|rails|apache2-foreground|serve|haproxy|traefik|wait-for.*|time|kafka-topics)$/;

const USUAL_FOLDER = /^(\/usr(\/local)?)?\/s?bin$|^\/busybox$/;
const BIN_FOLDER = /(^|\/)\.?s?bin$/;

/** The commonest tools that Alpine keeps in `/bin`. */
const BUSYBOX_BIN =
  /^(b?ash|cat|chmod|chown|cp|date|echo|grep|hostname|ln|ls|mkdir|mv|ping|ps|rm|sed|sh|sleep|tar|touch)$/;

export function findProgram(place: ProgramPlace, word: string): FoundProgram {
  const { image, files, config, earlier } = place;
  const isLenient = earlier.includes('lenientPrograms');
  const name = baseName(word);
  const paths = word.includes('/') ? [word] : searchPath(config.env).map((folder) => `${folder || '.'}/${word}`);
  const file = findFile(place, word, paths);
  if (file) return file;
  if (!isLenient && isNoName(image, word)) return { kind: 'none', why: 'no-name' };
  if (!image) return { kind: 'tool', name, isCertain: false };
  if (lacksTool(place, name) || (!isLenient && isGoneFrom(place, name))) return { kind: 'none', why: 'absent' };

  const isOwn = word === image.entrypoint[0] || word === image.command[0];
  const isCertain = isOwn || imageLists(image, name);
  const isOpen = mayContain(image, word) || mayBeInstalled(place, name);
  const toolFolder = isBaseTool(name) && !isOpen ? USUAL_FOLDER : BIN_FOLDER;
  const isAmongTools = paths.some((path) => {
    const folder = (files?.resolve(path) ?? path).slice(0, -name.length - 1);
    return USUAL_FOLDER.test(folder) || toolFolder.test(folder);
  });
  if (!isAmongTools && !isLenient) return isOwn || isOpen ? { kind: 'unknown' } : { kind: 'none', why: 'absent' };
  const isPresent = isCertain || isOpen || (isLenient ? WAS_EVERYWHERE : RED_HAT_SCRIPTS).test(name);
  return isPresent ? { kind: 'tool', name, isCertain } : { kind: 'none', why: 'absent' };
}

/** Returns where `which` finds a program, or null if the container is not known to have it. */
export function pathOfTool(place: ProgramPlace, word: string): string | null {
  const found = findProgram(place, word);
  if (found.kind !== 'tool') return found.kind === 'file' ? found.path : null;
  const { image } = place;
  const isUnknown = !image || !metadataOfImage(image) || image.history !== undefined;
  if (!found.isCertain && !isUnknown && !mayBeInstalled(place, found.name)) return null;
  const isInBin = image && imageLists(image, 'ash') && BUSYBOX_BIN.test(word);
  return word.includes('/') ? word : `${isInBin ? '' : '/usr'}/bin/${word}`;
}

/** Returns the runtime's words for a program that cannot start, and the exit status that Docker makes of them. */
export function refusalOf(word: string, { why }: NoProgram): { text: string; status: number } {
  const isDenied = why === 'denied' || why === 'directory';
  const absent = word.includes('/') ? `stat ${word}: no such file or directory` : 'executable file not found in $PATH';
  const reason = isDenied ? `${why === 'directory' ? 'is a directory: ' : ''}permission denied` : absent;
  return {
    text: `unable to start container process: exec: ${JSON.stringify(word)}: ${reason}`,
    status: isDenied ? 126 : 127,
  };
}

function findFile(place: ProgramPlace, word: string, paths: readonly string[]): FoundProgram | null {
  const { image, files } = place;
  if (!files) {
    const copied = image && copiedCommand(image, word);
    return copied && { kind: 'file', path: copied.path };
  }
  const isLenient = place.earlier.includes('lenientPrograms');
  const isPath = word.includes('/');
  for (const path of paths) {
    const node = files.stat(path);
    if (!node) continue;
    if (node.text === null || (!isLenient && !(node.mode & 0o111) && hasRealMode(place, files, path))) {
      // A search goes on past a file that cannot be run.
      if (isPath && !isLenient && !isFromHost(place, files, path))
        return { kind: 'none', why: node.text === null ? 'directory' : 'denied' };
      continue;
    }
    // A file under a tool's name that is no script is taken to be a build of that tool.
    const isTool = !isPath && isWellKnown(word) && (isLenient || !node.text.startsWith('#!'));
    return isTool
      ? { kind: 'tool', name: word, isCertain: true }
      : { kind: 'file', path, hasCrlf: hasCrlf(place, node.text) };
  }
  return null;
}

export const CRLF_NOTE = 'swarmscope: the script has Windows line endings (CRLF). Save it with LF, and build again.';
const CONVERTS_LINES = /dos2unix|fromdos|\\(r|015|x0d)/i;

/** Returns true for a copied script whose `#!` line ends in a carriage return, which no step may have removed. */
function hasCrlf({ image, earlier }: ProgramPlace, text: string): boolean {
  if (!/^#![^\n]*\r\n/.test(text) || earlier.includes('standInCode') || !image?.history) return false;
  const isCopied = Object.values(image.files ?? {}).some((file) => file.text === text);
  return isCopied && !image.history.some(({ createdBy }) => CONVERTS_LINES.test(createdBy));
}

/** Simplified: host files have no modes, so whatever may have come from a host is executable. */
function hasRealMode(place: ProgramPlace, files: ContainerFiles, path: string): boolean {
  const { text, byUser } = files.stat(path)!;
  const isCopied = Object.values(place.image?.files ?? {}).some((file) => file.text === text);
  return !byUser && !isCopied && !isFromHost(place, files, path);
}

/** An imported stack gets an empty folder for each host path that it did not bring along, even if that is a file. */
function isFromHost({ config }: ProgramPlace, files: ContainerFiles, path: string): boolean {
  return config.mounts.some(
    ({ type, target }) => type === 'bind' && `${files.realPath(path)}/`.startsWith(`${target}/`),
  );
}

function isWellKnown(name: string): boolean {
  return isBaseTool(name) || clientNames.includes(name) || imageClientNames.includes(name);
}

function isNoName(image: Image | null, word: string): boolean {
  if (RED_HAT_SCRIPTS.test(word)) return !image || !imageLists(image, 'yum');
  return SHELL_ONLY.has(word) || SHELL_SYNTAX.test(word);
}
