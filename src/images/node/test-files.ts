/**
 * Reads a command line with `--test`, and finds the files that it runs.
 * Simplified: they run one after another, and the first that fails ends the run. Every reporter prints the same.
 */
import type { ContainerFiles } from '../../engine/runtime/container-files.ts';
import { globPattern, hasWildcard } from '../../lib/regex/glob.ts';

const SOURCE = /\.[cm]?[jt]s$/;
const TEST_FILE = /(^|\/)test\/|(^|\/|[._-])test\.\w+$|(^|\/)test-[^/]*$/;
/** The root holds a whole system, most of which is not simulated. */
const SYSTEM_FOLDER = /^\/(bin|dev|etc|lib|opt|proc|run|sbin|sys|usr|var)$/;
/** Ends a loop of symbolic links. */
const DEEPEST = 8;
/** These versions run a folder as a module, where the others search it. */
const takesFolderAsModule = (version: number): boolean => version > 20 && version < 25;

const TAKES_VALUE = /^(-r|--(require|import|env-file(-if-exists)?|test-(reporter(-destination)?|concurrency)))$/;
/** These change no verdict. */
const WITHOUT_EFFECT = /^--(test|test-(reporter(-destination)?|concurrency)(=.*)?|experimental-test-coverage)$/;

export interface TestRun {
  /** The options with which each file runs. */
  options: string[];
  patterns: string[];
}

/** Takes the words after `node`. Returns null unless `--test` is among the options. */
export function testRunOf(words: readonly string[]): TestRun | null {
  const patterns = [...words];
  const given: string[][] = [];
  while (patterns[0]?.startsWith('-')) given.push(patterns.splice(0, TAKES_VALUE.test(patterns[0]) ? 2 : 1));
  if (!given.some(([name]) => name === '--test')) return null;
  return { options: given.filter(([name = '']) => !WITHOUT_EFFECT.test(name)).flat(), patterns };
}

/** A path that does not exist is returned too, so that running it fails. */
export function testFilesOf(files: ContainerFiles, patterns: readonly string[], majorVersion: number): string[] {
  const below = (folder: string, depth = 0): string[] =>
    (files.list(folder) ?? []).toSorted().flatMap((name) => {
      const path = `${folder}/${name}`;
      if (name === 'node_modules' || name.startsWith('.') || depth > DEEPEST) return [];
      if (!files.isFolder(path)) return path;
      return SYSTEM_FOLDER.test(files.resolve(path)) ? [] : below(path, depth + 1);
    });
  const testsIn = (folder: string): string[] =>
    below(folder).filter(
      (path) => SOURCE.test(path) && TEST_FILE.test(majorVersion <= 20 ? path : path.slice(folder.length)),
    );
  if (patterns.length === 0) return testsIn('.');
  return patterns.flatMap((pattern) => {
    const glob = pattern.replace(/\{([^{}]*)\}/g, (_, choices: string) => `@(${choices.replaceAll(',', '|')})`);
    const parts = (path: string): string[] => files.resolve(path).split('/');
    if (hasWildcard(glob)) return below('.').filter((path) => matches(parts(glob), parts(path)));
    return files.isFolder(pattern) && !takesFolderAsModule(majorVersion) ? testsIn(pattern) : pattern;
  });
}

function matches([glob, ...globs]: readonly string[], names: readonly string[]): boolean {
  if (glob === undefined || names.length === 0) return glob === undefined && names.length === 0;
  if (glob !== '**') return globPattern(glob).matches(names[0]!) && matches(globs, names.slice(1));
  return globs.length === 0 || names.some((_, skipped) => matches(globs, names.slice(skipped)));
}
