/**
 * Part of `npm run lint`: fails if folders of `src` import each other in a cycle, or any files each other's values. Tests
 * may import anything.
 */
import { globSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { folderCycles } from './folder-cycles.ts';
import { importsOf, valueCycles } from './value-cycles.ts';

const sources = globSync('{src,e2e}/**/*.{ts,tsx,mjs}')
  .map((file) => file.replaceAll(sep, '/'))
  .filter((file) => !/\.(test|bench|spec)\.tsx?$/.test(file));
const imports = sources.flatMap((file) => importsOf(file, readFileSync(file, 'utf8')));

const circles = valueCycles(imports);
for (const files of circles) console.error(`These files import each other's values:\n  ${files.join('\n  -> ')}`);

const cycles = folderCycles(imports.filter(({ from }) => /^src\/.*\.tsx?$/.test(from)));
for (const { members, imports: groups } of cycles) {
  console.error(`Import cycle between ${members.join(', ')}:`);
  for (const group of groups)
    console.error(`  ${group[0]?.from} -> ${group[0]?.to} (imports like it: ${group.length})`);
}
console.log(`import cycles: ${cycles.length} of folders and ${circles.length} of files, in ${sources.length} files`);
process.exitCode = cycles.length + circles.length === 0 ? 0 : 1;
