// `npm run generate`: rewrites the files that are derived from other source. Tests check that they are current.
import { readFileSync, writeFileSync } from 'node:fs';
import { ensurePackages } from '../ensure.mjs';
import { importSource } from '../import-source.mjs';

/** @typedef {import('./generated-file.ts').GeneratedFile | import('./generated-file.ts').GeneratedBinary} Generated */

/** Each is loaded only when those before it have written their files, because it may import or read them. */
const GENERATORS = [
  'finding-tables',
  'docker-grammar',
  'finding-codes',
  'built-in-values',
  'manual-lists',
  'typefaces',
  'symbol-fonts',
];

ensurePackages();
for (const name of GENERATORS) {
  /** @type {{ generate(): Generated[] | Promise<Generated[]> }} */
  const { generate } = await importSource(`src/tooling/generate/${name}.ts`);
  for (const file of await generate()) {
    const bytes = 'text' in file ? Buffer.from(file.text) : file.bytes;
    const isCurrent = readFileSync(file.path).equals(bytes);
    if (!isCurrent) writeFileSync(file.path, bytes);
    console.log(`${isCurrent ? 'current' : 'written'}  ${file.path}`);
  }
}
