import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';

const HEADER = '// Generated from the folders by `npx vitest run src/diagnosis/findings/tables.test.ts --update`.\n';

const codes = readdirSync(new URL('.', import.meta.url), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => name)
  .sort();

// The programs for Node.js are bundled without Vite, so they cannot import by a pattern.
test.each(['traits', 'words'])('the table of %s lists every folder', async (part) => {
  const lines = codes.map((code) => `export { ${part} as '${code}' } from './${code}/${part}.ts';\n`);
  await expect(HEADER + lines.join('')).toMatchFileSnapshot(`./all-${part}.ts`);
});
