/**
 * Applies a build's `.dockerignore`. Source: `moby/patternmatcher`.
 * The library requires `path`, which package.json gives to browsers as an alias of `path-browserify`.
 */
import dockerignore from '@balena/dockerignore';
import type { ArchiveEntry } from '../lib/archive.ts';
import { ParseError } from '../lib/go-template/parse-result.ts';

export interface IgnoreRules {
  /** The Dockerfile and the file of the rules. A build reads both, even if they are ignored. */
  buildFiles: string[];
  /** Throws `ParseError` if a pattern is invalid. */
  ignores(path: string): boolean;
}

/** Paths are relative to the context. As in BuildKit, `NAME.dockerignore` beside a Dockerfile takes precedence. */
export function ignoreRulesOf(dockerfile: string, read: (path: string) => string | null | undefined): IgnoreRules {
  const file = typeof read(`${dockerfile}.dockerignore`) === 'string' ? `${dockerfile}.dockerignore` : '.dockerignore';
  const rules = dockerignore({ ignorecase: false }).add(withLiteralSigns(read(file) ?? ''));
  return {
    buildFiles: [dockerfile, file],
    ignores(path) {
      try {
        return rules.ignores(path);
      } catch (error) {
        if (error instanceof SyntaxError) throw new ParseError(`error checking context: syntax error in pattern`);
        throw error;
      }
    },
  };
}

/** Docker takes these signs literally, as in `c++` or `app/(admin)`, and the library as a regular expression. */
const withLiteralSigns = (text: string): string =>
  text.replace(/\\.|\[[^\]\n]*\]|([+(){}|])/g, (found, sign?: string) => (sign ? `[${sign}]` : found));

/** Removes what is ignored, except for the folders that lead to an entry which is not. */
export function withoutIgnored(entries: readonly ArchiveEntry[], ignores: (path: string) => boolean): ArchiveEntry[] {
  const kept = new Set<string>();
  for (const { path } of entries)
    if (!ignores(path))
      for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) kept.add(path.slice(0, end));
  return entries.filter(({ path }) => kept.has(path));
}
