/**
 * Finds the files that `node --test` runs.
 * Simplified: they run one after another, and the first that fails ends the run.
 */
import type { ContainerFiles } from '../../engine/runtime/container-files.ts';

const SOURCE = /\.[cm]?[jt]s$/;
const TEST_FILE = /(^|\/)test\/|(^|\/|[._-])test\.\w+$|(^|\/)test-[^/]*$/;
/** Ends a loop of symbolic links. */
const DEEPEST = 8;

/** Takes the words after `node --test`. Returns null for an option, a pattern or a folder. */
export function testFilesOf(files: ContainerFiles, words: readonly string[]): string[] | null {
  if (words.length > 0) return words.every((word) => files.read(word) !== null) ? [...words] : null;
  // The root holds a whole system, most of which is not simulated.
  if (files.resolve('.') === '/') return null;
  const below = (folder: string, depth: number): string[] =>
    (files.list(folder) ?? []).flatMap((name) => {
      if (name === 'node_modules' || name.startsWith('.') || depth > DEEPEST) return [];
      return files.isFolder(`${folder}/${name}`) ? below(`${folder}/${name}`, depth + 1) : `${folder}/${name}`;
    });
  return below('.', 0)
    .filter((path) => SOURCE.test(path) && TEST_FILE.test(path))
    .sort();
}
