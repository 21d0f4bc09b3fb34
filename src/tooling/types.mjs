// Type-checks each folder of src with the options of its own tsconfig, so that the engine is compiled without the DOM library.
// The compiler also checks all that a folder imports, so folders with equal options are checked together.
// The engine's group has the fewest libraries. It is checked once, and the other groups read its declarations.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative } from 'node:path';
import { root } from './ensure.mjs';

// An `import` would first scan the whole compiler for its exports.
const ts = createRequire(import.meta.url)('typescript');

/** @type {(path: string) => import('typescript').ParsedCommandLine} */
function readProject(path) {
  const project = ts.parseJsonSourceFileConfigFileContent(
    ts.readJsonConfigFile(path, ts.sys.readFile),
    ts.sys,
    dirname(path),
  );
  const [error] = ts.getConfigFileParsingDiagnostics(project);
  if (error) throw new Error(`${path}: ${ts.flattenDiagnosticMessageText(error.messageText, '\n')}`);
  return project;
}

/** @type {Map<string, { path: string, fileNames: string[] }[]>} */
const groups = new Map();
for (const file of readdirSync(join(root, 'src'), { recursive: true })) {
  if (basename(file) !== 'tsconfig.json') continue;
  const path = join(root, 'src', file);
  const { options, fileNames } = readProject(path);
  const key = JSON.stringify(Object.entries(options).sort());
  groups.set(key, [...(groups.get(key) ?? []), { path, fileNames }]);
}

const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
const folder = join(root, '.cache/types');
// Not incremental: incremental mode has reported stale results for a file after one of its imports changed.
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

/** @type {(config: string, args: string[], stdio: 'inherit' | 'pipe') => import('node:child_process').SpawnSyncReturns<string>} */
const compile = (config, args, stdio) =>
  spawnSync(process.execPath, [tsc, '-p', config, ...args], {
    cwd: root,
    stdio,
    encoding: 'utf8',
    // Rarer garbage collections save time.
    env: { GOGC: '400', ...process.env },
  });

/** @type {(projects: { path: string }[]) => number} */
const hasEngine = (projects) => Number(projects.some(({ path }) => path === join(root, 'src/engine/tsconfig.json')));

for (const [index, projects] of [...groups.values()].sort((a, b) => hasEngine(b) - hasEngine(a)).entries()) {
  const config = join(folder, `${index}.json`);
  const project = { extends: projects[0].path, files: projects.flatMap(({ fileNames }) => fileNames), include: [] };
  writeFileSync(config, JSON.stringify({ ...project, ...(index > 0 && { references: [{ path: './0.json' }] }) }));
  if (index === 0) {
    // A project that others refer to must also list the files that it only imports.
    const files = compile(config, ['--listFilesOnly'], 'pipe')
      .stdout.split(/\r?\n/)
      .filter((file) => /\.(tsx?|json)$/.test(file) && !file.includes('/node_modules/'));
    const compilerOptions = { composite: true, noEmit: false, emitDeclarationOnly: true, rootDir: root, outDir: 'out' };
    writeFileSync(
      config,
      JSON.stringify({ ...project, files, compilerOptions: { ...compilerOptions, tsBuildInfoFile: '0.tsbuildinfo' } }),
    );
  }
  // Parallel checkers would each work out the same types.
  const { status } = compile(config, ['--checkers', '1'], 'inherit');
  const names = projects.map(({ path }) => relative(root, dirname(path)));
  console.log(`types: ${status === 0 ? 'no errors' : 'errors'} in ${names.join(', ')}`);
  if (status !== 0) process.exitCode = 1;
}
