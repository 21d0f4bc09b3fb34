/**
 * Shell patterns: `*`, `?`, `[...]`, and extended forms such as `@(a|b)`. A backslash escapes the next character. One
 * compiled form serves file names, `case`, `[[ == ]]` and `${x#pattern}`.
 */

import type { FileSystem } from '../process.ts';
import { parseGlob } from '../regex/glob-parser.ts';
import { createPattern, type Match, type Pattern } from '../regex/pattern.ts';
import { type RegexNode, reversed } from '../regex/syntax-tree.ts';
import { resolvePath } from './paths.ts';

/** Makes text match only itself inside a pattern. */
export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|]/g, '\\$&');
}

/** True if a pattern has an active wildcard. */
export function hasWildcard(pattern: string): boolean {
  return /(?<!\\)(?:\\\\)*(?:[*?[]|[+@!]\()/.test(pattern);
}

/** The pattern without its backslashes. */
export function unescapePattern(pattern: string): string {
  return pattern.includes('\\') ? pattern.replace(/\\(.)/gs, '$1') : pattern;
}

/** A compiled shell pattern. */
export class GlobPattern {
  readonly #node: RegexNode;
  readonly #ignoreCase: boolean;
  #whole: Pattern | null = null;
  #part: Pattern | null = null;
  #backwards: Pattern | null = null;

  constructor(pattern: string, ignoreCase: boolean) {
    this.#node = parseGlob(pattern);
    this.#ignoreCase = ignoreCase;
  }

  /** Returns true if the pattern matches the whole text. */
  matches(text: string): boolean {
    this.#whole ??= this.#compile({
      type: 'sequence',
      nodes: [{ type: 'assertion', kind: 'text-start' }, this.#node, { type: 'assertion', kind: 'text-end' }],
    });
    return this.#whole.test(text);
  }

  /** Returns the first, longest match at or after `from`. */
  find(text: string, from: number): Match | null {
    this.#part ??= this.#compile(this.#node);
    return this.#part.exec(text, from);
  }

  /** Returns the length of the shortest or longest matching prefix, or null. */
  prefix(text: string, length: 'shortest' | 'longest'): number | null {
    this.#part ??= this.#compile(this.#node);
    return this.#part.prefix(text, length);
  }

  /** Returns the length of the shortest or longest matching suffix, or null. */
  suffix(text: string, length: 'shortest' | 'longest'): number | null {
    this.#backwards ??= this.#compile(reversed(this.#node));
    return this.#backwards.prefix([...text].reverse().join(''), length);
  }

  #compile(node: RegexNode): Pattern {
    const result = createPattern(
      { ok: true, node, groups: 0, names: new Map() },
      { ignoreCase: this.#ignoreCase, longest: true },
    );
    // A pattern that is too large to compile matches nothing.
    return result.ok ? result.pattern : this.#compile({ type: 'set', set: { ranges: [], negated: false } });
  }
}

const MAX_CACHED = 200;
const cache = new Map<string, GlobPattern>();

/** Compiles a pattern, or takes the one compiled before. */
export function globPattern(pattern: string, ignoreCase = false): GlobPattern {
  const key = `${ignoreCase ? 'i' : ' '}${pattern}`;
  const found = cache.get(key);
  if (found) return found;
  if (cache.size >= MAX_CACHED) cache.clear();
  const compiled = new GlobPattern(pattern, ignoreCase);
  cache.set(key, compiled);
  return compiled;
}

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
  const parts = splitPath(pattern);
  const directoriesOnly = pattern.endsWith('/');
  let found: string[] = [absolute ? '/' : ''];
  parts.forEach((part, index) => {
    const last = index === parts.length - 1;
    const needDirectory = !last || directoriesOnly;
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

/** Splits at slashes outside of `@(...)`. */
function splitPath(pattern: string): string[] {
  return pattern.split('/').filter((part) => part !== '');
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
