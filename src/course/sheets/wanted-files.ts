/** Lists the files that a sheet's commands need. A web server does not list a folder, so these are fetched by name. */
import { normalizeCommand } from './command-shapes.ts';
import { splitCommands } from './commands.ts';
import { COMPOSE_NAMES, fileNamesIn } from './file-shapes.ts';
import { parseDockerCall } from './marked-commands.ts';
import type { SheetPart } from './sheet.ts';

/** Resolves a path against a directory. Returns null if it leaves the folder, or is not literal. */
export function resolvePath(directory: string, path: string): string | null {
  if (!/^[\w.~][\w./@+-]*$/.test(path)) return null;
  const segments: string[] = [];
  for (const segment of (path.startsWith('~') ? path.slice(1) : `${directory}/${path}`).split('/')) {
    if (segment === '..' && segments.pop() === undefined) return null;
    if (!['', '.', '..'].includes(segment)) segments.push(segment);
  }
  return segments.join('/');
}

/** Returns the paths that the commands use, relative to the directory in which the first part begins. */
export function filesUsedBy(parts: readonly SheetPart[]): string[] {
  const paths: (string | null)[] = [];
  let directory = '';
  const commands = parts.flatMap(({ kind, text }) => (kind === 'command' ? splitCommands(text) : []));
  for (const command of commands.flatMap((line) => normalizeCommand(line).split(/ ?(?:&&|;) ?/))) {
    const entered = /^cd(?: (\S+))?$/.exec(command);
    if (entered) directory = resolvePath(directory, entered[1] ?? '~') ?? directory;
    // For `cd`, the directory's README.md is listed, because a directory exists only if it has a file.
    paths.push(...(entered ? ['README.md'] : namesIn(command)).map((name) => resolvePath(directory, name)));
  }
  return [...new Set(paths.filter((path): path is string => Boolean(path)))];
}

/** Returns those of the paths that lead through a directory, relative to it. */
export const pathsWithin = (directory: string, paths: readonly string[]): string[] =>
  paths.flatMap((path) => `/${path}`.split(`/${directory}/`)[1] ?? []);

function namesIn(command: string): string[] {
  const names = fileNamesIn(command.replace(/> ?\S+/g, ''));
  const operands = parseDockerCall(command)?.operands.map(([word]) => word) ?? [];
  if (/^docker (\w+ )?build /.test(command)) return [...names, `${operands[0] ?? '.'}/Dockerfile`];
  if (/^docker (secret|config) create /.test(command)) return operands.slice(1);
  return /^docker[ -]compose (?!-f)/.test(command) ? COMPOSE_NAMES : names;
}

/** Returns the files that a stack file, a Dockerfile or a script refers to. */
export function filesUsedIn(path: string, text: string): string[] {
  const captures = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name]) => name!);
  let names: string[] = [];
  if (/\.ya?ml$/.test(path))
    names = [
      '.env',
      ...captures(/(?:\b(?:env_)?file|source): *["']?([\w.][^\s"']*)/g),
      ...captures(/^ *- *["']?(\.[^\s"':]+|\S+\.env\b)/gm),
      ...captures(/\b(?:build|context): *["']?([\w.][^\s"']*)/g).map((context) => `${context}/Dockerfile`),
    ];
  else if (/Dockerfile[\w.]*$/.test(path))
    names = [
      ...fileNamesIn(text),
      ...captures(/^(?:COPY|ADD) +(.+) \S+ *$/gim).flatMap((sources) => sources.split(/ +/)),
      ...(/\b(npm|yarn) /.test(text) ? ['package.json'] : []),
    ];
  else if (/\.sh$|package\.json$/.test(path)) names = fileNamesIn(text);
  return names.flatMap((name) => resolvePath(path.replace(/[^/]*$/, ''), name) || []);
}
