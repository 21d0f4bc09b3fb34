// @module-tag slow
/** The words of commands, tables and stack files have meanings, which come from the help and the glossary. */
import { Terminal } from '@xterm/headless';
import { beforeAll, describe, expect, test } from 'vitest';
import { explainKey } from '../../../cli/editor/explain-key.ts';
import { readCatalog } from '../../../content/locales/catalog.ts';
import { meaningsInRow } from '../../../course/glossary/table-meanings.ts';
import { meaningOfKey } from '../../../course/glossary/word-meanings.ts';
import { completers } from '../../../sandbox/commands/command-runner.ts';
import { completeLine, describeLine } from '../../../shell/line-editor/completion.ts';
import { describedPages } from '../../../shell/line-editor/described-list.ts';
import { meaningsInRows } from '../../../ui/features/terminal/explain/meanings-on-screen.ts';
import { ShellWorld } from '../../fixtures/shell-world.ts';

let world: ShellWorld;
beforeAll(async () => {
  world = new ShellWorld({ machines: 2, managers: 1 });
  world.file('s.yml', 'services: { web: { image: nginx, ports: ["80:80"], deploy: { replicas: 2 } } }');
  await world.all('node1', 'docker stack deploy -d -c s.yml s');
  await world.pass(20);
});

const shell = () => world.runner.createShell('node1');
const helpFor = (line) => describeLine(line, shell().host, completers);

describe('a table', () => {
  const german = new Map(
    Object.values(readCatalog('src/content/locales/de.po')).map(({ message, translation }) => [message, translation]),
  );

  test.each(['node ls', 'service ls', 'service ps s_web', 'stack ps s', 'ps', 'network ls'])(
    'of docker %s has a meaning for every heading, in German too',
    async (command) => {
      const [header] = (await world.runner.run('node1', `docker ${command}`, 300, 10)).screen;
      const meanings = meaningsInRow(header, header);
      expect(meanings.map(({ from, to }) => header.slice(from, to))).toEqual(header.trim().split(/ {2,}/));
      for (const { text } of meanings) expect(german.get(text), text).toBeTruthy();
    },
  );

  test('gives one word different meanings in different columns', () => {
    const meanings = meaningsInRow('DESIRED STATE   CURRENT STATE', 'Shutdown        Shutdown 2 minutes ago');
    expect(meanings.map(({ text }) => text)).toEqual([
      expect.stringContaining('no longer want this task'),
      expect.stringContaining('was stopped'),
    ]);
  });

  test('explains more replicas than are desired', () => {
    const [{ text }] = meaningsInRow('NAME   REPLICAS', 'web    8/6');
    expect(text).toMatch(/Running: 8\. Desired: 6\. The extra ones .* Down/);
  });
});

test.each([
  ['docker service ls | grep ls', 'service ls'],
  ['sudo docker -H node2 node ls -q', '-H node ls -q'],
  ['docker service create --name ls --nonsense --replicas=2 nginx -p 80', 'service create --name --replicas=2'],
  ['docker run -it -e "A= --rm" alpine; docker ps', 'run -it -e ps'],
  ['docker-compose -f a.yml up -d', '-f up -d'],
  ['echo docker service', ''],
])('in %s, these words have help: %s', async (line, words) => {
  expect((await helpFor(line)).map(({ from, to }) => line.slice(from, to)).join(' ')).toBe(words);
});

test('meanings are found in wrapped rows, continued commands and after wide characters', async () => {
  const terminal = new Terminal({ cols: 30, rows: 12, allowProposedApi: true });
  const text =
    'docker@node1:~$ A=日本 docker node ls \\\r\n> -q\r\nHOSTNAME   STATUS    AVAILABILITY\r\nnode1      Down      Drain';
  await new Promise((resolve) => terminal.write(text, resolve));
  const buffer = terminal.buffer.active;
  const shown = (await meaningsInRows(buffer, 0, 11, helpFor)).map(({ row, column, width }) =>
    buffer.getLine(row).translateToString(false, column, column + width),
  );
  expect(shown).toEqual(['node', 'ls', '-q', 'HOSTNAME', 'STATUS', 'AVAILABIL', 'ITY', 'Down', 'Drain']);
});

describe("Tab's list", () => {
  test.each([45, 120, 170])('begins with the everyday flags, loses none and fits %i columns', async (columns) => {
    const { candidates, help } = await completeLine('docker service update --', shell(), completers);
    const [everyday, others] = describedPages(help, columns);
    expect(everyday.text).toMatch(/^--image +Image of the service/);
    expect(everyday.count + others.count).toBe(candidates.length);
    for (const line of (everyday.text + others.text).split('\n')) expect(line.length).toBeLessThan(columns);
  });

  test('has no descriptions for values', async () => {
    expect((await completeLine('docker service create --mode ', shell(), completers)).help).toBeNull();
  });
});

test.each([
  ['services:\n  web:\n    deploy:\n      repl|icas: 3', /^--replicas: Number of tasks\.\nReplica: One of/],
  ['services:\r\n  web:\r\n    deploy:\r\n      update_config:\r\n        |delay: 3s\r\n', /^--update-delay: /],
  ['services:\n  web:\n    ports:\n      - tar|get: 80', /listens inside its container/],
  ['services:\n  web:\n    rest|art: always', /A stack ignores this key/],
  ['services:\n  web:\n    depends|_on:\n      - db', /in no order/],
  ['services:\n  web:\n    deploy:\n      rollback_config:\n        or|der: start-first', /^--rollback-order: /],
  ['version: "3.8"\nservices:\n  web:\n    deploy:\n      rollback_config:\n        or|der: x', /^--rollback-order: /],
  ['networks:\n  back:\n    atta|chable: true', /^--attachable: /],
  ['|services:\n  web:\n', /^Service: /],
  ['services:\n  web:\n    repl|icas: 3', null],
  ['services:\n  web:\n    image: ngi|nx', null],
])('the key in %j means %s', (marked, meaning) => {
  const key = explainKey(marked.replace('|', ''), marked.indexOf('|'));
  expect(key && meaningOfKey(key)).toEqual(meaning && expect.stringMatching(meaning));
});
