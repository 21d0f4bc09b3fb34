/** Tests `psql` in a container when it reads statements from an open standard input. */
import { beforeEach, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

let world: ShellWorld;

beforeEach(async () => {
  world = new ShellWorld({ machines: 1 });
  await world.run('node1', 'docker run -d --name db -e POSTGRES_USER=ann -e POSTGRES_PASSWORD=x postgres');
  await world.pass(10);
});

async function screenAfter(...inputs: string[]): Promise<string> {
  const terminal = world.terminal('node1');
  for (const keys of inputs) await terminal.type(keys);
  return terminal.lines().join('\n').trimEnd();
}

test('the prompt joins lines, survives an error and ends with \\q', async () => {
  const screen = await screenAfter(
    'docker exec -it db psql -U ann\r',
    'create table pets\r',
    '(name text);\r',
    'select * from cars;\r',
    '\\dt\r',
    '\\q\r',
  );
  expect(screen).toContain('ann=# create table pets\nann-# (name text);\nCREATE TABLE\n');
  expect(screen).toMatch(/ERROR: {2}relation "cars" does not exist.*public \| pets.*\\q\ndocker@node1:~\$$/s);
});

test.each(['\x04', '\x03', 'exit\r'])('%j returns to the shell of the container', async (keys) => {
  const screen = await screenAfter('docker exec -it db bash\r', 'psql -U ann\r', keys, 'echo $POSTGRES_USER\r');
  expect(screen).toMatch(/ann=# .*\nann\nroot@\w+:\/#$/s);
});

test('an unknown user gets no prompt', async () => {
  expect(await screenAfter('docker exec -it db psql -U bob\r')).toMatch(/role "bob" does not exist\ndocker@node1:~\$$/);
});

test('piped statements run without a prompt, also the last one without a semicolon', async () => {
  const statements = "create table t (a text);\\ninsert into t values ('x;\\ny')";
  expect(await world.run('node1', `printf "${statements}" | docker exec -i db psql -U ann`)).toBe(
    'CREATE TABLE\nINSERT 0 1',
  );
});

test('\\dt says so if the database has no tables', async () => {
  expect(await screenAfter("docker exec db psql -U ann -c '\\dt'\r")).toContain('\nDid not find any relations.\n');
});
