/** Lists each finding's words. The programs for Node.js are bundled without Vite, so they cannot import by a pattern. */
import { readdirSync, readFileSync } from 'node:fs';
import type { GeneratedFile } from './generated-file.ts';

export const FINDINGS_FOLDER = 'src/diagnosis/findings';

/** Each rule has a folder that is named after its code. */
export const findingFolders: string[] = readdirSync(FINDINGS_FOLDER, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .sort();

/**
 * Each code with its folder and its meaning for users. That is the first sentence of the rule's opening comment, which
 * may list further codes of the rule, as in "- `code`: Meaning."
 */
export const findingCodes: { code: string; folder: string; meaning: string }[] = findingFolders
  .flatMap((folder) => {
    const path = `${FINDINGS_FOLDER}/${folder}/rule.ts`;
    const comment = /^\/\*\*(.*?)\*\//s.exec(readFileSync(path, 'utf8'))?.[1];
    if (!comment) throw new Error(`${path} must begin with a comment`);
    const [meaning = ''] = comment
      .replace(/\n \*/g, '')
      .trim()
      .split(/(?<=\.) /);
    const further = comment.includes('also reports these codes') ? [...comment.matchAll(/- `([\w-]+)`: (.*)/g)] : [];
    return [
      { code: folder, folder, meaning },
      ...further.map(([, code = '', meaning = '']) => ({ code, folder, meaning })),
    ];
  })
  .sort((a, b) => (a.code < b.code ? -1 : 1));

const HEADER = `// Generated from the folders by \`npm run generate\`.
// biome-ignore-all assist/source/organizeImports: the list is sorted by code.
`;

export function generate(): GeneratedFile[] {
  const lines = findingCodes.map(({ code, folder }) => `export { words as '${code}' } from './${folder}/words.ts';\n`);
  return [{ path: `${FINDINGS_FOLDER}/all-words.ts`, text: HEADER + lines.join('') }];
}
