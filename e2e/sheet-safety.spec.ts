/** The buttons and remedies of a lab sheet destroy nothing that the student has made. */
import { expect } from '@playwright/test';
import { button, cards, fenced, lab, openLinked, press, ticks } from './support/sheet-page.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const contents = async (swarm, file) => (await swarm.run('node1', `cat ${file}`)).screen.trim();

test('an editor that Run opens has the focus @long', async ({ swarm, page }) => {
  await openLinked(swarm, lab('vi notes.txt'));
  await button(cards(page), 'Run').click();
  await expect(page.locator('.cm-content')).toBeFocused();
});

test('vi takes the first key as a command, wherever the focus was @long', async ({ swarm, page }) => {
  await openLinked(swarm, lab('vi notes.txt'));
  await button(cards(page), 'Run').click();
  await expect(page.getByText('--NORMAL--')).toBeVisible();
  await swarm.view('Overview').click();
  await page.keyboard.type('ihel');
  await swarm.view('Overview').click();
  await page.keyboard.type('lo');
  await expect(page.locator('.cm-content')).toHaveText('hello');
});

test("Save replaces an earlier listing, but asks before it replaces the student's text @long", async ({
  swarm,
  page,
}) => {
  const listing = (text) => `\n~~~text save-as=a.txt\n${text}\n~~~\n`;
  await openLinked(swarm, `# Lab\n${listing('one')}${listing('two')}${fenced('docker node ls')}`);
  const [first, second] = await cards(page).all();
  for (const card of [first, second]) {
    await press(swarm, card);
    await expect(ticks(card)).toBeVisible();
  }
  await swarm.run('node1', 'echo mine > a.txt');
  await press(swarm, second);
  await expect(second).toContainText('has other contents');
  await button(second, 'Keep my file').click();
  await expect(second).toContainText('Skipped');
  expect(await contents(swarm, 'a.txt')).toBe('mine');
  await press(swarm, second);
  await press(swarm, second, 'Replace the file');
  await expect(ticks(second)).toBeVisible();
  expect(await contents(swarm, 'a.txt')).toBe('two');
});

test('a repeated init offers neither to destroy the swarm nor to create a second one @long', async ({
  swarm,
  page,
}) => {
  await openLinked(
    swarm,
    lab(
      'node1$ docker swarm init',
      'node1$ docker service create --name web nginx',
      'node2$ docker swarm join --token <token> <ip>:2377',
    ),
  );
  const [init, create] = await cards(page).all();
  for (const card of [init, create, init]) await press(swarm, card);
  await expect(init).toContainText('already part of a swarm');
  await expect(button(init, /^(Run on|Let) /)).toHaveCount(0);
  await expect(init).toContainText('The swarm exists already');
});

test('a worker that misses a network is offered a manager first @long', async ({ swarm, page }) => {
  await openLinked(
    swarm,
    lab('manager1$ docker node demote worker1; sleep 15', 'worker1$ docker service create --network back nginx'),
  );
  const [demote, create] = await cards(page).all();
  for (const card of [demote, create]) await press(swarm, card);
  await expect(button(create, 'Run on manager1')).toBeVisible();
  await expect(button(create, 'Create the network back first')).toBeHidden();
  await press(swarm, create, 'Run on manager1');
  await expect(button(create, 'Create the network back first')).toBeVisible();
});

test('a name is no longer replaced once the swarm has it @long', async ({ swarm, page }) => {
  await openLinked(
    swarm,
    lab(
      'docker service create --name web nginx\ndocker service scale api=2',
      'docker service create --name api httpd',
      'docker service rm api',
    ),
  );
  const [scale, create, remove] = await cards(page).all();
  await press(swarm, scale);
  await press(swarm, scale, 'web');
  await press(swarm, create);
  await expect(remove).toContainText('docker service rm api');
  await press(swarm, remove);
  await expect.poll(async () => (await swarm.snapshot()).services.map(({ name }) => name)).toEqual(['web']);
});
