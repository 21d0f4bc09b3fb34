/**
 * Finds a project's files and directory: the files given by flag, those in `COMPOSE_FILE`, or a default name such as
 * `compose.yaml` (with its override file) in the working directory or the nearest parent.
 * Source: `compose-go: cli/options.go`.
 */

import { ParseError } from '../../../lib/go-template/parse-result.ts';
import { parentOf, resolvePath } from '../../../shell/os/paths.ts';
import type { Process } from '../../../shell/process.ts';
import type { Lookup } from '../substitute.ts';
import { parseDotEnv } from './dot-env.ts';

const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDES = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

/** The project flags given before the subcommand. */
export interface ProjectOptions {
  files: readonly string[];
  /** Empty: not given. */
  name: string;
  profiles: readonly string[];
  envFiles: readonly string[];
  /** Empty means the directory of the first file. */
  directory: string;
}

/** A project's files, directory and variables. */
export interface ProjectLocation {
  /** Absolute; `-` is standard input. */
  files: readonly string[];
  directory: string;
  /** Variables of the shell, then of `.env`. */
  lookup: Lookup;
}

export type Warn = (message: string) => void;

/** Throws `ParseError`. */
export function findProject(process: Process, options: ProjectOptions, warn: Warn): ProjectLocation {
  const start = options.directory === '' ? process.cwd : resolvePath(process.cwd, options.directory);
  const startLookup = readEnvFiles(process, options, start, warn);
  const wanted = options.files.length > 0 ? options.files : namedByVariable(startLookup);
  const named = wanted.map((file) => (file === '-' ? file : resolvePath(process.cwd, file)));
  const files = named.length > 0 ? named : findDefaults(process, start, warn);
  const first = files.find((file) => file !== '-');
  const directory = options.directory !== '' || first === undefined ? start : parentOf(first);
  if (directory === start) return { files, directory, lookup: startLookup };
  // The first file is in another directory, whose `.env` counts too, with lower precedence.
  const projectLookup = readEnvFiles(process, options, directory, warn);
  return { files, directory, lookup: (name) => startLookup(name) ?? projectLookup(name) };
}

function namedByVariable(lookup: Lookup): string[] {
  const text = lookup('COMPOSE_FILE') ?? '';
  return text === '' ? [] : text.split(lookup('COMPOSE_PATH_SEPARATOR') || ':');
}

function findDefaults({ host }: Process, start: string, warn: Warn): string[] {
  for (let folder = start; ; folder = parentOf(folder)) {
    const existing = (names: readonly string[]): string[] =>
      names.map((name) => `${folder === '/' ? '' : folder}/${name}`).filter((path) => host.files.read(path) !== null);
    const [found, overrides] = [existing(NAMES), existing(OVERRIDES)];
    if (found[0] !== undefined) {
      if (found.length > 1) {
        warn(`Found multiple config files with supported names: ${found.join(', ')}`);
        warn(`Using ${found[0]}`);
      }
      return [found[0], ...overrides.slice(0, 1)];
    }
    if (folder === '/') return [];
  }
}

/** Shell variables override those from files, and later files override earlier ones. */
function readEnvFiles(process: Process, { envFiles }: ProjectOptions, folder: string, warn: Warn): Lookup {
  const { files } = process.host;
  const fromShell: Lookup = (name) => (name === 'PWD' ? process.cwd : process.env.get(name));
  const variables = new Map<string, string>();
  const paths = envFiles.length > 0 ? envFiles.map((file) => resolvePath(process.cwd, file)) : [`${folder}/.env`];
  for (const path of paths) {
    const text = files.read(path);
    if (text === null) {
      if (envFiles.length > 0) throw new ParseError(`couldn't find env file: ${path}`);
      continue;
    }
    const read = parseDotEnv(text, fromShell, warn);
    if (!read.ok) throw new ParseError(`failed to read ${path}: ${read.message}`);
    for (const [name, value] of read.value) variables.set(name, value);
  }
  return (name) => fromShell(name) ?? variables.get(name);
}
