/** The cluster of a linked lesson, sheet or talk is known only once their code has arrived. No other is started meanwhile. */
import { expect, type Page, type Route } from '@playwright/test';
import { SwarmPage, test } from './support/swarm-page.ts';

const LESSON_CODE = /\/lesson-activity-[^/]*\.js$/;
const ENGINE = /\/worker-(?!client)[^/]*\.js$/;

test('a lesson link shows no other cluster first, and keeps early typing for its own', async ({ swarm, page }) => {
  const release = await swarm.holdBack(LESSON_CODE);
  await page.goto('./?lesson=init-and-join', { waitUntil: 'domcontentloaded' });
  await expect(page.getByRole('complementary', { name: 'Guide' })).toBeVisible();
  await expect(swarm.card('node1')).toHaveCount(0);
  await page.keyboard.type('wrong');
  await page.keyboard.press('Control+c');
  await page.keyboard.type('docker swarm init\n');
  release();
  await expect(swarm.card('node1')).toBeVisible();
  await expect(swarm.card('node1')).toContainText('Leader');
  await expect(page.locator('[data-ref^="service:"]')).toHaveCount(0);
});

for (const leaves of [false, true])
  test(`a linked lesson can be ${leaves ? 'left' : 'read'} before the engine has arrived @long`, async ({
    swarm,
    page,
  }) => {
    const release = await swarm.holdBack(ENGINE);
    await page.goto('./?lesson=routing-mesh', { waitUntil: 'domcontentloaded' });
    const text = page.getByText('Clients are outside the swarm.');
    await expect(text).toBeVisible();
    if (leaves) await page.getByRole('button', { name: 'Leave the lesson' }).click();
    release();
    await page.evaluate(() => window.swarmscope.ready);
    expect(await page.getByText('Setting up the cluster').count()).toBe(0);
    await expect(text).toBeVisible({ visible: !leaves });
    await expect(swarm.card('node1')).toBeVisible();
    expect((await swarm.run('node1', 'docker node ls')).screen).toContain('Leader');
  });

test('a lesson that begins before the engine has arrived returns to the default cluster @long', async ({
  swarm,
  page,
}) => {
  const release = await swarm.holdBack(ENGINE);
  await page.goto('./', { waitUntil: 'domcontentloaded' });
  await page.getByRole('button', { name: 'Learn' }).click();
  await page.getByRole('button', { name: /^Create a swarm/ }).click();
  const leave = page.getByRole('button', { name: 'Leave the lesson' });
  await expect(leave).toBeVisible();
  release();
  await expect(swarm.card('node1')).not.toContainText('Leader');
  await expect(page.getByText('Setting up the cluster')).toBeHidden();
  await leave.click();
  await expect(swarm.card('node1')).toContainText('Leader');
});

test('a script that does not wait for a linked lesson gets the default cluster @long', async ({ swarm, page }) => {
  const release = await swarm.holdBack(LESSON_CODE);
  await page.goto('./?lesson=init-and-join', { waitUntil: 'domcontentloaded' });
  await page.waitForFunction(() => 'swarmscope' in window);
  expect((await swarm.snapshot()).services).toHaveLength(1);
  release();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.snapshot()).services).toHaveLength(0);
});

for (const address of ['./?scene=leader-dies', './?embed&scene=leader-dies'])
  test(`${address} shows no other cluster first @long`, async ({ swarm, page }) => {
    const release = await swarm.holdBack(/\/presenter-[^/]*\.js$/);
    await page.goto(address, { waitUntil: 'domcontentloaded' });
    await expect(page.locator('#stage')).toBeAttached();
    await expect(swarm.card('node1')).toHaveCount(0);
    await expect(page.getByText('Loading…')).toBeVisible();
    release();
    await expect(page.locator('#stage')).toBeVisible();
    await expect(page.getByText('Loading…')).toBeHidden();
  });

test('a talk shows its first slide before the engine has arrived, and starts the cluster of its first scene @long', async ({
  swarm,
  page,
}) => {
  const release = await swarm.holdBack(ENGINE);
  await page.goto('./?start=microservices&talk=class-45', { waitUntil: 'domcontentloaded' });
  await expect(page.getByRole('region', { name: 'Slide' })).toBeVisible();
  release();
  await page.evaluate(() => window.swarmscope.ready);
  expect((await swarm.snapshot()).services.length).toBeLessThan(2);
  await page.keyboard.press('PageDown');
  await expect(swarm.card('node1')).toBeVisible();
});

test('a link to a lab sheet starts no cluster while the sheet is fetched @long', async ({ swarm, page }) => {
  const request = new Promise<Route>((resolve) => void page.route((url) => url.pathname.endsWith('/lab.md'), resolve));
  await page.goto('./?sheet=lab.md', { waitUntil: 'domcontentloaded' });
  const route = await request;
  await expect(page.getByRole('complementary', { name: 'Guide' })).toContainText('Loading');
  await expect(page.locator('[data-ref^="machine:"]')).toHaveCount(0);
  await route.fulfill({ body: '# Lab\n\n```sh\ndocker swarm init\n```\n' });
  await expect(swarm.card('node1')).toBeVisible();
});

/** Returns a function that tells whether the page has asked its worker to load a scenario. Shared sessions have other calls. */
async function watchForScenario(page: Page): Promise<() => Promise<boolean>> {
  await page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (...sent: [{ call?: { call?: string } }]) {
      if (sent[0].call?.call === 'load') sessionStorage.setItem('loaded', '1');
      postMessage.apply(this, sent);
    };
  });
  return () => page.evaluate(() => sessionStorage.getItem('loaded') !== null);
}

test('a link that contains a lab sheet starts no other cluster @long', async ({ swarm, page, browser }) => {
  await page.route('**/lab.md', (route) => route.fulfill({ body: '# Lab\n\n```sh\ndocker swarm init\n```\n' }));
  await swarm.openRunning('./?sheet=lab.md');
  await expect(swarm.card('node1')).toBeVisible();
  const { address } = await page.evaluate(() => window.swarmscope.share());
  const student = new SwarmPage(await browser.newPage());
  const hasLoaded = await watchForScenario(student.page);
  await student.openRunning(address);
  await expect(student.page.getByRole('complementary', { name: 'Guide' })).toContainText('docker swarm init');
  await expect(student.card('node1')).toBeVisible();
  expect(await hasLoaded()).toBe(false);
  await student.page.close();
});

for (const query of [
  'compare=nonsense',
  'compare',
  'scene=nonsense',
  'talk=nonsense',
  'scene',
  'embed&lesson=init-and-join',
])
  test(`?${query} brings no cluster, so the default one is shown @long`, async ({ swarm }) => {
    await swarm.openRunning(`./?${query}`);
    await expect(swarm.card('node5')).toBeVisible();
  });

test('an unknown lesson leaves the scenario that the address names @long', async ({ swarm, page }) => {
  await swarm.openRunning('./?start=microservices&lesson=nonsense');
  await expect(page.getByText('has no lesson “nonsense”')).toBeVisible();
  expect((await swarm.snapshot()).services.length).toBeGreaterThan(1);
});

for (const [part, file] of [
  ['code', LESSON_CODE],
  ['text', /\/init-and-join-[^/]*\.js$/],
] as const)
  test(`the default cluster is shown if the ${part} of a lesson does not arrive @long`, async ({ swarm, page }) => {
    await page.route(file, (route) => route.abort());
    await swarm.openRunning('./?lesson=init-and-join');
    await expect(page.getByText('A part of the page could not be loaded.')).toBeVisible();
    await expect(swarm.card('node5')).toBeVisible();
    swarm.errors.splice(0);
  });

test("a lesson's link downloads no other lesson", async ({ swarm, page }) => {
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()));
  const countWith = async (text: string) => (await Promise.all(scripts)).filter((code) => code.includes(text)).length;
  await swarm.open('./?lesson=routing-mesh');
  await expect(page.getByText('Clients are outside the swarm.')).toBeVisible();
  expect(await countWith('Clients are outside the swarm.')).toBe(1);
  expect(await countWith('works on one machine')).toBe(0);
});

test('free play and a scene download none of the course @long', async ({ swarm, page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await swarm.openFullyLoaded();
  expect(requested.filter((url) => /\/(player|reader|presenter)-/.test(url))).toEqual([]);
  await swarm.openRunning('./?scene=leader-dies');
  expect(requested.filter((url) => LESSON_CODE.test(url))).toEqual([]);
});
