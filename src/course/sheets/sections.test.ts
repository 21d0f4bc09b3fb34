/** Headings that name a host, hosts that only the text names, and blocks whose host is unclear. */
import { expect, test } from 'vitest';
import { readSheet } from './read-sheet.ts';

const read = (source, corrections = {}) => readSheet({ source, corrections, values: {} });
const block = (lead, text) => `${lead}\n\n~~~\n${text}\n~~~\n\n`;
const hostsOf = (source, from) =>
  read(source)
    .parts.filter(({ id }) => Number.parseInt(id, 10) >= from)
    .map(({ host, isHostUnclear }) => (isHostUnclear ? '?' : host))
    .join(' ');

const INIT = 'docker swarm init';
const JOIN = 'docker swarm join --token SWMTKN-1-xxxx 10.1.1.1:2377';
const FORMED = `# Lab\n\n${block('On node1:', INIT)}${block('On node2 and node3:', JOIN)}`;
const PS = block('Then look:', 'docker ps');
const MKDIR = block('Make a folder:', 'mkdir /data');

test.each([
  [`## On node2\n\n${MKDIR}${PS}${PS}`, 'node2 node2 node2'],
  [`## Step 3: On node2\n\n${MKDIR}### Check\n\n${PS}## Clean up\n\n${PS}`, 'node2 node2 node1'],
  [`## node3 (worker)\n\n${PS}${MKDIR}## node2\n\n${PS}${MKDIR}`, 'node3 node3 node2 node2'],
  [`<h2>Auf node2</h2>\n\n${PS}${MKDIR}`, 'node2 node2'],
  [`**On node2:**\n\n${PS}**Note**\n\n${MKDIR}**On the manager:**\n\n${PS}${PS}`, 'node2 node2 node1 node1'],
  [`## On node2 and node3\n\n${MKDIR}${PS}`, 'node2 node3 node2 node3'],
  [`## On node2\n\n${'A long story. '.repeat(40)}\n\n${MKDIR}`, 'node2'],
  [`## Start a container on node3\n\n${PS}${PS}`, 'node3 node3'],
  [`## On the worker\n\n${PS}${MKDIR}`, 'node2 node2'],
  [`## On each worker\n\n${PS}${MKDIR}`, 'node2 node3 node2 node3'],
  [`## On node2\n\n${PS}${block('Request the port on node3:', 'curl node3')}`, 'node2 node2'],
  [`## On node2\n\n${PS}${block('Fetch it from the manager:', 'scp node1:a .')}`, 'node2 node2'],
  [`## On node2\n\n${PS}Save this as \`a.yml\`:\n\n~~~yaml\na: 1\n~~~\n\n## End\n\n${PS}`, 'node2 node2 node1'],
  // The block's own text, its prompt and its need of a manager come first.
  [`## On node2\n\n${PS}${block('On node3, compare:', 'docker ps')}${PS}`, 'node2 node3 node2'],
  [`## On node2\n\n${PS}${block('List the containers on node3:', 'docker ps')}`, 'node2 node3'],
  [`## On node2\n\n${PS}${block('On the manager:', 'docker ps')}`, 'node2 node1'],
  [`## On node2\n\n${PS}${block('Back on node1:', 'docker ps')}${PS}`, 'node2 node1 node1'],
  [`## On node2\n\n${PS}${block('Look:', 'node3$ docker ps')}`, 'node2 node3'],
  [`## On node2\n\n${PS}${block('Look:', 'docker node ls')}${PS}`, 'node2 node1 node2'],
  [`## On node2\n\n${PS}${block('This fails:', 'docker node ls')}`, 'node2 node2'],
  [`## Drain node2\n\n${PS}${PS}`, 'node1 node1'],
])('%j runs on %s', (source, expected) => expect(hostsOf(FORMED + source, 3)).toBe(expected));

test("the sheet's title names no place", () => {
  expect(hostsOf(`# A swarm on node2\n\n${MKDIR}${PS}`, 1)).toBe('node1 node1');
});

const LATER = block('On gamma, leave:', 'docker swarm leave') + block('Now on beta:', 'docker ps');

test.each([
  block('On alpha:', INIT) + block('Paste it on both beta and gamma:', JOIN),
  block('Start:', `me@alpha:~$ ${INIT}`) + block('Paste it on both `beta` and `gamma`:', JOIN),
  block('You have three machines, called alpha, beta and gamma.', INIT) + block('Join the others:', JOIN),
  block('Our hosts are **alpha**, **beta**, and **gamma**. On alpha:', INIT) + block('Join them:', JOIN),
  block('## On alpha', INIT) + block('Run this on beta, and then on gamma, so that they join:', JOIN),
  block('Auf alpha:', INIT) + block('Auf beta und gamma:', JOIN),
])('the hosts have the names that the text gives them: %j', (start) => {
  expect(read(start + LATER).setup.hosts).toEqual(['alpha', 'beta', 'gamma']);
  expect(hostsOf(start + LATER, 1)).toBe('alpha beta gamma gamma beta');
});

test('the host that creates the swarm is the first, whatever its name', () => {
  const source = block('On zeus:', INIT) + block('On hera:', JOIN) + block('On ares:', JOIN);
  expect(read(source).setup.hosts).toEqual(['zeus', 'ares', 'hera']);
  expect(hostsOf(source, 1)).toBe('zeus hera ares');
});

test.each([
  ['On Linux:', 'On both machines:'],
  ['On macOS and Windows, run:', 'Run it on them, too:'],
  ['On success, a token is printed:', 'On each worker:'],
  ['On master:', 'Paste it on workers:'],
  ['The nodes are ready, active and reachable.', 'On others:'],
])('%j and %j name no hosts', (first, second) => {
  expect(read(block(first, INIT) + block(second, JOIN)).setup.hosts).toEqual(['node1', 'node2', 'node3']);
});

const NAMED = block('On alpha:', INIT) + block('Paste it on both beta and gamma:', JOIN);

test.each([
  [NAMED + block('On delta, look:', 'docker ps') + PS, '? alpha'],
  [`${NAMED}## On delta\n\n${PS}${MKDIR}`, '? ?'],
  [NAMED + block('On delta:', 'docker node ls'), 'alpha'],
  [NAMED + block('On Ubuntu:', 'apt-get update'), 'alpha'],
  [FORMED + block('On vm2, look:', 'docker ps'), '?'],
  [FORMED + block('On the third machine:', 'docker swarm leave'), '?'],
  [FORMED + block('Run this on the other host:', 'mkdir /data'), '?'],
  [FORMED + block('On the other host:', 'node3$ docker ps'), 'node3'],
  [FORMED + block('On reflection, look again:', 'docker ps'), 'node1'],
])('an unclear host is asked for: %j', (source, expected) => expect(hostsOf(source, 3)).toBe(expected));

test("the user's choice of a host answers the question", () => {
  const { parts } = read(NAMED + block('On delta:', 'docker ps'), { 3.1: { host: 'alpha' } });
  expect(parts.at(-1)).toEqual({ id: '3.1', kind: 'command', text: 'docker ps', host: 'alpha', path: '', page: 0 });
});

test.each([
  block('We use three machines: alpha (the manager), beta and gamma (the workers). On alpha:', INIT) +
    block('On both workers:', JOIN),
  block('You have three VMs, alpha, beta and gamma.', INIT) + block('Run the printed command on both of them:', JOIN),
  block('Log in to alpha and run:', INIT) + block('Run the printed command on both beta and gamma:', JOIN),
  block('On alpha:', INIT) + block('Now join both `beta` and `gamma`:', JOIN),
])('the names may stand anywhere in their sentence: %j', (start) => {
  expect(hostsOf(start + LATER, 1)).toBe('alpha beta gamma gamma beta');
});

const PAIR = block('Our machines are called alpha and beta. On alpha:', INIT) + block('On beta:', JOIN);

test.each([
  [NAMED, 'On both workers:', 'beta gamma'],
  [NAMED, 'Run this on both of them:', 'beta gamma'],
  [NAMED, 'On both machines, make a folder:', 'beta gamma'],
  [NAMED, 'On each worker:', 'beta gamma'],
  [FORMED, 'On all three nodes:', 'node1 node2 node3'],
  [PAIR, 'On both:', 'alpha beta'],
  [PAIR, 'Make a folder on both machines:', 'alpha beta'],
  [PAIR, 'Auf beiden Rechnern:', 'alpha beta'],
  [FORMED, 'The service runs on all nodes. Make a folder:', 'node1'],
  [FORMED, 'On both Linux and macOS:', 'node1'],
])('a block for a group runs on each of its hosts: %#', (start, lead, expected) => {
  const home = read(start).setup.hosts[0];
  expect(hostsOf(start + block(lead, 'mkdir /data') + PS, 3)).toBe(`${expected} ${home}`);
});
