// @module-tag slow
// Runs each program twice: as the user's file, and as a package's, which gets no probes.
import { beforeAll, expect, it } from 'vitest';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { writeFile } from '../../../testing/conformance/cases/terminal-case.ts';

let swarm: Swarm;
beforeAll(async () => {
  swarm = await createSwarm({ start: '1+0' });
  await swarm.run('node1', 'docker pull -q node:26-alpine');
  // The probes are at work only in a program that serves requests.
  const main = `globalThis.show = (error) => console.log(error.stack.replace(/.*\\n/, '').replace(/.*main.js.*/g, ''));
    globalThis.later = (callback) => new Promise((resolve) => setTimeout(resolve, 1)).then(callback);
    require('http').createServer(async () => { await import(process.argv[2]); setTimeout(process.exit, 50); })
      .listen(80, () => fetch('http://127.0.0.1'));`;
  await writeFile(swarm, 'node1', '/tmp/app/main.js', main);
});

async function output(folder: string, name: string, source: string): Promise<string> {
  await writeFile(swarm, 'node1', `/tmp/app/${folder}/${name}`, source);
  const command = `docker run --rm -v /tmp/app:/app node:26-alpine node /app/main.js /app/${folder}/${name} | cat`;
  return (await swarm.run('node1', command)).screen.replaceAll(folder, '');
}

const STACKS = `let größe = 'é😀', count = 0; later(() => { show(new Error()); }); later(async () => show(await new Error()));
  const fail = (callback) => null.x, nothing = async () => {};
  const each = (...list) => list.forEach((one) => later(one).catch(show));
  each(
    async () => { 'ü'; await 1; throw new Error(await 2); },
    async () => (await nothing()).missing,
    async () => { const { missing } = await nothing(); },
    async () => { const [missing] = await nothing(
      1); },
    async () => { for (const one of await nothing()); },
    async () => (await nothing())(),
    async () => 1n + await 1,
    async () => { await 1; undeclared; },
    async () => { count = await undeclared; },
    () => fail(() => {
      count++;
    }),
    () => größe.missing(1, function () {
    }, 2),
    () => fail(nothing(), (a) =>
      a),
    () => new Promise(() => fail(async (req, res) => { await res; })),
    (req, res) => res.missing,
    () => { throw count, new Error(); },
    () => undeclared,
    function () { null.x },
    () => null.x,
    async () => { await null
      null.x },
  );`;

it.each([
  ['the lines and columns of stacks', 'a.cjs', STACKS, 'a.cjs:14:'],
  ['those in an ES module with CRLF', 'b.mjs', `#!/bin/node\n${STACKS}`.replaceAll('\n', '\r\n'), 'b.mjs:15:'],
  [
    'the order of promises',
    'c.mjs',
    `const order = []; class Own extends Promise {}
    const values = [1, Promise.resolve(), Own.resolve(), { then: (go) => go(order.push('then')) }, Promise.reject()];
    values.forEach(async (value, index) => { for (const round of 'ab') try { await value; } catch {} finally { order.push(round + index); } });
    let chain = Promise.resolve();
    for (let step = 0; step < 8; step++) chain = chain.then(() => { order.push(step); process.nextTick(() => order.push('tick')); });
    await chain;
    await later(() => console.log(order.join(' ')));`,
    'a0 a1',
  ],
  [
    'the text, name and strictness of functions',
    'd.cjs',
    `'use strict'
    let seen = 0
    const tell = (one) => console.log(String(one), one.name, one.length, one.constructor.name)
    function outer(req, res) {
      tell(async (a, b) => await a); tell(function named() { 'use strict' }); tell(() => { throw(this) }); tell(() => ({}))
    }
    outer(); tell(outer); tell(Function.prototype.toString)
    later(function () { console.log(this, Reflect.ownKeys(globalThis).filter((key) => /\\$/.test(String(key)))) })`,
    'async (a, b) => await a  2 AsyncFunction',
  ],
])('keeps %s', async (_what, name, source, expected) => {
  const plain = await output('node_modules/p', name, source);
  expect(plain).toMatch(expected);
  expect(await output('own_modules0/p', name, source)).toBe(plain);
});

it('leaves the virtual time of a computation within a fiftieth', async () => {
  const source = `const start = process.cpuUsage(); let sum = 0;
    const add = (a, b) => a + b;
    for (let round = 0; round < 100; round++) {
      Array.from({ length: 1000 }, (_, index) => index).forEach((one) => { sum = add(sum, one); });
      await new Promise((resolve) => setImmediate(() => resolve()));
    }
    console.log(process.cpuUsage(start).user);`;
  const plain = Number(await output('node_modules/p', 'e.mjs', source));
  expect(plain).toBeGreaterThan(10_000);
  expect(Number(await output('own_modules0/p', 'e.mjs', source)) / plain).toBeCloseTo(1, 1.4);
});
