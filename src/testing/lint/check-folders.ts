/** Part of `npm run lint`: fails if folders of `src` import each other in a cycle. Tests may import anything. */
import { readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import ts from 'typescript';
import { folderCycles, type Import } from './folder-cycles.ts';

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((file) => `src/${file.replaceAll(sep, '/')}`)
  .filter((file) => /\.tsx?$/.test(file) && !/\.(test|bench)\.tsx?$/.test(file));

const imports = sources.flatMap((from): Import[] =>
  ts
    .preProcessFile(readFileSync(from, 'utf8'))
    .importedFiles.filter(({ fileName }) => fileName.startsWith('.'))
    .map(({ fileName }) => ({ from, to: posix.join(posix.dirname(from), fileName) })),
);

const cycles = folderCycles(imports);
for (const { members, imports: groups } of cycles) {
  console.error(`Import cycle between ${members.join(', ')}:`);
  for (const group of groups)
    console.error(`  ${group[0]?.from} -> ${group[0]?.to} (imports like it: ${group.length})`);
}
console.log(`folders: ${cycles.length} import cycles in ${sources.length} files`);
process.exitCode = cycles.length === 0 ? 0 : 1;
