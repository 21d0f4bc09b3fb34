// `npm run generate`: rewrites the files that are derived from other source. Tests check that they are current.
import { readFileSync, writeFileSync } from 'node:fs';
import { ensurePackages } from '../ensure.mjs';
import { importSource } from '../import-source.mjs';

/** Each is loaded only when those before it have written their files, because it may import or read them. */
const GENERATORS = [
  'finding-tables',
  'docker-grammar',
  'finding-codes',
  'built-in-words',
  'manual-lists',
  'symbol-fonts',
];

ensurePackages();
for (const name of GENERATORS) {
  /** @type {{ generate(): import('./generated-file.ts').GeneratedFile[] | Promise<import('./generated-file.ts').GeneratedFile[]> }} */
  const { generate } = await importSource(`src/tooling/generate/${name}.ts`);
  for (const { path, text } of await generate()) {
    const isCurrent = readFileSync(path, 'utf8') === text;
    if (!isCurrent) writeFileSync(path, text);
    console.log(`${isCurrent ? 'current' : 'written'}  ${path}`);
  }
}
