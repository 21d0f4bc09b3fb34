/**
 * Finds files that import each other's values in a circle. dependency-cruiser looks at one cycle through each import,
 * and so misses a circle of values if a shorter one of types runs beside it.
 */
import { posix } from 'node:path';
import ts from 'typescript';
import type { Import } from './folder-cycles.ts';

/** Matches the text before a module's name in `import type … from`, `export type … from` and `typeof import(`. */
const BEFORE_TYPES = /(?:^|\n)(?:import|export) type [^;'"]*$|typeof import\(\s*$/;

/** Returns the relative imports of a file. */
export function importsOf(from: string, source: string): (Import & { isTypeOnly: boolean })[] {
  let start = 0;
  return ts.preProcessFile(source).importedFiles.flatMap(({ fileName, pos }) => {
    const isTypeOnly = BEFORE_TYPES.test(source.slice(start, pos));
    start = pos;
    return fileName.startsWith('.') ? { from, to: posix.join(posix.dirname(from), fileName), isTypeOnly } : [];
  });
}

/** Returns at least one circle of each group of files that need each other. It ends with the file that it begins with. */
export function valueCycles(imports: ReturnType<typeof importsOf>): string[][] {
  const importsByFile = Map.groupBy(
    imports.filter(({ isTypeOnly }) => !isTypeOnly),
    ({ from }) => from,
  );
  const visited = new Set<string>();
  const cyclesFrom = (file: string, path: readonly string[]): string[][] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file]];
    if (visited.has(file)) return [];
    visited.add(file);
    return (importsByFile.get(file) ?? []).flatMap(({ to }) => cyclesFrom(to, [...path, file]));
  };
  return [...importsByFile.keys()].flatMap((file) => cyclesFrom(file, []));
}
