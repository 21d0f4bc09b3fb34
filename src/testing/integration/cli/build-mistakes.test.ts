// @module-tag slow
/** A mistake in a project fails its build as on Docker. Where that cannot be known, the build says so. */
import { expect, test } from 'vitest';
import { type CommandResult, swarmOf } from '../../fixtures/cli-user.ts';

const user = swarmOf(1, 0);
let projects = 0;

async function build(steps: string, files: Record<string, string> = {}): Promise<CommandResult> {
  const folder = `app${++projects}`;
  await user.ok('node1', `mkdir -p ${folder}/test`);
  const Dockerfile = `FROM node:26-alpine\nWORKDIR /app\nCOPY . .\n${steps}\n`;
  for (const [name, text] of Object.entries({ Dockerfile, ...files })) user.file('node1', `${folder}/${name}`, text);
  const result = await user.run('node1', `docker build -t ${folder} ${folder}`);
  return { ...result, screen: result.screen.replaceAll('\n', '') };
}

test.each([
  ['RUN npm install expres', {}, 1, /expres .*typo of express/],
  ['RUN npm install', { dependencies: { dotnev: '^16' } }, 1, /dotnev .*typo of dotenv/],
  ['RUN npm install mysql pug express', {}, 0, /assumed to exist: the packages mysql, pug\./],
  ['RUN npm install', { dependencies: { expres: 'npm:express@5' } }, 0, /Successfully built/],
])('%s with %j', async (step, manifest, exit, output) => {
  const result = await build(step, { 'package.json': JSON.stringify(manifest) });
  expect(result).toMatchObject({ exit, screen: expect.stringMatching(output) });
});

const HEAD =
  "const { test, describe, it, before, after, beforeEach } = require('node:test');\nconst assert = require('node:assert');\n";

test.each([
  ["test('adds', () => assert.equal(1 + 1, 3));", 1, /✖ adds.*AssertionError/],
  ["test('adds', async (t) => { await t.test('inner', () => t.assert.ok(false)); });", 1, /✖ inner/],
  ["describe('sums', () => { it('late', (t, done) => { setTimeout(done, 50, new Error('no')); }); });", 1, /✖ late/],
  ["test('waits', () => new Promise(() => {}));", 1, /✖ waits/],
  ["before(() => { throw new Error('setup'); }); test('adds', () => {});", 1, /setup/],
  ["test.skip('a', () => assert.fail()); test('b', { todo: true }, () => assert.fail());", 0, /Successfully built/],
  [
    `let [n, timer] = [0]; before(() => { timer = setInterval(() => {}, 1000); }); after(() => clearInterval(timer));
    describe('counts', () => { beforeEach(() => n++); it('one', () => assert.equal(n, 1)); it('two', () => assert.equal(n, 2)); });`,
    0,
    /✔ one.*✔ two(?!.*assumed)/,
  ],
  ["test('slow', { timeout: 50 }, () => new Promise((done) => setTimeout(done, 100)));", 1, /timed out after 50ms/],
  ["test('calls', (t) => { const f = t.mock.fn(); f(1); assert.equal(f.mock.callCount(), 2); });", 1, /✖ calls/],
  [
    `test('mocks', (t) => { t.mock.method(Math, 'abs', () => 7); assert.equal(Math.abs(1), 7); assert.deepEqual(Math.abs.mock.calls[0].arguments, [1]); });
    test('restores', () => assert.equal(Math.abs(1), 1));`,
    0,
    /✔ mocks.*✔ restores/,
  ],
  ["test('timers', (t) => t.mock.timers.enable());", 0, /tests have not run/],
])('node --test with %s', async (source, exit, output) => {
  const files = {
    'package.json': '{"scripts": {"test": "node --test"}}',
    'sum.js': 'throw 1',
    'test/sum.js': HEAD + source,
  };
  expect(await build('RUN npm test', files)).toMatchObject({ exit, screen: expect.stringMatching(output) });
});

const FAILING = `import { test } from 'node:test';\nimport assert from 'node:assert/strict';\ntest('adds', () => assert.equal(1, 2));`;

test.each([
  ['node --test --test-reporter=spec --test-concurrency 1', 1, /✖ adds/],
  ['node --no-warnings --test --experimental-test-coverage', 1, /✖ adds/],
  ['node --test test/*.test.mjs', 1, /✖ adds/],
  ['node --test "**/*.test.{js,mjs}"', 1, /✖ adds/],
  ['node --test test/*.spec.js', 0, /Successfully built/],
  ['node --test test/', 1, /✖ adds/],
  ['node --test absent.js', 1, /absent\.js/],
])('the script %s', async (script, exit, output) => {
  const files = { 'package.json': JSON.stringify({ scripts: { test: script } }), 'test/a.test.mjs': FAILING };
  expect(await build('RUN npm test', files)).toMatchObject({ exit, screen: expect.stringMatching(output) });
});

test.each([
  'docker run --rm IMAGE node --test',
  'docker run --rm -w / IMAGE node --test',
  'docker run --rm IMAGE sh -c "node --test test/*.mjs"',
  'docker run --rm -v $PWD/IMAGE:/src -w /src node:20 node --test test',
  'docker run -d --name IMAGE IMAGE sleep 99 && docker exec IMAGE node --test',
])('a failing test fails %s', async (command) => {
  await build('', { 'test/a.test.mjs': FAILING });
  const result = await user.run('node1', command.replaceAll('IMAGE', `app${projects}`));
  expect(result).toMatchObject({ exit: 1, screen: expect.stringContaining('✖ adds') });
});

test('node --test finds an ES module by its name, and other runners are said not to run', async () => {
  const files = { 'a.test.mjs': "import test from 'node:test';\ntest('throws', () => { throw new Error('no'); });" };
  expect((await build('RUN node --test', files)).exit).toBe(1);
  const manifest = '{"scripts": {"test": "jest"}, "devDependencies": {"jest": "^30"}}';
  expect((await build('RUN npm install\nRUN npm test', { 'package.json': manifest })).screen).toContain(
    'tests have not run',
  );
});

test.each([
  ['ENTRYPOINT ["./start.sh"]', true],
  ['CMD ./start.sh', true],
  ['RUN chmod +x other.sh\nENTRYPOINT ["/app/start.sh"]', true],
  ['RUN chmod +x start.sh\nENTRYPOINT ["./start.sh"]', false],
  ['RUN chmod 755 *.sh\nENTRYPOINT ["./start.sh"]', false],
  ['COPY --chmod=755 start.sh .\nENTRYPOINT ["./start.sh"]', false],
  ['CMD ["sh", "start.sh"]', false],
])('after %j, the build doubts the execute bit: %s', async (steps, doubts) => {
  const { screen } = await build(steps, { 'start.sh': '#!/bin/sh\necho up\n', 'other.sh': '' });
  expect(/start\.sh is executable/.test(screen)).toBe(doubts);
});

test('a name without a namespace that nobody has built cannot be pulled', async () => {
  const fresh = swarmOf(1, 0);
  expect((await fresh.run('node1', 'docker run myapp')).screen).toContain('pull access denied for myapp');
  expect((await fresh.run('node1', 'docker pull acme/myapp')).exit).toBe(0);
});
