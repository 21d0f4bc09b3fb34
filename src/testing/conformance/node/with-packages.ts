/** Projects with a `node_modules` of their own, for tests. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import type { Start } from '../../../protocol/start.ts';
import { listedFolder } from '../../../stacks/dependencies/listed-folder.ts';
import { type PackageFolder, readDependencies } from '../../../stacks/dependencies/read-dependencies.ts';
import { withDependencies } from '../../../stacks/dependencies/with-dependencies.ts';

export function folderOnDisk(top: string): PackageFolder {
  const open = (path: string): Blob => new Blob([readFileSync(path)]);
  return {
    names: async () => readdirSync(top),
    file: async (path) => (existsSync(join(top, path)) ? open(join(top, path)) : null),
    filesOf: async (place) =>
      readdirSync(join(top, place), { recursive: true, withFileTypes: true }).flatMap((entry) => {
        const file = join(entry.parentPath, entry.name);
        const path = relative(join(top, place), file).replaceAll(sep, '/');
        return entry.isFile() && !path.startsWith('node_modules/') ? { path, open: async () => open(file) } : [];
      }),
  };
}

/** An object stands for its JSON. */
export const folderInMemory = (files: Record<string, string | object>): PackageFolder =>
  listedFolder(
    new Map(
      Object.entries(files).map(([path, one]) => [
        path,
        new Blob([typeof one === 'string' ? one : JSON.stringify(one)]),
      ]),
    ),
  );

/** Returns a scenario of one node that has these files in its home, and their packages. */
export async function scenarioWithPackages(
  files: Record<string, string>,
  folder: PackageFolder,
  maxBytes?: number,
): Promise<Start> {
  const dependencies = await readDependencies(files, new Map([['', folder]]), maxBytes);
  return withDependencies({ ...scenarioNamed('1+0')!, files }, dependencies);
}

/** Its server on port 3000 answers with the text of its only package. `manifest` adds to that one's `package.json`. */
export const greeterProject = (manifest: object = {}): Promise<Start> =>
  scenarioWithPackages(
    {
      Dockerfile: 'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nCMD ["node", "app.js"]\n',
      'package.json': '{"dependencies": {"greeter": "^1"}}\n',
      'app.js': "require('http').createServer((_, response) => response.end(require('greeter'))).listen(3000);\n",
    },
    folderInMemory({
      'greeter/package.json': { name: 'greeter', version: '1.2.3', ...manifest },
      'greeter/index.js': "module.exports = 'Good morning';\n",
    }),
  );
