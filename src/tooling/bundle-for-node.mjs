// Bundles the commands and the library with their dependencies, so that the package has no runtime dependencies. They share their chunks.
import { execFileSync } from 'node:child_process';
import { chmodSync, copyFileSync, cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { rolldown } from 'rolldown';
import { englishMacros } from './english-macros.mjs';
import { root } from './ensure.mjs';
import { binaries, binaryPackages } from './plugins/binaries.mjs';
import { createNotices, NOTICES_FILE } from './site/notices.mjs';

const ENTRIES = {
  page: 'src/node/serve/page-main.ts',
  check: 'src/node/check/main.ts',
  grade: 'src/node/grade/main.ts',
  serve: 'src/node/serve/main.ts',
  watch: 'src/node/watch/main.ts',
  library: 'src/node/library/index.ts',
};

/** The folders of `src` that the library's public types refer to. */
const TYPED_FOLDERS = ['node', 'protocol', 'scripting'];

/** @param {string} folder is replaced */
export async function bundleForNode(folder) {
  rmSync(folder, { recursive: true, force: true });
  const notices = createNotices(await binaryPackages());
  const bundle = await rolldown({
    cwd: root,
    input: ENTRIES,
    preserveEntrySignatures: 'allow-extension',
    platform: 'node',
    plugins: [englishMacros, ...binaries, notices.collect],
    // Optional native add-ons of `ws`, which works without them.
    external: [/^node:/, 'bufferutil', 'utf-8-validate'],
    logLevel: 'warn',
    checks: { ineffectiveDynamicImport: false },
  });
  await bundle.write({
    dir: folder,
    entryFileNames: '[name].mjs',
    chunkFileNames: 'shared-[name].mjs',
    format: 'esm',
    minify: true,
    sourcemap: true,
    // A stack trace needs only the names and lines. The sources would triple the package's size.
    sourcemapExcludeSources: true,
    // The same paths wherever the package and its dependencies were built.
    sourcemapPathTransform: (source) =>
      `../${relative(root, resolve(folder, source))
        .replaceAll(sep, '/')
        .replace(/^.*?node_modules\//, 'node_modules/')}`,
  });
  await bundle.close();
  writeFileSync(join(folder, NOTICES_FILE), notices.text());
  for (const name of ['swarmscope.mjs', 'node-version.mjs'])
    copyFileSync(join(root, 'src/tooling', name), join(folder, name));
  chmodSync(join(folder, 'swarmscope.mjs'), 0o755);
  // `grade` reads the lessons that an assignment only names.
  cpSync(join(root, 'src/content/lessons/course/en'), join(folder, 'course'), { recursive: true });
  writeDeclarations(join(folder, 'types'));
}

/** @param {string} folder */
function writeDeclarations(folder) {
  const tsc = join(root, 'node_modules/@typescript/native/bin/tsc');
  const emit = ['--noEmit', 'false', '--declaration', '--emitDeclarationOnly', '--noCheck'];
  execFileSync(process.execPath, [tsc, '-p', 'src/node/library', ...emit, '--rootDir', 'src', '--outDir', folder], {
    cwd: root,
    stdio: 'inherit',
  });
  for (const name of readdirSync(folder))
    if (!TYPED_FOLDERS.includes(name)) rmSync(join(folder, name), { recursive: true });
  // Some types are inferred from schemas, and the package has no dependencies, so it brings valibot's types along.
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((one) =>
    one.endsWith('.d.ts'),
  )) {
    const file = join(folder, name);
    const valibot = `./${relative(dirname(file), join(folder, 'valibot.mjs')).replaceAll(sep, '/')}`;
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/['"]valibot['"]/g, `'${valibot}'`));
  }
  // They name `Blob` and `File`, which a project need not have declared.
  const declarations = readFileSync(join(root, 'node_modules/valibot/dist/index.d.mts'), 'utf8');
  writeFileSync(join(folder, 'valibot.d.mts'), `// @ts-nocheck\n${declarations}`);
}
