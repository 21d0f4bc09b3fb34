/** Tests which rows a running `docker stats` shows while containers come and go. */
import { expect, test } from 'vitest';
import { swarmOf } from '../../fixtures/cli-user.ts';

const FORMAT = "--format 'table {{.Name}} {{.PIDs}}'";

/** Returns the rows of the last table, after `old` and `kept` ran from the start and `change` was typed meanwhile. */
async function rowsAfter(words: string, change: string): Promise<string[]> {
  const user = swarmOf(1, 0);
  await user.ok('node1', 'docker run -d --name kept nginx && docker run -d --name old nginx');
  const stats = user.start('node1', `docker stats ${FORMAT} ${words} > stats.txt`);
  await user.wait(2);
  await user.ok('node1', change);
  await user.wait(3);
  expect(await stats.stop()).toMatchObject({ exit: 130 });
  const tables = (await user.ok('node1', 'cat stats.txt')).split('NAME PIDS\n');
  return tables.at(-1)!.split('\n').sort();
}

test.each([
  ['', 'docker run -d --name new nginx', ['kept 1', 'new 1', 'old 1']],
  ['', 'docker stop old', ['kept 1']],
  ['', 'docker rm -f old', ['kept 1']],
  ['', 'docker restart old', ['kept 1', 'old 1']],
  ['', 'docker create --name new nginx', ['kept 1', 'old 1']],
  ['--all', 'docker create --name new nginx && docker stop old', ['kept 1', 'new 0', 'old 0']],
  ['--all', 'docker rm -f old', ['kept 1']],
  ['old', 'docker run -d --name new nginx && docker stop old', ['old 0']],
  ['old kept', 'docker rm -f old', ['kept 1', 'old --']],
])('docker stats %s, after %s', async (words, change, rows) => {
  expect(await rowsAfter(words, change)).toEqual(rows);
});
