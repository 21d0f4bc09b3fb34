/** Finds what a Dockerfile copies from its context, and supplies the files of it that the import could not read. */
import { parseDockerfile } from '../../../engine/dockerd/build/dockerfile.ts';
import { isEnvFile } from '../../../lib/credential-names.ts';
import type { Assumption } from '../../../protocol/import.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { assumed, type Choices } from '../hosts/needs.ts';
import { type Files, hasRoom } from '../project-files.ts';
import { EXAMPLE_SUFFIXES } from '../supply-variables.ts';
import { type Build, prefixOf } from './builds.ts';

export const isLockFile = (key: string): boolean =>
  /(^|\/)(package-lock\.json|npm-shrinkwrap\.json|pnpm-lock\.yaml|[^/]+\.lock)$/.test(key);

/** A tool makes these before the build, and a repository seldom has them. */
const isMadeByTool = (key: string): boolean => isLockFile(key) || /\.(jar|war|dll)$/.test(key);

/** Returns the paths in the context, where the empty one is all of it. Of a pattern, only its folder is certain. */
export function copiedSources(dockerfile: string): string[] {
  const parsed = parseDockerfile(dockerfile, false);
  // The build reports what is wrong with it.
  if (!parsed.ok) return [];
  return parsed.value.instructions
    .filter(({ name, flags }) => /^(COPY|ADD)$/.test(name) && !flags.some((flag) => flag.startsWith('--from')))
    .flatMap(({ list, words }) => (list ?? words).slice(0, -1))
    .filter((source) => !/\$|^<<|:\/\/|^git@/.test(source))
    .map((source) => resolvePath('/', source.replaceAll('"', '')).slice(1));
}

const isPattern = (path: string): boolean => /[*?[]/.test(path);

/** Returns true if the key is the source, or lies below it. A pattern is compared up to its first wildcard. */
export const isInSource = (key: string, source: string): boolean =>
  isPattern(source) ? key.startsWith(source.replace(/[*?[].*/, '')) : `${key}/`.startsWith(`${source}/`);

export const hasSource = (files: Files, source: string): boolean =>
  [...files.keys()].some((key) => isInSource(key, source));

/** Returns the keys that a build cannot do without. */
export const requiredSources = (build: Build, files: Files): string[] =>
  copiedSources(files.get(build.dockerfile) ?? '')
    .filter((source) => source !== '' && !isPattern(source))
    .map((source) => prefixOf(build) + source);

/**
 * `absent` are the folder's files that are not among `files`, such as binary ones. Any other missing source is a mistake
 * that has to fail the build, unless it is a file of variables or a tool's output.
 */
export function supplySources(
  builds: readonly Build[],
  files: Files,
  absent: readonly string[],
  choices: Choices,
): Assumption[] {
  const supplied = new Map<string, Assumption>();
  for (const build of builds) {
    const missing = requiredSources(build, files)
      .filter((source) => !hasSource(files, source))
      .flatMap(
        (source) =>
          absent.find((key) => isInSource(key, source)) ?? (isEnvFile(source) || isMadeByTool(source) ? source : []),
      );
    // `npm ci` needs its lock file, which is often too large to be read.
    const lockFiles = absent.filter((key) => key.startsWith(prefixOf(build)) && /package-lock\.json$/.test(key));
    for (const key of [...missing, ...lockFiles].filter((one) => !files.has(one) && hasRoom(files, one))) {
      const example = EXAMPLE_SUFFIXES.map((suffix) => files.get(key + suffix)).find(Boolean);
      const value = choices[`file:${key}`] ?? example ?? (key.endsWith('.json') ? '{}\n' : '');
      const services = new Set([...(supplied.get(key)?.services ?? []), build.service]);
      supplied.set(key, assumed('file', key, value, [...services]));
    }
  }
  return [...supplied.values()];
}
