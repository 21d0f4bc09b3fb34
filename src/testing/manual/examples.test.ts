// @module-tag slow
/** Runs the manual's examples. Those of lessons, talks, images and the package are run beside their own tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { Lexer, walkTokens } from 'marked';
import { expect, test } from 'vitest';
import { createSwarm } from '../../node/library/index.ts';

const read = (file) => readFileSync(file, 'utf8');

function blocks(page: string, language: string): string[] {
  const found: string[] = [];
  walkTokens(Lexer.lex(read(`docs/${page}.md`)), (token) => {
    if (token.type === 'code' && token.lang === language) found.push(`${token.text}\n`);
  });
  return found;
}

/** Runs each line of a block, and returns what they print. Each must succeed. */
async function run(swarm, host, block) {
  let printed = '';
  for (const line of block.trim().split(/(?<!\\)\n/)) {
    const { exit, screen } = await swarm.run(host, line);
    expect(exit, `${line}\n${screen}`).toBe(0);
    printed += `${screen}\n`;
  }
  return printed;
}

test('a student sees the lost tasks and their replacements', async () => {
  const swarm = await createSwarm();
  await swarm.fault('power-off', 'node1');
  await swarm.time.advance(90);
  expect(await run(swarm, 'node2', blocks('students', 'sh')[0])).toMatch(/\\_ web\.\d.*node1 +Shutdown/);
});

test('the shop rolls from v1 to v2', async () => {
  const swarm = await createSwarm({ start: 'microservices' });
  await run(swarm, 'node1', blocks('scenarios', 'sh')[0]);
  expect(await run(swarm, 'node1', 'docker service ls')).toMatch(/demo_customers .* 10\/10 .*customers-v2/);
});

test('the tasks on all nodes share an exported folder', async () => {
  const [server, manager] = blocks('storage', 'sh');
  const swarm = await createSwarm();
  await run(swarm, 'node3', server);
  await run(swarm, 'node1', manager);
  await run(swarm, 'node3', 'echo shared > /srv/share/note');
  const readNote = 'docker exec $(docker ps -qf name=site) cat /usr/share/nginx/html/note';
  const hosts = (await run(swarm, 'node1', 'docker service ps --format {{.Node}} site')).trim().split('\n');
  expect(new Set(hosts).size).toBe(3);
  for (const host of hosts) expect(await run(swarm, host, readNote)).toBe('shared\n');
});

test("the firewall keeps the node in the swarm and closes its published port, and the namespaces show a task's port", async () => {
  const [firewall, namespaces] = blocks('terminal', 'sh');
  const swarm = await createSwarm({ start: '1+1' });
  await run(swarm, 'node1', 'docker service create -q --name web --mode global -p 8080:80 nginx');
  expect(await run(swarm, 'node2', namespaces)).toMatch(/LISTEN .*:80 .*ingress_sbox.*FWM/s);
  await run(swarm, 'node2', firewall);
  await swarm.time.advance(60);
  expect(await run(swarm, 'node1', 'docker node ls')).toMatch(/node2 +Ready/);
  expect((await swarm.run('node1', 'curl -sm 2 node2:8080')).exit).toBe(28);
});

test('the script for the console elects another leader', async () => {
  const printed = [];
  const script = new Function('swarmscope', 'console', `return (async () => { ${blocks('scripting', 'js')[0]} })();`);
  await script(await createSwarm(), { log: (text) => printed.push(text) });
  expect(printed.join()).toMatch(/node1 .*Unreachable.*Leader/s);
});

test('every command line names a script of package.json, or a command with flags that its help lists', () => {
  const { scripts } = JSON.parse(read('package.json'));
  const text = ['README.md', ...readdirSync('docs').map((name) => `docs/${name}`)]
    .filter((file) => file.endsWith('.md'))
    .map(read)
    .join('\n');
  const named = [...text.matchAll(/npm run (?:-s )?([\w:-]+)/g)].map(([, name]) => name);
  expect(named.filter((name) => !(name in scripts))).toEqual([]);

  const usageOf = (command) =>
    /USAGE = `.*?`;/s.exec(read(`src/node/${command}/${command === 'grade' ? 'main' : 'arguments'}.ts`))[0];
  const lines = [...text.matchAll(/npx --no-install swarmscope ([a-z]+)([^`#\n]*)/g)];
  expect(lines.length).toBeGreaterThan(10);
  for (const [line, command, rest] of lines)
    for (const flag of rest.match(/(?<= )--?[\w-]+/g) ?? [])
      expect(usageOf(command).split(/[^\w-]+/), line).toContain(flag);
});
