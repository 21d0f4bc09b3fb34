/** Expands a shell pattern to the names of files. */

import { globPattern, hasWildcard, unescapePattern } from '../../lib/regex/glob.ts';
import type { FileSystem } from '../process.ts';
import { resolvePath } from './paths.ts';

/** The `shopt` options that affect globbing. */
export interface FileNameOptions {
  dotglob?: boolean;
  globstar?: boolean;
  nocaseglob?: boolean;
}

/** The limit on the number of matches. */
const MAX_FOUND = 100_000;

/** Names of files that match, sorted; empty if none does. */
export function matchFiles(files: FileSystem, cwd: string, pattern: string, options: FileNameOptions = {}): string[] {
  const absolute = pattern.startsWith('/');
  const parts = pattern.split('/').filter((part) => part !== '');
  const directoriesOnly = pattern.endsWith('/');
  let found: string[] = [absolute ? '/' : ''];
  parts.forEach((part, index) => {
    const last = index === parts.length - 1;
    const needDirectory = !last || directoriesOnly;
    // As in bash, a run of literal parts is looked up as one path, so its parents need not be listed.
    const next = parts[index + 1] ?? '*';
    if (!hasWildcard(part) && !hasWildcard(next) && next !== '..') {
      found = found.map((base) => join(base, unescapePattern(part)));
      return;
    }
    found = found
      .flatMap((base) =>
        options.globstar && part === '**'
          ? everyPath(files, cwd, base, needDirectory, last)
          : matchPart(files, cwd, base, part, needDirectory, options),
      )
      .slice(0, MAX_FOUND);
  });
  if (parts.includes('**')) found = [...new Set(found)].filter((path) => path !== '').sort();
  return directoriesOnly ? found.map((path) => `${path}/`) : found;
}

function join(base: string, name: string): string {
  return base === '' || base.endsWith('/') ? base + name : `${base}/${name}`;
}

/** Expands `**` to the directory itself and everything below it. */
function everyPath(files: FileSystem, cwd: string, base: string, directoriesOnly: boolean, isLast: boolean): string[] {
  const result = [base];
  const names = files.list(resolvePath(cwd, base === '' ? '.' : base)) ?? [];
  for (const name of names) {
    if (name.startsWith('.')) continue;
    const path = join(base, name);
    if (files.isDirectory(resolvePath(cwd, path))) result.push(...everyPath(files, cwd, path, directoriesOnly, isLast));
    else if (isLast && !directoriesOnly) result.push(path);
  }
  return result;
}

function matchPart(
  files: FileSystem,
  cwd: string,
  base: string,
  part: string,
  needDirectory: boolean,
  options: FileNameOptions,
): string[] {
  if (!hasWildcard(part)) {
    const path = join(base, unescapePattern(part));
    const full = resolvePath(cwd, path);
    return files.isDirectory(full) || (!needDirectory && files.read(full) !== null) ? [path] : [];
  }
  const glob = globPattern(part, options.nocaseglob);
  const showHidden = part.startsWith('.') || part.startsWith('\\.') || options.dotglob === true;
  return (files.list(resolvePath(cwd, base === '' ? '.' : base)) ?? [])
    .filter((name) => (showHidden || !name.startsWith('.')) && glob.matches(name))
    .map((name) => join(base, name))
    .filter((path) => !needDirectory || files.isDirectory(resolvePath(cwd, path)));
}
