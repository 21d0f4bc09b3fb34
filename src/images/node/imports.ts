/** Reads the imports of a source file from its text. */

const TYPE_IMPORT = /^[ \t]*(import|export) type\b[^'";]*['"].*/gm;
const COMMENT = /^[ \t]*\/\/.*|^[ \t]*\/\*[\s\S]*?(?:\*\/|(?![\s\S]))/gm;
const IMPORT = /(?:\brequire\s*\(|\bimport(?:\s*\()?|\bfrom)\s*(['"`])([^'"`\s]+)\1/g;
/** A statement that is not indented, and does nothing else first. */
const CERTAIN_IMPORT =
  /^(?:(?:import|export)\b[\w\s{},*$]*|(?:(?:const|let|var) [\w\s{},:$]+= *)?require\()(['"])([^'"\s]+)\1/gm;

const specifiers = (source: string, pattern: RegExp): string[] =>
  Array.from(source.replace(COMMENT, '').replace(TYPE_IMPORT, '').matchAll(pattern), (match) => match[2]!);

/** Returns all that it may import. */
export const importsOf = (source: string): string[] => specifiers(source, IMPORT);

/** Returns what it imports whenever it runs. */
export const certainImportsOf = (source: string): string[] => specifiers(source, CERTAIN_IMPORT);

/** Returns the files that an imported path may mean, in the order of the search. `entry` is a folder's main file. */
export const filesMeantBy = (path: string, entry = 'index.js'): string[] => [
  path,
  `${path}.js`,
  `${path}.json`,
  `${path}/${entry}`,
  `${path}/${entry}.js`,
];
