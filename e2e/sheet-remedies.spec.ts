/** A block that fails offers a way on, and a tutorial continues on its next page. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { openText } from './support/open.ts';
import { button, cards, fenced, hosts, lab, openLinked, option, press, sheet, ticks } from './support/sheet-page.ts';
import { test, waitForAutosave } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

// Looking for a file by its name is bound to get some 404s, which the browser logs.
test.afterEach(
  ({ swarm }) =>
    void swarm.errors.splice(0, Infinity, ...swarm.errors.filter((error) => !error.includes('status of 404'))),
);

const STACK = 'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n';

test('failed blocks are cured by files, another name, another host, an edit and Skip', async ({ swarm }) => {
  const { page } = swarm;
  const source = lab(
    'mkdir work && cd work\ndocker stack deploy -c app.yml shop',
    'node1$ docker service scale web=2\nnode1$ docker service ps web',
    'node2$ docker node ls',
    'docker network create a\ndocker network create b c\ndocker network rm a',
    'vagrant up\necho after',
  );
  const asked = await openLinked(swarm, source, { 'app.yml': STACK });
  const [deploy, scale, onWorker, mistake, foreign] = await cards(page).all();
  await press(swarm, deploy);
  expect(asked).toEqual(['lab.md']);
  await press(swarm, deploy, 'Fetch the files beside the sheet');
  await expect(ticks(deploy)).toBeVisible();

  await press(swarm, scale);
  await expect(scale).toContainText('service web not found');
  expect((await new AxeBuilder({ page }).include('[aria-label="Lab sheet"]').analyze()).violations).toEqual([]);
  await waitForAutosave(page);
  await page.reload();
  await press(swarm, scale, 'shop_web');
  await expect(scale).toContainText('docker service ps shop_web');
  await press(swarm, onWorker);
  await press(swarm, onWorker, 'Run on node1');

  await press(swarm, mistake);
  await expect(mistake).toContainText('requires 1 argument');
  await button(mistake, 'Edit').click();
  await mistake.getByRole('textbox').fill('docker network create a\ndocker network create bc\ndocker network rm a');
  await button(mistake, 'Apply').click();
  await press(swarm, mistake);
  await expect(ticks(page)).toHaveCount(4);

  await press(swarm, foreign);
  await press(swarm, foreign, 'Skip');
  await swarm.terminal('node1').expectText('echo after');
  await expect(foreign).toContainText('Not all of its commands were run.');
  await expect(ticks(foreign)).toBeHidden();
});

test('links lead to headings, and to pages that continue on the same cluster @long', async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(swarm, '# Contents\n\n[Begin](one.md) [Gone](gone.md)', {
    'one.md': `[Down](#the-end)\n${lab('boss$ docker swarm init')}${'Text\n\n'.repeat(40)}## The end\n\n[Next](more/two.html)`,
    'more/two.md': `${lab('left$ docker swarm join --token <token> <ip>:2377')}[Last](../three.md#scale)`,
    'three.md': `# Three\n\n## Scale\n${fenced('boss$ docker service create --name a --replicas 3 nginx\nright$ docker ps')}[Back](one.md)`,
  });
  const link = (name: string) => sheet(page).getByRole('link', { name });
  await link('Gone').click();
  await expect(sheet(page).getByRole('alert')).toContainText('gone.md was not found');
  await link('Begin').click();
  await press(swarm, cards(page).first());
  expect(await hosts(swarm)).toEqual(['boss']);
  await link('Down').click();
  await expect(sheet(page).getByRole('heading', { name: 'The end' })).toBeFocused();
  await link('Next').click();
  await press(swarm, cards(page).nth(1));
  await link('Last').click();
  await swarm.advanceUntil('three nodes', ({ nodes }) => nodes.length === 3);
  await expect(sheet(page).getByRole('heading', { name: 'Scale' })).toBeFocused();
  await press(swarm, cards(page).nth(3));
  await waitForAutosave(page);
  await page.reload();
  await expect(ticks(page)).toHaveCount(4);
  await link('Back').click();
  await expect(link('Down')).toBeInViewport();
  await option(page, 'Start over');
  await expect(ticks(page)).toHaveCount(0);
  expect(await hosts(swarm)).toEqual(['boss', 'left', 'right']);
});

test("Killercoda's index opens from a folder on GitLab @long", async ({ swarm }) => {
  const { page } = swarm;
  const files = {
    'index.json': JSON.stringify({
      title: 'Two steps',
      details: { steps: [{ text: 'a.md' }, { text: 'b.md', title: 'Second' }] },
    }),
    'a.md': '`docker swarm init`{{exec}}',
    'b.md': '`docker node ls`{{exec}}',
  };
  await page.route('https://gitlab.com/**', (route) => {
    const body =
      files[/projects\/me%2Flabs\/repository\/files\/k%2F(.+)\/raw\?ref=main$/.exec(route.request().url())?.[1] ?? ''];
    return route.fulfill({ body, status: body ? 200 : 404, headers: { 'Access-Control-Allow-Origin': '*' } });
  });
  await swarm.openFullyLoaded();
  await openText(page, 'https://gitlab.com/me/labs/-/tree/main/k');
  await expect(sheet(page).getByRole('heading')).toHaveText(['Two steps', 'Second']);
  await option(page, 'Try this sheet');
  await expect(page.getByRole('dialog')).toContainText('Blocks that work: 2 of 2.');
});

test('the trial groups failures under their cause, and our version of a project cures it @long', async ({ swarm }) => {
  const { page } = swarm;
  const source = lab(
    'docker stack deploy -c demo.yml demo',
    'docker service update -d --image embair/swarm-demo:customers-v2 demo_customers',
  );
  await openLinked(swarm, `${source}\nAt last, type docker stack rm --detach demo there.`);
  await option(page, 'Try this sheet');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Blocks that work: 0 of 2. 1 command has no button.');
  await expect(dialog).toContainText('1 later block fails for the same reason');
  await button(dialog, 'Go to the block').first().click();
  await button(page, 'Use our version of swarm-demo').click();
  await option(page, 'Try this sheet');
  await expect(dialog).toContainText('Blocks that work: 2 of 2.');
});

test('a service that holds the port can be removed, and the remedies come into sight @long', async ({ swarm }) => {
  const { page } = swarm;
  const create = (name: string) => fenced(`docker service create -d --name ${name} -p 80:80 nginx`);
  await openLinked(swarm, `# Lab\n${create('old')}${'Text\n\n'.repeat(30)}${create('new')}${'Text\n\n'.repeat(30)}`);
  const [first, second] = await cards(page).all();
  await press(swarm, first);
  await second.evaluate((card) => card.scrollIntoView({ block: 'end' }));
  await press(swarm, second);
  await expect(button(second, 'Skip')).toBeInViewport();
  await button(second, 'Remove the service old first').click();
  await swarm.advanceUntil('the new service', ({ services }) => services.map(({ name }) => name).join() === 'new');
});

test('a step that the sheet leaves out is offered, and so is another wording @long', async ({ swarm }) => {
  const { page } = swarm;
  const create = 'docker service create --name db --mode global --network back --secret pw';
  await openLinked(
    swarm,
    lab(
      `echo hush | docker secret create pw -\n${create} --mount type=bind,src=/mnt/db,dst=/data redis`,
      'cat /run/secrets/pw',
      'docker node rm node3',
    ),
  );
  const [service, secret, removal] = await cards(page).all();
  await press(swarm, service);
  await button(service, 'Create the network back first').click();
  await swarm.advanceUntil('a rejected task', ({ tasks }) => tasks.some(({ state }) => state === 'rejected'));
  await press(swarm, service, 'Stop');
  await expect(service).toContainText('The service db does not start');
  await expect(ticks(service)).toBeHidden();
  await button(service, 'Create /mnt/db on all nodes').click();
  await swarm.advanceUntil('three tasks', ({ services }) => services[0]?.running === 3);
  await expect(ticks(service)).toBeVisible();

  await press(swarm, secret);
  await press(swarm, secret, 'Run it in a container');
  await expect(ticks(secret)).toBeVisible();
  await expect(page.locator('.xterm-rows:visible')).toContainText(/pw'\s*hush/);

  await press(swarm, removal);
  await button(removal, 'Let node3 leave its swarm first').click();
  await swarm.advanceUntil('two nodes', ({ nodes }) => nodes.length === 2);
  await expect(ticks(removal)).toBeVisible();
});

test('a block that was scrolled to where the last Run was gets the next click @long', async ({ swarm }) => {
  const { page } = swarm;
  const text = 'Text\n\n'.repeat(30);
  await openLinked(swarm, `# Lab\n\n${[1, 2, 3].map((number) => text + fenced(`echo ${number}`)).join('')}${text}`);
  for (const card of await cards(page).all()) {
    // Scrolling at once would count as the click's own doing.
    await button(card, 'Run').click({ delay: 200 });
    await expect(ticks(card)).toBeVisible();
  }
});

test('a service that cannot start takes its tick away, and a chosen name removes nothing by itself @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await openLinked(swarm, lab('docker service create -d --name db postgres', 'docker service rm old'));
  const [create, remove] = await cards(page).all();
  await press(swarm, create);
  const { tasks } = await swarm.advanceUntil('a task', ({ tasks }) => tasks.length > 0).then(() => swarm.snapshot());
  const createdAt = Math.min(...tasks.map((task) => task.createdAt));
  await swarm.advance(30);
  await expect(create).toContainText('The service db does not start');
  await expect(create).toContainText('Swarm keeps restarting it');
  expect((await swarm.run('node1', 'docker service logs db')).screen).toContain('POSTGRES_PASSWORD');
  await expect(ticks(create)).toBeHidden();
  await press(swarm, remove);
  await press(swarm, remove, 'db');
  await expect(remove).toContainText('docker service rm db');
  expect((await swarm.snapshot()).services).toHaveLength(1);
  await press(swarm, remove);
  await expect(ticks(remove)).toBeVisible();
  await expect(ticks(create)).toBeHidden();
  // Before its first failure, the service looks as if it had recovered.
  for (const moment of [createdAt / 1e6 + 0.1, 'now'])
    await page.evaluate((at) => swarmscope.time.look(at).then(swarmscope.painted), moment);
  await expect(ticks(create)).toBeHidden();
});

test('a failed update leaves the earlier tick, and a host that is off can be started @long', async ({ swarm }) => {
  const { page } = swarm;
  await openLinked(
    swarm,
    lab(
      'docker service create --name web nginx',
      'docker service update --image nginx:nope web',
      'docker-machine stop node2',
      'node2$ hostname',
    ),
  );
  const [create, update, stop, last] = await cards(page).all();
  for (const card of [create, update, stop, last]) await press(swarm, card);
  await expect(update).toContainText('No such image');
  await expect(ticks(create)).toBeVisible();
  await button(last, 'Start node2').click();
  await expect(last).not.toContainText('powered off');
  await press(swarm, last);
  await expect(ticks(last)).toBeVisible();
});

test('on a phone, pages keep the order of their links, and a failure brings the sheet back @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await page.setViewportSize(phoneSize);
  await openLinked(swarm, `${lab('docker ps')}[Two](b.md) [Three](c.md)`, {
    'b.md': `# B${fenced('docker node ls')}`,
    'c.md': `# C${fenced('docker service ps a')}`,
  });
  await sheet(page).getByRole('link', { name: 'Three' }).click();
  await expect(cards(page)).toHaveCount(2);
  await sheet(page).getByRole('link', { name: 'Two' }).click();
  await expect(sheet(page).getByRole('heading', { level: 3 })).toHaveText(['Lab', 'B', 'C']);
  await button(cards(page).last(), 'Run').click();
  await expect(button(page, 'Skip')).toBeInViewport();
});

test('a placeholder below a line of HTML is asked for @long', async ({ swarm }) => {
  await openLinked(swarm, lab('echo "<h1>a</h1>" > a.html\ncp a.html <target>'));
  await press(swarm, cards(swarm.page));
  await expect(swarm.page.getByLabel('Value for <target>')).toBeFocused();
});

test('a block that is typed into a running program has only run @long', async ({ swarm, page }) => {
  await openLinked(swarm, lab('docker run -it alpine sh', 'docker node ls'));
  const [reader, typed] = await cards(page).all();
  await button(reader, 'Run').click();
  await expect(page.locator('.xterm-rows:visible')).toContainText('alpine sh');
  await button(typed, 'Run').click();
  await button(typed, 'Type into it').click();
  await expect(typed.getByText('Ran', { exact: true })).toBeVisible();
  await expect(ticks(page)).toBeHidden();
});

test('an editor earns its tick only by saving @long', async ({ swarm, page }) => {
  await openLinked(swarm, lab('nano notes.txt'));
  const editor = page.locator('.cm-content');
  await button(cards(page), 'Run').click();
  await editor.click();
  await page.keyboard.press('Control+x');
  await expect(cards(page)).toContainText('was closed without saving');
  await expect(ticks(page)).toBeHidden();

  await button(cards(page), 'Run').click();
  await editor.click();
  await page.keyboard.type('a');
  await page.keyboard.press('Control+s');
  await expect(page.getByText(/Wrote 1 line/)).toBeVisible();
  await page.keyboard.press('Control+x');
  await expect(ticks(page)).toBeVisible();
});

test('a mistyped network of an update can be replaced by one of this swarm @long', async ({ swarm, page }) => {
  await openLinked(
    swarm,
    lab(
      'docker network create -d overlay backend\ndocker service create --name web nginx',
      'docker service update --network-add bakend web',
      'docker service update --network-rm=bakend web',
    ),
  );
  const [create, add, remove] = await cards(page).all();
  for (const card of [create, add]) await press(swarm, card);
  await expect(button(add, 'backend')).toBeVisible();
  await press(swarm, add, 'backend');
  await expect(ticks(add)).toBeVisible();
  await expect(remove).toContainText('--network-rm=backend');
});

test('the notice of a new cluster goes when the next page is added @long', async ({ swarm, page }) => {
  await openLinked(swarm, `${lab('docker ps')}[Two](b.md)`, {
    'b.md': `# B${fenced('docker swarm init')}[Three](c.md)`,
    'c.md': `# C${fenced('docker node ls')}`,
  });
  const notice = page.getByText('it begins on a new cluster');
  await sheet(page).getByRole('link', { name: 'Two' }).click();
  await expect(notice).toBeVisible();
  await sheet(page).getByRole('link', { name: 'Three' }).click();
  await expect(cards(page)).toHaveCount(3);
  await expect(notice).toBeHidden();
});

test('a tick outlasts a drain and the loss of a server, and an unclear host is asked for @long', async ({ swarm }) => {
  const source = lab(
    'docker network create -d overlay n\ndocker service create --name db --network n --constraint node.hostname==node2 nginx',
    "docker service create --name app --network n alpine sh -c 'while wget -q -T 2 -O /dev/null db; do sleep 1; done; exit 1'",
    'docker node update --availability drain node2',
  );
  await openLinked(swarm, `${source}\nOn the third machine:\n${fenced('hostname')}`);
  const [db, app, drain, unclear] = await cards(swarm.page).all();
  for (const card of [db, app, drain]) await press(swarm, card);
  await swarm.advanceUntil('failures', ({ tasks }) => tasks.filter(({ state }) => state === 'failed').length > 2);
  await press(swarm, unclear);
  await expect(ticks(swarm.page)).toHaveCount(3);
  await press(swarm, unclear, 'Run on node3');
  await swarm.terminal('node3').expectText('hostname');
  await expect(ticks(swarm.page)).toHaveCount(4);
});
