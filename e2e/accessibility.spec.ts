/** Accessibility: axe on every view and panel, the main job by keyboard alone, and what a screen reader gets. */
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { test, viewNames } from './support/swarm-page.ts';

for (const colorScheme of ['light', 'dark'] as const) {
  test.describe(`axe, ${colorScheme}`, () => {
    test.use({ colorScheme });

    test(`finds nothing serious in any view${colorScheme === 'light' ? '' : ' @long'}`, async ({ swarm }) => {
      test.slow();
      await swarm.open();
      await swarm.terminal('node1').waitForPrompt();
      expect(await seriousFindings(swarm), 'first screen').toEqual([]);
      await swarm.page.getByRole('button', { name: 'Kill the leader' }).click();
      await expect(swarm.hostButton).toHaveText('node2');
      await swarm.advance(60);
      for (const view of viewNames) {
        await swarm.view(view).click();
        await expect(swarm.stage.locator('[aria-busy="true"]')).toHaveCount(0);
        expect(await seriousFindings(swarm, 'main'), view).toEqual([]);
      }
    });

    test('finds nothing serious in the panels, menus and dialogs @long', async ({ swarm }) => {
      const { page } = swarm;
      await swarm.open();
      await swarm.openHistory();
      expect(await seriousFindings(swarm), 'history').toEqual([]);

      const task = (await swarm.desiredTasks())[0]!;
      await swarm.clickOn(`task:${task.id}`);
      await swarm.inspector.getByRole('tab', { name: 'JSON' }).click();
      await swarm.advance(1);
      await expect(swarm.inspector.getByRole('region', { name: /^JSON response/ })).toContainText(task.id);
      expect(await seriousFindings(swarm, 'aside'), 'inspector').toEqual([]);

      for (const trigger of [swarm.speedButton, swarm.hostButton]) {
        await trigger.click();
        await expect(page.getByRole('menu')).toBeVisible();
        expect(await seriousFindings(swarm, '[data-overlay]'), 'menu').toEqual([]);
        await page.keyboard.press('Escape');
      }
      for (const open of [
        () => swarm.more('Help and shortcuts'),
        async () => {
          await swarm.page.getByRole('button', { name: 'Search', exact: true }).click();
          await swarm.page.getByRole('combobox').fill('quorum');
          await expect(swarm.page.locator('mark').first()).toBeVisible();
        },
        () => swarm.scenarioButton.click(),
      ]) {
        await open();
        await expect(page.locator('dialog')).toBeVisible();
        expect(await seriousFindings(swarm, 'dialog'), 'dialog').toEqual([]);
        await page.keyboard.press('Escape');
      }
    });
  });

  test.describe(`axe on a phone, ${colorScheme}`, () => {
    test.use({ colorScheme, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

    test('finds nothing serious @long', async ({ swarm }) => {
      test.slow();
      const { page } = swarm;
      await swarm.open();
      await page.getByRole('group', { name: 'Suggested commands' }).getByRole('button', { name: 'node ls' }).tap();
      await swarm.advance(1);
      await swarm.terminal('node1').expectText('node5');
      expect(await seriousFindings(swarm), 'terminal').toEqual([]);
      await swarm.selectButton('node2, ').tap();
      await expect(swarm.selected).toHaveText(/^node2/);
      await page.getByRole('button', { name: 'Expand the panel' }).tap();
      expect(await seriousFindings(swarm), 'inspector').toEqual([]);
    });
  });
}

test('the main job can be done by keyboard alone @long', async ({ swarm }) => {
  const { page } = swarm;
  const key = async (...names: string[]) => {
    for (const name of names) await page.keyboard.press(name);
  };
  const tabTo = async (name: string, direction: 'Tab' | 'Shift+Tab') => {
    const target = page.getByRole('button', { name, exact: true });
    for (let stops = 0; stops < 90; stops++) {
      if (await target.evaluate((element) => element === document.activeElement)) return;
      await key(direction);
    }
    throw new Error(`${direction} does not reach ${name}`);
  };
  await swarm.open();

  await key('Alt+t');
  const first = swarm.terminal('node1');
  await expect(first.input).toBeFocused();
  await page.keyboard.type('docker service create --name shop --replicas 3 -d nginx:1.26');
  await key('Enter');
  await swarm.advance(15);
  await key('Shift+Escape');
  await expect(swarm.hostButton).toBeFocused();

  await tabTo('Faults', 'Shift+Tab');
  await key('Enter');
  await expect(page.getByRole('menuitem', { name: 'Kill the leader' })).toBeFocused();
  await key('Enter');
  await expect(swarm.hostButton).toHaveText('node2');
  await swarm.advance(70);
  await expect(swarm.card('node1')).toContainText('Down');
  expect((await swarm.snapshot()).services.find(({ name }) => name === 'shop')).toMatchObject({ running: 3 });

  await tabTo('Start node1', 'Tab');
  await key('Space');
  await swarm.advanceUntil('node1 is back', ({ nodes }) => nodes.every(({ state }) => state === 'ready'));
  await key('Alt+t');
  await expect(swarm.terminal('node2').input).toBeFocused();
  await page.keyboard.type('docker node ls\n');
  await swarm.advance(1);
  await swarm.terminal('node2').expectText(/node1 +Ready/);
});

test('a menu takes the focus every time, however it is opened', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const faults = page.getByRole('button', { name: 'Faults', exact: true });
  const firstItem = page.getByRole('menuitem', { name: 'Kill the leader' });
  const ways = {
    'Enter, which loads the code': () => faults.press('Enter'),
    'Enter, held as long as a person holds it': () => faults.press('Enter', { delay: 80 }),
    Space: () => faults.press('Space'),
    "a screen reader's click": () => faults.dispatchEvent('click'),
  };
  for (const [way, open] of Object.entries(ways)) {
    await open();
    await expect(firstItem, way).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(faults, way).toBeFocused();
  }
});

test('a screen reader finds every running task under its node @long', async ({ swarm }) => {
  await swarm.open('./?start=10x40');
  const { machines } = await swarm.snapshot();
  const tasks = await swarm.desiredTasks();
  const spoken = await swarm.tasksShown();
  expect(tasks).toHaveLength(40);
  for (const { name } of machines) {
    const own = tasks
      .filter(({ machine }) => machine === name)
      .map(({ serviceName, slot }) => `${serviceName}.${slot}, Running`);
    expect(spoken[name].sort(), name).toEqual(own.sort());
  }
});

test('the terminal exposes its text in screen reader mode @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await swarm.page.getByRole('button', { name: 'Screen reader mode' }).press('Enter');
  await terminal.enter('docker service ls');
  await swarm.advance(1);
  await expect(terminal.box.getByRole('listitem').filter({ hasText: /web +replicated +6\/6/ })).toBeAttached();
});

test('screen reader mode announces a progress line only when it changes @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await swarm.page.getByRole('button', { name: 'Screen reader mode' }).press('Enter');
  const live = terminal.box.locator('div[aria-live]:not([hidden])');
  await terminal.enter('docker service scale web=2');
  await swarm.advance(2);
  await expect(live).toContainText('to verify');
  await swarm.advance(20);
  await expect(live).toContainText('converged');
  expect((await live.textContent())?.match(/2 out of 2 tasks/g)).toHaveLength(1);
  const countdown = (await live.textContent())?.match(/Waiting \d/g);
  expect(countdown).toEqual([...new Set(countdown)]);
});
