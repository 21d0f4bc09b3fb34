/** axe on every view, panel and dialog of free play, in both themes. */
import { seriousFindings } from '../support/axe.ts';
import { phoneSize } from '../support/layout-checks.ts';
import { viewNames } from '../support/swarm-page.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

async function expectAccessible(swarm: WarmPage, situation: string, part?: string): Promise<void> {
  for (const theme of ['dark', 'light'] as const) {
    await swarm.setTheme(theme);
    expect(await seriousFindings(swarm, part), `${situation}, ${theme}`).toEqual([]);
  }
}

test('the first screen, and every view after a failover', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.terminal('node1').waitForPrompt();
  await expectAccessible(swarm, 'first screen');
  await button(page, 'Kill the leader').click();
  await expect(swarm.hostButton).toHaveText('node2');
  await swarm.advance(60);
  for (const view of viewNames) {
    await swarm.view(view).click();
    await expectAccessible(swarm, view, 'main');
  }
});

test('the deeper Network views, with a failed request', async ({ swarm }) => {
  await swarm.show({ view: 'Network' });
  await swarm.run('node1', 'curl -s node4:81');
  for (const depth of ['VIP, DNS, VXLAN', 'Hop table']) {
    await swarm.stage.getByRole('tab', { name: depth }).click();
    await expectAccessible(swarm, depth, '#stage');
  }
});

test('the panels, menus and dialogs', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.openHistory();
  await expectAccessible(swarm, 'history', 'aside');
  const task = (await swarm.desiredTasks())[0]!;
  await swarm.clickOn(`task:${task.id}`);
  await swarm.inspector.getByRole('tab', { name: 'JSON' }).click();
  await swarm.advance(1);
  await expect(swarm.inspector.getByRole('region', { name: /^JSON response/ })).toContainText(task.id);
  await expectAccessible(swarm, 'inspector', 'aside');
  await swarm.speedButton.click();
  await expect(page.getByRole('menu')).toBeVisible();
  await expectAccessible(swarm, 'menu', '[data-overlay]');
  await page.keyboard.press('Escape');
  const dialogs = {
    help: () => swarm.more('Help and shortcuts'),
    async search() {
      await button(page, 'Search').click();
      await page.getByRole('combobox').fill('quorum');
      await expect(page.locator('mark').first()).toBeVisible();
    },
    scenarios: () => swarm.scenarioButton.click(),
  };
  for (const [name, open] of Object.entries(dialogs)) {
    await open();
    await expect(page.locator('dialog')).toBeVisible();
    await expectAccessible(swarm, name, 'dialog');
    await page.keyboard.press('Escape');
  }
});

test("a phone's terminal and inspector", async ({ swarm, page }) => {
  await swarm.show({ size: phoneSize });
  await button(page.getByRole('group', { name: 'Suggested commands' }), /node ls/).click();
  await swarm.terminal('node1').expectText('node5');
  await expectAccessible(swarm, 'terminal');
  await swarm.selectButton('node2, ').click();
  await expect(swarm.selected).toHaveText(/^node2/);
  await button(page, 'Expand the panel').click();
  await expectAccessible(swarm, 'inspector');
});

test('a change of theme reaches the buttons in the same frame as their background', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.setTheme('dark');
  const change = await page.evaluateHandle(() => ({
    fading: new Promise((resolve) =>
      new MutationObserver((_, observer) => {
        observer.disconnect();
        requestAnimationFrame(() =>
          resolve(document.getAnimations().filter((one) => one instanceof CSSTransition).length),
        );
      }).observe(document.documentElement, { attributeFilter: ['data-theme'] }),
    ),
  }));
  await page.emulateMedia({ colorScheme: 'light' });
  expect(await change.evaluate(({ fading }) => fading)).toBe(0);
});
