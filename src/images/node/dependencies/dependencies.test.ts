// @module-tag slow
import { hashSync } from 'bcryptjs';
import { describe, expect, it } from 'vitest';
import { createSwarm } from '../../../node/library/index.ts';
import { folderInMemory, folderOnDisk, scenarioWithPackages } from '../../../testing/conformance/node/with-packages.ts';

const DOCKERFILE = 'FROM node:26-alpine\nWORKDIR /app\nCOPY package.json .\nRUN npm install --omit=dev\nCOPY . .\n';

async function project(
  manifest: object,
  files: Record<string, string>,
  folder = folderInMemory({}),
  maxBytes?: number,
) {
  const all = { Dockerfile: DOCKERFILE, 'package.json': JSON.stringify(manifest), ...files };
  const swarm = await createSwarm({ start: await scenarioWithPackages(all, folder, maxBytes) });
  const shell = async (line: string) => {
    const { stdout, stderr } = await swarm.run('node1', line);
    return (stdout + stderr).trim();
  };
  const built = await shell('docker build -t app .');
  return { swarm, shell, built, run: (command: string) => shell(`docker run --rm app ${command}`) };
}

it("follows Node's rules of resolution", async () => {
  const folder = folderInMemory({
    'dual/package.json': {
      name: 'dual',
      version: '1.2.0',
      exports: { '.': { browser: './no.js', import: './a.mjs', require: './a.js' }, './parts/*': './lib/*.js' },
      imports: { '#word': { node: './lib/word.js' } },
      dependencies: { '@x/deep': '^2' },
    },
    'dual/a.js': "module.exports = `cjs ${require('#word')} ${require('@x/deep')} ${require('dual/parts/word')}`",
    'dual/a.mjs': "import word from '#word'; export default `esm ${word}`",
    'dual/lib/word.js': "module.exports = 'word'",
    'dual/node_modules/@x/deep/package.json': { name: '@x/deep', version: '2.0.0' },
    'dual/node_modules/@x/deep/index.js': "module.exports = 'nested'",
    '@x/deep/package.json': { name: '@x/deep', version: '1.0.0', main: 'lib' },
    '@x/deep/lib/index.js': "module.exports = require('./named')",
    '@x/deep/lib/named.js': "Object.defineProperty(exports, 'top', { enumerable: true, value: 'top' })",
    'modern/package.json': { name: 'modern', version: '1.0.0', type: 'module', exports: './a.js' },
    'modern/a.js': 'export default 5',
    'tool/package.json': { name: 'tool', version: '1.0.0' },
    'tool/index.js': '',
  });
  const { run } = await project(
    { dependencies: { dual: '^1.1', '@x/deep': '1', modern: '*' }, devDependencies: { tool: '1' } },
    {
      'a.js': `console.log(require('dual'), require('modern').default, require('modern').__esModule);
        for (const name of ['dual/lib/word.js', 'tool', '@x/deep/none']) try { require(name) } catch ({ code }) { console.log(code) }`,
      'b.mjs': "import dual from 'dual'; import { top } from '@x/deep'; console.log(dual, top)",
    },
    folder,
  );
  expect(await run('node a.js')).toBe(
    'cjs word nested word 5 true\nERR_PACKAGE_PATH_NOT_EXPORTED\nMODULE_NOT_FOUND\nMODULE_NOT_FOUND',
  );
  expect(await run('node b.mjs')).toBe('esm word top');
});

it.each([
  ['a fallback', 'COPY package.json /srv/x\nRUN npm ci || npm install'],
  ['a mounted package.json', 'RUN --mount=type=bind,source=package.json,target=package.json npm install'],
  [
    'another stage',
    'COPY package.json .\nRUN npm install\nFROM node:26\nWORKDIR /srv/x\nCOPY --from=0 /srv/x/node_modules node_modules',
  ],
])('finds the packages of an installation with %s', async (_, steps) => {
  const folder = folderInMemory({
    'one/package.json': { name: 'one', version: '1.0.0' },
    'one/index.js': 'console.log(1)',
  });
  const files = { Dockerfile: `FROM node:26\nWORKDIR /srv/x\n${steps}\nCOPY a.js /srv/x`, 'a.js': "require('one')" };
  expect(await (await project({ dependencies: { one: '1' } }, files, folder)).run('node a.js')).toBe('1');
});

describe('a package that cannot be loaded', () => {
  const folder = folderInMemory({
    'old/package.json': { name: 'old', version: '1.0.0' },
    'big/package.json': { name: 'big', version: '2.0.0' },
    'big/index.js': ' '.repeat(5000),
    'addon/package.json': { name: 'addon', version: '2.0.0' },
    'addon/build/addon.node': '\0',
  });

  it.each([
    [['absent'], 'absent is not built in. Run `npm install` in your folder, and drop it again'],
    [['old'], 'old is not built in. Run `npm install`'],
    [['big'], 'big does not fit'],
    [['addon'], 'addon has compiled code'],
    [['absent', 'mongoose'], 'mongoose is for MongoDB'],
  ])('%s gets a stand-in, with the reason', async (names, reason) => {
    const files = {
      'a.js': names.map((name) => `require('${name}')`).join(),
      Dockerfile: `${DOCKERFILE}CMD node a.js`,
    };
    const { built } = await project(
      { dependencies: Object.fromEntries(names.map((name) => [name, '^2'])) },
      files,
      folder,
      1000,
    );
    expect(built).toContain(`a stand-in will play this image, because the package ${reason}`);
  });
});

it('allows a large package more time than a loop, but only once', async () => {
  const folder = folderInMemory({
    'slow/package.json': { name: 'slow', version: '1.0.0' },
    // Each hash counts as half of an event's instructions, and takes no time here, because the result is kept.
    'slow/index.js': `${' '.repeat(1e6)}for (let i = 0; i < 3; i++) require('crypto').pbkdf2Sync('a', 'b', 800_000, 16, 'md5')`,
  });
  const again =
    "for (let i = 0; i < 2; i++) { require('slow'); delete require.cache[require.resolve('slow')]; console.log(i) }";
  const { shell, swarm } = await project({ dependencies: { slow: '1' } }, { 'a.js': again }, folder);
  await shell('docker run -d --name slow app node a.js');
  await swarm.time.advance(5);
  expect(await shell('docker logs slow')).toMatch(/^0\nswarmscope: this program has computed for too long/);
});

it('imports Express 4 as an ES module', async () => {
  const files = {
    'a.mjs': "import express, { Router } from 'express'; console.log(typeof express().get, typeof Router)",
  };
  expect(await (await project({ dependencies: { express: '^4.18.2' } }, files)).run('node a.mjs')).toBe(
    'function function',
  );
});

it('hashes with bcrypt, although its code is compiled', async () => {
  const folder = folderInMemory({ 'bcrypt/package.json': { name: 'bcrypt', version: '6.0.0' } });
  const source = `import bcrypt from 'bcrypt'; const known = '${hashSync('U*U', 4)}';
    const hash = await bcrypt.hash('pw', 4);
    console.log(await bcrypt.compare('U*U', known), bcrypt.compareSync('pw', hash), bcrypt.compareSync('no', hash));
    await bcrypt.hash(undefined, 4).catch(({ message }) => console.log(message))`;
  const { run } = await project({ dependencies: { bcrypt: '^6' } }, { 'a.mjs': source }, folder);
  expect(await run('node a.mjs')).toBe('true true false\ndata and salt arguments required');
});

it('lets a mounted project bring its packages, and its tools for development', async () => {
  const folder = folderInMemory({
    'hi/package.json': { name: 'hi', version: '1.0.0' },
    'hi/index.js': 'exports.a = 7',
  });
  const manifest = { scripts: { dev: 'nodemon a.js' }, dependencies: { hi: '^1' }, devDependencies: { nodemon: '^3' } };
  const files = { 'a.js': "console.log(require('hi').a, typeof require('dotenv'))", 'b/a.js': "require('hi')" };
  const { shell } = await project({ ...manifest, optionalDependencies: { dotenv: '^17' } }, files, folder);
  expect(await shell('docker run --rm -v $PWD:/app app npm run dev')).toMatch(/^7 object$/m);
  expect(await shell('docker run --rm -v $PWD/b:/app app node a.js')).toContain("Cannot find module 'hi'");
});

it('copies a source that ends in a dot, from the context and from a stage', async () => {
  const Dockerfile = 'FROM alpine\nCOPY lib/. /a/\nFROM alpine\nCOPY --from=0 /a/. /b/\nCOPY lib//x /b/y\n';
  const { run } = await project({}, { Dockerfile, 'lib/x': '' });
  expect(await run('ls /b')).toBe('x\ny');
});

it('has a dns.Resolver, and the codes of its errors', async () => {
  const source = `const dns = require('dns');
    new dns.Resolver({ tries: 1 }).resolve4('nowhere', ({ code }) => console.log(code === dns.NOTFOUND));`;
  const { run } = await project({}, { 'a.js': source });
  expect(await run('node a.js')).toBe('true');
});

describe('TypeScript', () => {
  const files = {
    'tsconfig.json':
      '\ufeff{ // Comments are allowed.\r\n"compilerOptions": { "outDir": "dist", "module": "commonjs", "target": "es2020", "esModuleInterop": true, }, "include": ["src/**/*"] }',
    'src/index.ts':
      "import express from 'express';\nimport { Color, type Paint } from './lib/color';\nconsole.log(typeof express, Color[1] as Paint);",
    'src/lib/color.ts': 'export enum Color { Red, Green }\nexport type Paint = string;',
    'other/left-out.ts': '',
  };
  const manifest = {
    scripts: { build: 'rimraf dist && tsc', dev: 'nodemon -L src/index.ts' },
    dependencies: { express: '^5' },
    devDependencies: { typescript: '^5', rimraf: '^6', nodemon: '^3', 'ts-node': '^10' },
  };
  const withTools = DOCKERFILE.replace(' --omit=dev', '');

  it('is compiled by a tsc step, which says that types are not checked', async () => {
    const { built, run } = await project(manifest, { ...files, Dockerfile: `${withTools}RUN npm run build` });
    expect(built).toContain('types are not checked');
    expect(await run('node dist/index.js')).toBe('function Green');
    expect(await run('ls dist')).toBe('index.js\nlib');
    expect(await run('npm run dev')).toMatch(/function Green\n.*types are not checked/);
  });

  it('fails the build for a syntax error', async () => {
    const { built } = await project(manifest, {
      ...files,
      'src/bad.ts': 'let a = ;',
      Dockerfile: `${withTools}RUN npx tsc`,
    });
    expect(built).toMatch(/src\/bad.ts: Unexpected token.*returned a non-zero code: 2/s);
  });
});

it('runs the real Koa, express-session, Knex and Sequelize', async () => {
  const names = ['koa', 'express', 'express-session', 'knex', 'sequelize', 'pg'];
  const source = `import Koa from 'koa'; import express from 'express'; import session from 'express-session';
    import knex from 'knex'; import { Sequelize, DataTypes } from 'sequelize';
    const url = 'postgres://postgres:pw@db/postgres';
    const sequelize = new Sequelize(url, { logging: false });
    const Note = sequelize.define('Note', { text: DataTypes.STRING });
    await sequelize.sync();
    await Note.create({ text: 'hello' });
    const query = knex({ client: 'pg', connection: url });
    new Koa().use(async (context) => { context.body = await query('Notes').select('text') }).listen(3000);
    express().use(session({ secret: 's', resave: false, saveUninitialized: true }))
      .get('/', ({ session }, response) => response.json(session.visits = (session.visits ?? 0) + 1)).listen(3001)`;
  const dependencies = Object.fromEntries(names.map((name) => [name, 'latest']));
  const { shell, swarm } = await project({ dependencies }, { 'a.mjs': source }, folderOnDisk('node_modules'));
  await shell(
    'docker network create n; docker run -d --network n --name db -e POSTGRES_PASSWORD=pw postgres:17; sleep 20',
  );
  await shell('docker run -d --network n -p 80:3000 -p 81:3001 app node a.mjs');
  await swarm.time.advance(5);
  expect(await shell('curl -s node1; curl -sc jar node1:81; curl -sb jar node1:81')).toBe('[{"text":"hello"}]12');
}, 120_000);
