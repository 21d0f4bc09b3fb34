/** The ways in which a sheet's text names the host or the role for a command. */
import { expect, test } from 'vitest';
import { filledText, fillIn } from './fill-in.ts';
import { readSheet } from './read-sheet.ts';
import type { FillContext } from './swarm-values.ts';

const read = (source: string) => readSheet({ source, corrections: {}, values: {} });
const block = (lead: string, text: string): string => `${lead}\n\n~~~\n${text}\n~~~\n\n`;

const JOIN = 'docker swarm join --token SWMTKN-1-xxxx 10.1.1.1:2377';
const INIT = block('We use node1, node2, node3 and node4. On node1:', 'docker swarm init');

/** Returns each join in order, as its host and the first letter of its token's role. */
function joins(source: string): string {
  const sheet = read(source);
  const machines = [{ name: 'node1', address: 'A', power: true, role: 'manager', containers: [] }];
  const snapshot = {
    machines,
    cluster: { joinTokens: { worker: 'W', manager: 'M' } },
  } as unknown as FillContext['snapshot'];
  return sheet.parts
    .flatMap(({ kind, host, text }) => {
      const filled = kind === 'command' ? filledText(fillIn(text, { sheet, host, snapshot, values: {} })) : '';
      return [...filled!.matchAll(/--token (\w)/g)].map(([, token]) => `${host.at(-1)}${token}`);
    })
    .join(' ');
}

test.each([
  ['Run it on node2 and node3, so that they become managers:', '2M 3M 4W'],
  ['Join node2, node3 and node4 as managers:', '2M 3M 4M'],
  ['On **node2** and `node4`, to make them managers:', '2M 3W 4M'],
  ['Add the managers node2 and node3:', '2M 3M 4W'],
  ['Join node2 through node4 as additional managers.', '2M 3M 4M'],
  ['Run this on the other nodes, which then become managers:', '2M 3M 4M'],
  ['On node3, run the command from node1 to join as a manager:', '3M 2W 4W'],
  ['node2 and node3 will be managers, and node4 is a worker.\n\nOn node2:', '2M 3M 4W'],
  ['Managers: node1, node3\n\nOn node2:', '2W 3M 4W'],
  ['Führe das auf node2 und node3 aus, damit sie als Manager beitreten:', '2M 3M 4W'],
  ['Run it on node2 to reach node1, which is the manager:', '2W 3W 4W'],
  ['On node2 and node3. We promote them later, so that they become managers:', '2W 3W 4W'],
  ['This machine now acts as a manager. Run this on node2:', '2W 3W 4W'],
  ['On node2, run what the host that serves as the manager has printed:', '2W 3W 4W'],
  ['node1 has become a manager, so join node2:', '2W 3W 4W'],
  ['Join node2 as a worker, and node3 as a manager:', '2W 3M 4W'],
  ['A node joins as a worker or as a manager. On node2:', '2W 3W 4W'],
])('%j', (lead, expected) => {
  expect(
    joins(INIT + block(lead, JOIN))
      .split(' ')
      .sort(),
  ).toEqual(expected.split(' ').sort());
});

test('a join that is shown once has the same role on each of its hosts, and stays in its block', () => {
  const asked = block('On node1:', 'docker swarm join-token manager');
  expect(joins(INIT + block('On node4:', JOIN) + asked + block('On node2 and node3:', JOIN))).toBe('4W 2M 3M');
  expect(joins(INIT + asked + block('On node2:', JOIN) + block('Repeat this on node3.', 'ls'))).toContain('3M');
});

test('a join that is written out for each host is not added again', () => {
  expect(joins(INIT + block('On node2, node3 and node4, as managers:', `${JOIN}\n${JOIN}\n${JOIN}`))).toBe('2M 3M 4M');
});

test('the text wins over an abbreviated token, and a host can rejoin in another role', () => {
  const printed = block('It prints:', `To add a worker to this swarm, run the following command:\n\n    ${JOIN}`);
  expect(joins(INIT + printed + block('Join node2 as a manager:', JOIN))).toContain('2M');
  const rejoin =
    block('On node2:', 'docker swarm leave') + block('Join node2 as a manager:', JOIN.replace('xxxx', 'yyyy'));
  expect(joins(INIT + block('On node2, node3 and node4:', JOIN) + rejoin)).toBe('2W 3W 4W 2M');
});

test("a placeholder's own role wins over the text", () => {
  const both = ['manager', 'worker'].map((role) => `docker swarm join --token <${role}-token> 10.1.1.1:2377`);
  expect(joins(INIT + block('Add a manager, and then the rest:', both.join('\n')))).toBe('2M 4W 3W');
});

const FORMED = INIT + block('Join node2 and node3 as managers:', JOIN) + block('Join node4 as a worker:', JOIN);
const LS = 'docker service ls';
const STOP = 'systemctl stop docker';
const hostsAfterForming = (source: string): string =>
  read(FORMED + source)
    .parts.filter(({ id }) => Number.parseInt(id, 10) > 3)
    .map(({ host }) => host.at(-1))
    .join(' ');

test.each([
  ...[
    'On node3, see who leads now:',
    'Now, from node3:',
    'Create a service on node3:',
    'Run this on the manager node3:',
    'Log in to node3 and look:',
    'Since Docker on node1 is busy, run it on node3:',
    '### On node3\n\nLook at the services. They have not changed:',
    '**node3:**',
    'In the terminal of node3:',
    'Auf node3:',
  ].map((lead) => [block(lead, LS), '3']),
  [block('Look:', `# on node3\n${LS}\n# on node2\n${LS}`), '3 2'],
  [block('On node2, wait and look:', `sleep 5\n${LS}\ncurl localhost`), '2'],
  [block('On node4, make a folder:', 'mkdir /data') + block('Then:', 'ls'), '4 1'],
  [block('On node2, write it:', 'echo a > f') + block('Store it:', 'docker secret create a f'), '2 2'],
  [block('On node2:', LS) + block('Back on the leader:', LS), '2 1'],
  [block('On another manager:', LS), '2'],
  [block('Stop Docker on node1:', STOP) + block('Who leads?', `sleep 40\n${LS}`), '1 2'],
  [block('On node1:', STOP) + block('On node1:', 'systemctl start docker') + block('Look:', LS), '1 1 1'],
  [block('Stop Docker on node2 and node3:', STOP), '2 3'],
  [block('Restart node3:', 'reboot'), '3'],
  [block('On node2 and node3:', LS), '2'],
  [block('On node4, this fails:', LS), '4'],
  [block('Drain node2:', 'docker node update --availability drain node2'), '1'],
  [block('List the tasks on node4:', 'docker node ps node4'), '1'],
  [block('On node4, a task runs:', LS), '1'],
  [block('Request the port on node4:', 'curl node4'), '1'],
])('%j runs on %s', (source, expected) => expect(hostsAfterForming(source!)).toBe(expected));

test("in a swarm that the sheet does not build, a host that gets a manager's command is a manager", () => {
  expect(read(block('On node2:', 'docker node ls')).author.managers).toContain('node2');
});
