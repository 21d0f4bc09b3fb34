/** Reads the imports of a source file from its text. */

const TYPE_IMPORT = /^[ \t]*(import|export) type\b[^'";]*['"].*/gm;
const COMMENT = /^[ \t]*\/\/.*|^[ \t]*\/\*[\s\S]*?(?:\*\/|(?![\s\S]))/gm;
const IMPORT = /(?:\brequire\s*\(|\bimport(?:\s*\()?|\bfrom)\s*(['"`])([^'"`\s]+)\1/g;

/** Returns all that it may import. */
export const importsOf = (source: string): string[] =>
  Array.from(source.replace(COMMENT, '').replace(TYPE_IMPORT, '').matchAll(IMPORT), (match) => match[2]!);

/** Returns the files that an imported path may mean, in the order of the search. `entry` is a folder's main file. */
export const filesMeantBy = (path: string, entry = 'index.js'): string[] => [
  path,
  `${path}.js`,
  `${path}.json`,
  `${path}/${entry}`,
  `${path}/${entry}.js`,
];
