/** Reads stack files or a folder from the local disk, with `.env` and the files that the stack names. */

import { accessSync, closeSync, constants, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, posix, resolve, sep } from 'node:path';
import { isYaml } from '../../cli/compose/check-text.ts';
import { dotEnvProblem, writeDotEnv } from '../../cli/compose/project/dot-env.ts';
import { type NamedPath, namedPaths, namedVariables } from '../../cli/compose/stack-references.ts';
import { MAX_FILE_BYTES, SKIPPED_FOLDERS } from '../../course/opening/project-folder.ts';
import { decodeTextFile, encodingProblem } from '../../course/opening/text-file.ts';
import { TOO_LARGE } from '../../engine/manager/controlapi/secret.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import { MAX_STACK_FILE } from '../../stacks/import/project.ts';
import { MAX_TOTAL } from '../../stacks/import/project-files.ts';
import { DOT_ENV_EXAMPLES, EXAMPLE_SUFFIXES, parseSavedDotEnv } from '../../stacks/import/supply-variables.ts';
import { folderLevels } from './folder-levels.ts';

/** The user's input cannot be read. The message is for the user. */
export class InputError extends Error {}

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * A named file above this size is an error and is not just left out, because a stack would run with other values
 * without its `env_file`, and Docker takes no larger secret or config.
 */
const REFUSED_ABOVE: Readonly<Record<NamedPath['is'], number>> = {
  ...TOO_LARGE,
  env_file: MAX_FILE_BYTES,
  bind: Infinity,
};
const MAX_FILES = 200;
const MAX_TOTAL_BYTES = 2_000_000;
/** The limits for searching one folder. */
const MAX_DEPTH = 3;
const MAX_ENTRIES = 2000;

/** Matches the `services` key of a stack file, in YAML or JSON. */
const STACK = /^["']?services["']?\s*:|^\s*\{[\s\S]*"services"\s*:\s*\{/m;
/** A bind-mounted folder may hold a database or a source tree. Only its configuration is of use. */
const CONFIGURATION = /(\.(conf|cfg|cnf|ini|toml|ya?ml|template|html)|\/Caddyfile)$/i;

const PROBLEMS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  ENOTDIR: 'no such file or folder',
  EACCES: 'permission denied',
};

/**
 * The keys of `files` are the paths as given, so they lead to the files from the working directory. A given file
 * without `services` that is not named `*.yml` becomes `text`, since it may be docker's output. The variables of
 * `environment` that the files name are written into `.env`, where they replace its own.
 *
 * Throws an `InputError` if a given file or `.env` cannot be read, a file exceeds `REFUSED_ABOVE`, or configuration
 * cannot be decoded. Any other file that cannot be read is left out, and the import lists its placeholder as an assumption.
 */
export function readStackFiles(paths: string | readonly string[], environment: Environment = {}): ImportRequest {
  const given = [paths].flat().map((path) => posix.normalize(withSlashes(path)));
  if (given.length === 0) throw new InputError('No stack file was given.');
  const folder = given.find(isFolder);
  const files = new Map<string, string>();
  const dockerOutput: string[] = [];
  let total = 0;
  for (const path of given.filter((one) => one !== folder)) {
    if (isFolder(path)) throw new InputError(`${path}: only one folder can be read`);
    // Any other file may be docker's output for a large swarm.
    const text = readGiven(path, isYaml(path) ? MAX_STACK_FILE : MAX_TOTAL);
    total += text.length;
    if (total > MAX_TOTAL) throw new InputError(`${path}: the files are larger than ${sizeText(MAX_TOTAL)} in all`);
    if (!isYaml(path) && !STACK.test(text)) dockerOutput.push(text);
    else if (text.length > MAX_STACK_FILE) throw tooLarge(path, MAX_STACK_FILE);
    else files.set(path, text);
  }
  if (folder !== undefined) {
    if (files.size > 0) throw new InputError(`${folder}: give either a folder or stack files`);
    for (const [path, text] of stacksIn(folder)) files.set(path, text);
  }
  const stackFiles = [...files.keys()];
  const text = dockerOutput.length > 0 ? { text: dockerOutput.join('\n') } : {};
  if (stackFiles.length === 0) return text;
  // Docker resolves the paths of all files from the folder of the first. A folder's files may be separate stacks.
  const baseFolderOf = (path: string): string => posix.dirname(folder === undefined ? stackFiles[0]! : path);
  const undecoded = new Set<string>();
  for (const baseFolder of new Set(stackFiles.map(baseFolderOf))) {
    const stacks = stackFiles.filter((path) => baseFolderOf(path) === baseFolder).map((path) => files.get(path)!);
    const dotEnvs = [baseFolder, folder ?? baseFolder].map((one) => posix.join(one, '.env'));
    const variables = addDotEnv(files, dotEnvs.find(isFile) ?? dotEnvs[0]!, stacks, environment);
    addNamedFiles(files, baseFolder, stacks, variables, undecoded);
  }
  const origin = folder === undefined ? { stackFiles } : { name: basename(resolve(folder)) };
  return {
    ...text,
    files: Object.fromEntries(files),
    ...origin,
    ...(undecoded.size > 0 && { undecoded: [...undecoded] }),
  };
}

/** A network share of Windows keeps its first two backslashes, because two slashes would be merged into one. */
const withSlashes = (path: string): string => (sep === '/' ? path : path.replaceAll(sep, '/').replace(/^\/\//, '\\\\'));

/** The stack files that are nearest to the top of the folder. */
function stacksIn(folder: string): [string, string][] {
  attempt(folder, () => accessSync(folder, constants.R_OK));
  for (const level of levelsOf(folder)) {
    const stacks = level
      .filter(isYaml)
      .slice(0, MAX_FILES)
      .map((path): [string, string] => [
        path,
        isFile(path) && /compose|stack/i.test(basename(path))
          ? readGiven(path, MAX_STACK_FILE)
          : (readNamed(path) ?? ''),
      ])
      .filter(([, text]) => STACK.test(text));
    if (stacks.length > 0) return stacks;
  }
  throw new InputError(`${folder}: no stack file was found in this folder`);
}

/**
 * Adds the files that the stacks name, then example files for missing ones, then the configuration in bind-mounted
 * folders, as far as the limits on number and size allow.
 */
function addNamedFiles(
  files: Map<string, string>,
  baseFolder: string,
  stacks: string[],
  variables: ReadonlyMap<string, string>,
  undecoded: Set<string>,
): void {
  const named = stacks
    .flatMap((stack) => namedPaths(stack, (name) => (name === 'PWD' ? '.' : variables.get(name))))
    // Other paths are on the swarm's hosts, or outside the project.
    .filter(({ path }) => path !== '' && !/^([/~]|[a-z]:)/i.test(path))
    .map(({ is, path }) => ({ is, path: posix.join(baseFolder, path) }));
  for (const { is, path } of named)
    if (isFile(path) && attempt(path, () => statSync(path)).size > REFUSED_ABOVE[is])
      throw tooLarge(path, REFUSED_ABOVE[is]);
  const mounted = new Set(named.filter(({ is, path }) => is === 'bind' && isFolder(path)).map(({ path }) => path));
  const configuration = [...mounted].flatMap((path) =>
    [...levelsOf(path)].flat().filter((one) => CONFIGURATION.test(one)),
  );
  const examples = [
    ...DOT_ENV_EXAMPLES.map((name) => posix.join(baseFolder, name)),
    ...named.flatMap(({ path }) => (isFile(path) ? [] : EXAMPLE_SUFFIXES.map((suffix) => path + suffix))),
  ];
  const envFiles = named.filter(({ is }) => is === 'env_file').map(({ path }) => path);
  let remaining = MAX_TOTAL_BYTES;
  for (const path of [...named.map((one) => one.path), ...examples, ...configuration]) {
    if (files.size >= MAX_FILES) break;
    const text = files.has(path) ? null : readNamed(path, undecoded, envFiles.includes(path));
    if (text === null || text.length > remaining) continue;
    remaining -= text.length;
    files.set(path, text);
  }
}

/** Adds `.env` to `files`, and returns its variables. As in Compose, the environment wins over `.env`. */
function addDotEnv(
  files: Map<string, string>,
  path: string,
  stacks: string[],
  environment: Environment,
): Map<string, string> {
  const exists = isFile(path);
  const text = exists ? readGiven(path, MAX_FILE_BYTES) : '';
  const lookup = (name: string): string | undefined =>
    Object.hasOwn(environment, name) ? environment[name] : undefined;
  const read = parseSavedDotEnv(text, lookup);
  if (!read.ok) {
    const { line, reason } = dotEnvProblem(read.message);
    throw new InputError(`${path}:${line}: ${reason}`);
  }
  const variables = read.value;
  for (const name of stacks.flatMap(namedVariables)) {
    const value = lookup(name);
    if (value !== undefined) variables.set(name, value);
  }
  if (exists || variables.size > 0) files.set(path, writeDotEnv(variables));
  return variables;
}

/** Yields the files of a folder level by level. It follows no link to a folder, and enters no hidden one. */
function* levelsOf(top: string): Generator<string[]> {
  // The user's home folder, and any folder above it, is searched only at its top level.
  const holdsHome = `${homedir()}${sep}`.startsWith(resolve(top).replace(/[\\/]?$/, sep));
  const levels = folderLevels(top, {
    skips: (entry) => entry.isDirectory() && (entry.name.startsWith('.') || SKIPPED_FOLDERS.includes(entry.name)),
    maxDepth: holdsHome ? 1 : MAX_DEPTH,
    maxEntries: MAX_ENTRIES,
    guard: ifReadable,
  });
  for (const level of levels) yield level.map((path) => posix.join(top, path));
}

const isFile = (path: string): boolean => ifReadable(() => statSync(path).isFile()) ?? false;
const isFolder = (path: string): boolean => ifReadable(() => statSync(path).isDirectory()) ?? false;

const sizeText = (bytes: number): string => (bytes < 1e6 ? `${bytes / 1e3} kB` : `${bytes / 1e6} MB`);
const tooLarge = (path: string, limit: number): InputError => new InputError(`${path}: larger than ${sizeText(limit)}`);

/** Reads a file, and throws once it exceeds `limit`. It counts as it reads, because a pipe has no size beforehand. */
function readUpTo(path: string, limit: number): Uint8Array {
  const bytes = new Uint8Array(limit + 1);
  const descriptor = openSync(path, 'r');
  try {
    for (let length = 0; length <= limit;) {
      const count = readSync(descriptor, bytes.subarray(length));
      if (count === 0) return bytes.subarray(0, length);
      length += count;
    }
    throw tooLarge(path, limit);
  } finally {
    closeSync(descriptor);
  }
}

/** Reads a file that the command depends on. Throws an `InputError` if that fails. */
function readGiven(path: string, limit: number): string {
  const stats = attempt(path, () => statSync(path));
  // A pipe is welcome, as in `check <(docker service inspect web)`. A device may never end.
  if (stats.isCharacterDevice() || stats.isBlockDevice()) throw new InputError(`${path}: not a file`);
  return textOf(
    path,
    attempt(path, () => readUpTo(path, limit)),
  );
}

/**
 * Reads an optional file. Returns null if it is missing, unreadable or too large. If it cannot be decoded, it is added
 * to `undecoded`, or is an error if it is configuration, because a placeholder for that could change the verdict.
 */
function readNamed(path: string, undecoded = new Set<string>(), isEnvFile = false): string | null {
  const bytes = ifReadable(() => {
    const stats = statSync(path);
    return stats.isFile() && stats.size <= MAX_FILE_BYTES ? readFileSync(path) : null;
  });
  if (!bytes) return null;
  if (isEnvFile || CONFIGURATION.test(path)) return textOf(path, bytes);
  const text = decodeTextFile(bytes);
  if (text === null) undecoded.add(path);
  return text;
}

function textOf(path: string, bytes: Uint8Array): string {
  const text = decodeTextFile(bytes);
  if (text === null) throw new InputError(`${path}: ${encodingProblem()}`);
  return text;
}

const isSystemError = (error: unknown): error is NodeJS.ErrnoException => error instanceof Error && 'code' in error;

function attempt<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw new InputError(`${path}: ${PROBLEMS[error.code ?? ''] ?? error.message}`);
  }
}

function ifReadable<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return null;
  }
}
