import { expect, it } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { unpack } from '../../images/node/dependencies/archive.ts';
import { decodeUtf8 } from '../../lib/decode-text.ts';
import { listDroppedFiles, withPackageFolders } from '../../ui/components/chosen-files.ts';
import { readFiles } from '../../ui/components/read-files.ts';
import { withDependencies } from './with-dependencies.ts';

function read(files: Record<string, string | object>) {
  const all = Object.entries(files).map(([path, one]) => ({
    path: `shop/${path}`,
    file: new Blob([typeof one === 'string' ? one : JSON.stringify(one)]),
  }));
  return readFiles(withPackageFolders(all), { withPackages: true });
}

const installed = (folder: string, name: string, more = {}) => ({
  [`${folder}node_modules/${name}/package.json`]: { name, version: '5.0.0', ...more },
  [`${folder}node_modules/${name}/index.js`]: `// ${name}`,
});

it('keeps a package without its types, maps, documentation, hidden files and the paths of its owner', async () => {
  const names = [
    'index.d.ts',
    'index.js.map',
    'README.md',
    'test/a.js',
    '.npmrc',
    'LICENSE.md',
    'lib/doc/a.js',
    'logo.png',
  ];
  const { dependencies, skipped } = await read({
    '.gitignore': 'node_modules',
    'package.json': '\ufeff{"dependencies": {"one": "^5"}}\r\n',
    ...installed('', 'one', { _where: '/home/ada/shop' }),
    ...Object.fromEntries(names.map((name) => [`node_modules/one/${name}`, 'x'])),
  });
  const { files } = unpack(dependencies!.packages[0]!);
  expect([...files.keys()]).toEqual(['LICENSE.md', 'index.js', 'lib/doc/a.js', 'logo.png', 'package.json']);
  expect([files.get('logo.png'), decodeUtf8(files.get('package.json')!)]).toEqual([
    null,
    '{"name":"one","version":"5.0.0"}',
  ]);
  expect(skipped).toEqual([]);
});

it('reads only the packages that the program may load', async () => {
  const { dependencies } = await read({
    'package.json': {
      dependencies: { express: '^5', views: '^5', watcher: '^5' },
      devDependencies: { logger: '^5', tester: '^5' },
    },
    'app.js': "require('logger'); require('unlisted/part')",
    'test/app.js': "require('tester')",
    ...Object.assign(
      {},
      ...['express', 'logger', 'tester', 'unlisted', 'needed', 'stray'].map((name) => installed('', name)),
    ),
    ...installed('', 'views', { dependencies: { needed: '^5' } }),
    ...installed('', 'watcher', { bin: 'index.js' }),
  });
  expect(dependencies!.packages.map(({ name }) => name)).toEqual(['logger', 'needed', 'unlisted', 'views']);
});

it('reads the same from a dropped folder as from a chosen one', async () => {
  const files = {
    'package.json': { dependencies: { '@x/one': '^5' } },
    ...installed('', '@x/one', { dependencies: { inner: '^5' } }),
    ...installed('node_modules/@x/one/', 'inner'),
    'node_modules/@x/one/lib/a.js': 'a',
  };
  const entryAt = (path: string) => {
    const below = Object.keys(files).flatMap((key) =>
      `/shop/${key}`.startsWith(`${path}/`) ? `/shop/${key}`.slice(path.length + 1) : [],
    );
    const names = [...new Set(below.map((rest) => rest.split('/')[0]))];
    const content = files[path.slice('/shop/'.length)];
    return {
      ...{ name: path.split('/').at(-1), fullPath: path, isFile: names.length === 0, isDirectory: names.length > 0 },
      file: (done) => done(new Blob([typeof content === 'string' ? content : JSON.stringify(content)])),
      createReader: () => ({
        readEntries: (done) => done(names.splice(0, 2).map((name) => entryAt(`${path}/${name}`))),
      }),
    };
  };
  const dropped = await listDroppedFiles({ items: [{ webkitGetAsEntry: () => entryAt('/shop') }], files: [] } as never);
  const { dependencies } = await readFiles(dropped, { withPackages: true });
  expect(dependencies!.trees[0]!.places).toEqual({ '@x/one': 0, '@x/one/node_modules/inner': 1 });
  expect(dependencies).toEqual((await read(files)).dependencies);
});

it('stores a package once for two services, and none for a project that the import leaves out', async () => {
  const { files, dependencies } = await read({
    'api/package.json': { dependencies: { shared: '^5', one: '^5' } },
    'jobs/package.json': { dependencies: { shared: '^5', two: '^5' } },
    ...Object.assign(
      installed('api/', 'shared'),
      installed('api/', 'one'),
      installed('jobs/', 'shared'),
      installed('jobs/', 'two'),
    ),
  });
  expect(dependencies!.packages.map(({ name }) => name)).toEqual(['one', 'shared', 'two']);
  const start = { ...scenarioNamed('1+0')!, files: { 'package.json': files['jobs/package.json']! } };
  expect(withDependencies(start, dependencies).provisions!.dependencies!.packages.map(({ name }) => name)).toEqual([
    'shared',
    'two',
  ]);
});

it("marks the packages that have not come from a registry as the user's own", async () => {
  const { dependencies } = await read({
    'package.json': { dependencies: { copied: '^5', local: 'file:../local', published: '^5' } },
    'node_modules/.package-lock.json': {
      packages: {
        'node_modules/published': { integrity: 'sha512-a' },
        'node_modules/local': { integrity: 'sha512-b' },
      },
    },
    ...Object.assign({}, ...['copied', 'local', 'published'].map((name) => installed('', name))),
  });
  expect(dependencies!.packages.map(({ isOwn }) => isOwn)).toEqual([true, true, undefined]);
});
