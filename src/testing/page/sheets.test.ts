// @module-tag slow
/** The buttons of a lab sheet destroy nothing that the student has made, and tick only what has worked. */
import { expect, test } from 'vitest';
import { BareBrowser, block, TEACHER } from './bare-browser.mjs';

const lab = (...blocks) => `# Lab\n${blocks.map((text) => block('bash', text)).join('')}`;
const open = (text, others = {}) => new BareBrowser({ 'lab.md': text, ...others }).open(`?sheet=${TEACHER}lab.md`);
const screenOf = (tab) => new Map(tab.page.terminalHistories()).get('node1') ?? '';

/** Starts a block that does not end by itself. */
async function start(tab, index) {
  const part = tab.page.useSheet.getState().open.sheet.parts[index];
  void tab.page.runPart(part);
  await tab.until(() => screenOf(tab).includes(part.text.trim()));
}

test("Save replaces an earlier listing, but asks before it replaces the student's text", async () => {
  const listing = (text) => block('text save-as=a.txt', text);
  const tab = await open(`# Lab\n${listing('one')}${listing('two')}${block('bash', 'docker node ls')}`);
  for (const index of [0, 1]) await tab.runBlock(index);
  expect(await tab.run('cat a.txt; echo mine > a.txt')).toBe('two');
  expect(await tab.runBlock(1)).toMatchObject({ is: 'overwriting' });
  expect(await tab.run('cat a.txt')).toBe('mine');
  await tab.runBlock(1, 'replace');
  expect(await tab.run('cat a.txt')).toBe('two');
});

test('a name is no longer replaced once the swarm has it', async () => {
  const tab = await open(
    lab(
      'docker service create -d --name web nginx\ndocker service scale -d api=2',
      'docker service create -d --name api httpd',
      'docker service rm api',
    ),
  );
  const { lack } = await tab.runBlock(0);
  tab.page.setPlaceholderValue(tab.page.choiceKey(lack), 'web');
  for (const index of [0, 1, 2]) await tab.runBlock(index);
  expect(tab.snapshot.services).toMatchObject([{ name: 'web', desired: 2 }]);
});

test('a busy terminal is interrupted only on request, and a block that is typed into a program has only run', async () => {
  const tab = await open(lab('sleep 9999', 'docker ps', 'docker node ls'));
  await start(tab, 0);
  expect(await tab.runBlock(1)).toMatchObject({ is: 'blocked', command: 'sleep 9999' });
  await tab.runBlock(1, 'type');
  await tab.runBlock(2, 'interrupt');
  expect(tab.page.blockStates()).toEqual(['open', 'ran', 'done']);
});

test("a reload keeps the terminal's directory and variables", async () => {
  const tab = await open(lab('mkdir lab && cd lab && A=1 && export B=2', 'echo $PWD $A $(printenv B)'));
  await tab.runBlock(0);
  await tab.reload();
  await tab.runBlock(1);
  expect(screenOf(tab)).toContain('/home/docker/lab 1 2');
});

test('a link adds its page, which continues on the same cluster and outlasts a reload', async () => {
  const tab = await open(`${lab('boss$ docker swarm init')}[Next](more/two.html) [Gone](gone.md)`, {
    'more/two.md': lab('left$ docker swarm join --token <token> <ip>:2377'),
  });
  const follow = (path) => tab.press(({ followLink }) => followLink(new URL(path, TEACHER), 0));
  await tab.runBlock(0);
  await expect(follow('gone.md')).rejects.toThrow('gone.md was not found');
  await follow('more/two.html');
  await tab.runBlock(1);
  await tab.advanceUntil(() => tab.snapshot.nodes.length === 2);
  await tab.reload();
  expect(tab.page.blockStates()).toEqual(['done', 'done']);
});

test('a failed update leaves the earlier tick, and a block for a host that is off says so', async () => {
  const tab = await open(
    lab(
      'docker service create --name web nginx',
      'docker service update --image nginx:nope web',
      'docker-machine stop node2',
      'node2$ hostname',
    ),
  );
  for (const index of [0, 1, 2]) await tab.runBlock(index);
  expect(await tab.runBlock(3)).toMatchObject({
    failure: 'node2 is powered off.',
    lack: { kind: 'power', name: 'node2' },
  });
  expect(tab.page.blockStates()).toEqual(['done', 'open', 'done', 'open']);
});
