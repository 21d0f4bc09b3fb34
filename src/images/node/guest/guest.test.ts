// @module-tag slow
// What a real Node.js on one machine cannot confirm. `src/testing/conformance/node` compares the rest with it.
import { beforeEach, describe, expect, it } from 'vitest';
import { createSwarm, type Swarm } from '../../../node/library/index.ts';
import { writeFile } from '../../../testing/conformance/cases/terminal-case.ts';
import { PACKAGES } from '../dependencies/carried.ts';
import { FROM_NPM } from './library.ts';

let swarm: Swarm;
beforeEach(async () => {
  swarm = await createSwarm({ start: '1+0' });
});

const shell = async (command) => (await swarm.run('node1', command)).screen;

async function node(source, options = '') {
  await writeFile(swarm, 'node1', '/tmp/app/app.js', source);
  await shell('docker pull -q node:26-alpine');
  return shell(`docker run --rm -v /tmp/app:/app -w /app ${options} node:26-alpine node app.js`);
}

describe('a part that we lack', () => {
  it.each([
    ["require('fs').watch('.')", 'fs.watch'],
    ["require('node:child_process').execSync('ls')", 'child_process.execSync'],
    ["require('http').createServer().listen('/run/app.sock')", 'listening on a Unix socket'],
    ["new Intl.NumberFormat('de')", 'Intl.NumberFormat'],
    ["new Date().toLocaleString('en-US', { timeZone: 'Asia/Tokyo' })", 'time zones'],
    ['process.resourceUsage()', 'process.resourceUsage'],
  ])('is reported as our gap, even if the program catches the error of %s', async (source, what) => {
    const screen = await node(`try { ${source} } catch {}`);
    expect(screen.replaceAll('\n', '')).toMatch(new RegExp(`^swarmscope: .*${what}.*not an error in your code`));
  });

  it('can be imported, as long as it is not used', async () => {
    expect(await node("import { watch } from 'fs'; import cluster from 'cluster'; console.log('fine')")).toBe('fine');
  });

  it('is not blamed for a misspelled name', async () => {
    const screen = await node("require('fs').readFilSync('a')");
    expect(screen).toContain('is not a function');
    expect(screen).not.toContain('swarmscope');
  });
});

it('names the depth of recursion as a limit of the simulator', async () => {
  const screen = await node('const sum = (n) => n && n + sum(n - 1);\nconsole.log(sum(5000));');
  expect(screen.replaceAll('\n', '')).toMatch(
    /RangeError.*swarmscope: the simulator has room for about 650 nested calls/,
  );
});

it('prints the file and line of an uncaught error', async () => {
  expect(await node('const user = {};\nfunction greet() {\n  user.name.length;\n}\ngreet();')).toMatch(
    /^\/app\/app.js:3\n {2}user.name.length;\n +\^\n\nTypeError: .*\n {4}at greet \(\/app\/app.js:3:\d+\)\n {4}at \/app\/app.js:5:1/,
  );
});

it("fails with Node's errors for an unknown name and for localhost", async () => {
  const source = `for (const host of ['nobody', 'localhost'])
    await fetch('http://' + host + ':3000').catch(({ cause }) => console.log(cause.code, (cause.errors?.[1] ?? cause).message))`;
  expect(await node(source)).toBe(
    'ENOTFOUND getaddrinfo ENOTFOUND nobody\nECONNREFUSED connect ECONNREFUSED 127.0.0.1:3000',
  );
});

it('stays with one task of a service until its connection has been idle', async () => {
  await shell('docker network create -d overlay --attachable back');
  await shell('docker service create --name api --replicas 2 --network back traefik/whoami');
  const source = `const ask = async () => (await (await fetch('http://api')).text()).split('\\n')[0];
    const [first, second] = [await ask(), await ask()];
    await new Promise((resolve) => setTimeout(resolve, 5000));
    const tasks = await (await import('dns/promises')).resolve4('tasks.api');
    console.log(first === second, first === (await ask()), tasks.length)`;
  expect(await node(source, '--network back')).toBe('true false 2');
});

it('reads its input and the file of --env-file', async () => {
  await writeFile(swarm, 'node1', '/tmp/app/.env', 'WORD=read\n');
  await shell('docker pull -q node:26-alpine');
  const source = "process.stdin.on('data', (data) => console.log(process.env.WORD, String(data).trim()))";
  const command = `echo text | docker run --rm -i -v /tmp/app:/app node:26-alpine node --env-file=/app/.env -e "${source}"`;
  expect(await shell(command)).toBe('read text');
});

it('provides the packages for which the host lets code run', () => {
  expect(Object.keys(FROM_NPM).filter((name) => !/[@/]/.test(name))).toEqual(PACKAGES);
});
