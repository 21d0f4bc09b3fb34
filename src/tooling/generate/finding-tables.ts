/** Lists each finding's words. The programs for Node.js are bundled without Vite, so they cannot import by a pattern. */
import { readdirSync } from 'node:fs';
import type { GeneratedFile } from './generated-file.ts';

export const FINDINGS_FOLDER = 'src/diagnosis/findings';

/** Each finding has a folder that is named after its code. */
export const findingCodes: string[] = readdirSync(FINDINGS_FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .sort();

const HEADER = `// Generated from the folders by \`npm run generate\`.
// biome-ignore-all assist/source/organizeImports: the list is sorted by code.
`;

export function generate(): GeneratedFile[] {
  const lines = findingCodes.map((code) => `export { words as '${code}' } from './${code}/words.ts';\n`);
  return [{ path: `${FINDINGS_FOLDER}/all-words.ts`, text: HEADER + lines.join('') }];
}
