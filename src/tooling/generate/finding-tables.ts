/** Lists each finding's traits and words. The programs for Node.js are bundled without Vite, so they cannot import by a pattern. */
import { existsSync, readdirSync } from 'node:fs';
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

function tableOf(part: 'traits' | 'words'): GeneratedFile {
  const lines = findingCodes.map((code) =>
    existsSync(`${FINDINGS_FOLDER}/${code}/${part}.ts`)
      ? `export { ${part} as '${code}' } from './${code}/${part}.ts';\n`
      : `export { DEFAULT_TRAITS as '${code}' } from './${part}.ts';\n`,
  );
  return { path: `${FINDINGS_FOLDER}/all-${part}.ts`, text: HEADER + lines.join('') };
}

export const generate = (): GeneratedFile[] => [tableOf('traits'), tableOf('words')];
