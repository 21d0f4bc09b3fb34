/** The dock and its terminal: when it rises and sinks, where keys go, and the preview of a command. */
import type { Locator, Page } from '@playwright/test';
import { axeFindings } from '../support/axe.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const rows = (swarm: WarmPage, host = 'node1') => swarm.terminal(host).box.locator('.xterm-rows > div').count();

const expectDock = ({ dock }: WarmPage, state: string, message?: string) =>
  expect(dock, message).toHaveAttribute('data-dock', state);

async function listTasks(swarm: WarmPage): Promise<void> {
  await swarm.terminal('node1').enter('docker service ps web | head -7');
  await swarm.advance(1);
  await swarm.terminal('node1').expectText(/head -7\nID +NAME.*(\n.*web.*){6}\n.*\$$/);
}

test('a listing raises the terminal, and a story, Escape or a click on the picture lowers it', async ({ swarm }) => {
  const terminal = swarm.terminal('node1');
  await swarm.show();
  await terminal.waitForPrompt();
  const stage = await swarm.stage.boundingBox();
  await terminal.enter('pwd');
  await terminal.expectText('/home/docker');
  await expectDock(swarm, 'low');

  await listTasks(swarm);
  expect(await rows(swarm), 'it covers no more than it has to').toBe(9);
  expect(await swarm.stage.boundingBox()).toEqual(stage);
  await terminal.enter('docker service scale web=9');
  await swarm.advance(0.5);
  await expectDock(swarm, 'low');
  await swarm.advance(30);
  await terminal.expectText('converged');
  await expectDock(swarm, 'low', 'the progress display does not raise it');

  await listTasks(swarm);
  await swarm.page.keyboard.press('Escape');
  await expectDock(swarm, 'low');
  await listTasks(swarm);
  await swarm.stage.click({ position: { x: 1100, y: 10 } });
  await expectDock(swarm, 'low');
});

test('choosing a view or a tool lowers the terminal, which would cover it', async ({ swarm, page }) => {
  await swarm.show();
  await listTasks(swarm);
  await expectDock(swarm, 'raised');
  await page.getByRole('tab', { name: 'Raft', exact: true }).click();
  await expectDock(swarm, 'low');

  await listTasks(swarm);
  await expectDock(swarm, 'raised');
  await button(swarm.page, 'Faults').click();
  await page.getByRole('menuitem', { name: /^Partition/ }).click();
  await expectDock(swarm, 'low');
});

test('a second click follows its control, and never presses another one', async ({ swarm, page }) => {
  await swarm.show();
  const input = await page.context().newCDPSession(page);
  /** The clicks carry their own times, which a busy machine cannot stretch. */
  const clickTwice = async (name: string): Promise<void> => {
    const box = (await button(swarm.page, name).boundingBox())!;
    const click = { x: box.x + box.width / 2, y: box.y + box.height / 2, button: 'left', clickCount: 1 } as const;
    const now = Date.now() / 1000;
    for (const timestamp of [now, now + 0.7]) {
      for (const type of ['mousePressed', 'mouseReleased'] as const)
        await input.send('Input.dispatchMouseEvent', { ...click, type, timestamp });
      await swarm.painted();
    }
  };
  await clickTwice('History');
  await expect(button(swarm.page, 'History')).toHaveAttribute('aria-expanded', 'false');
  await swarm.raiseTerminal();
  await clickTwice('More room for the picture');
  await expect(button(swarm.page, 'More room for the terminal')).toBeFocused();
  await expect(swarm.inspector).toBeHidden();
});

test('the Browser is a tab, and can stand beside the terminal', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  const picture = await swarm.stage.boundingBox();
  await swarm.openBrowser();
  await expect(page.getByRole('heading', { name: 'Load generator' })).toBeVisible();
  await expect(terminal.box).toBeHidden();
  await button(swarm.page, 'Beside the terminal').click();
  await expect(terminal.box).toBeVisible();
  expect(await swarm.stage.boundingBox()).toEqual(picture);
});

test('a command stays in sight once its line has scrolled out', async ({ swarm, page }) => {
  const pinned = page.locator('[data-pinned-command]');
  await swarm.show();
  const terminal = swarm.terminal('node1');
  await terminal.enter('pwd');
  await terminal.expectText('/home');
  await expect(pinned).toBeHidden();
  await terminal.enter('docker service inspect web');
  await expect(pinned).toContainText('node1 $ docker service inspect web');
});

test('a command that is undone is no longer pinned', async ({ swarm, page }) => {
  const pinned = page.locator('[data-pinned-command]');
  await swarm.show();
  await swarm.terminal('node1').enter('docker service scale -d web=7; seq 60');
  await swarm.advance(2);
  await expect(pinned).toContainText('web=7');
  await page.getByRole('button', { name: /^Undo/ }).click();
  await swarm.terminal('node1').expectText('Undone');
  await expect(pinned).toBeHidden();
});

test('a command typed after a click goes to the terminal, and presses nothing', async ({ swarm, page }) => {
  await swarm.show();
  await button(swarm.page, 'Kill the leader').click();
  await swarm.advance(30);
  await page.keyboard.type('docker service scale -d web=7\n');
  await swarm.advance(2);
  await swarm.terminal('node2').expectText('web scaled to 7');
  expect((await swarm.snapshot()).machines.filter(({ power }) => !power)).toHaveLength(1);
  await expect(button(swarm.page, 'Exit presentation mode')).toHaveCount(0);
});

test('when the focused control disappears, a harmless neighbour gets the focus', async ({ swarm }) => {
  await swarm.show();
  await button(swarm.page, 'Kill node4').click();
  await swarm.advance(60);
  await swarm.fault('power-on', 'node4');
  await swarm.advance(0.5);
  await button(swarm.page, 'Step by step').press('Shift');
  await swarm.advance(60);
  const focused = swarm.page.getByRole('main').locator(':focus');
  await expect(focused).toHaveCount(1);
  await expect(focused).not.toHaveAccessibleName(/^Kill/);
});

test('screen reader mode announces a progress line only when it changes', async ({ swarm }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await swarm.page.getByRole('button', { name: 'Screen reader mode' }).press('Enter');
  const live = terminal.box.locator('div[aria-live]:not([hidden])');
  await terminal.enter('docker service scale web=2');
  await swarm.advance(2);
  await expect(live).toContainText('to verify');
  await swarm.advance(20);
  await expect(live).toContainText('converged');
  await expect(terminal.box.getByRole('listitem').filter({ hasText: 'converged' })).toBeAttached();
  expect((await live.textContent())?.match(/2 out of 2 tasks/g)).toHaveLength(1);
  const countdown = (await live.textContent())?.match(/Waiting \d/g);
  expect(countdown).toEqual([...new Set(countdown)]);
});

const waitNotice = (page: Page): Locator => page.getByRole('status').filter({ hasText: 'This command is waiting' });

test('a command that needs time says so, until Ctrl-C or Play', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('sleep 60');
  await expect(waitNotice(page)).toBeVisible();
  await terminal.press('Control+c');
  await expect(waitNotice(page)).toBeHidden();
  await terminal.enter('docker service scale -d web=7');
  await button(waitNotice(page), 'Play to continue').click();
  await terminal.expectText('web scaled to 7');
  await expect(waitNotice(page)).toBeHidden();
  await expect(terminal.input).toBeFocused();
});

const banner = (page: Page) => page.getByRole('region', { name: 'Preview' });

const previewed = (page: Page, look: 'comes' | 'goes') => page.locator(`#stage [data-look=${look}]`);

test('Alt-P shows which tasks would stop and start, and Escape removes the preview', async ({ swarm, page }) => {
  await swarm.show();
  const before = await swarm.snapshot();
  const terminal = await swarm.openTerminal('node1');
  const hint = page.getByRole('button', { name: 'Preview this command' });
  await expect(hint).toHaveCount(0);
  await terminal.type('docker node update --availability drain node4');
  await expect(hint).toBeVisible();
  await terminal.press('Alt+p');
  await expect(banner(page)).toBeVisible();
  await expect(banner(page).getByText('node4 would be drained.')).toBeVisible();
  await expect(banner(page).getByText('1 task would stop. 1 task would start.')).toBeVisible();
  await expect(hint).toHaveCount(0);
  expect(await axeFindings(swarm, '[aria-label=Preview]')).toEqual([]);
  await expect(previewed(page, 'goes')).toHaveCount(1);
  await expect(previewed(page, 'comes')).toHaveCount(1);

  await terminal.press('Escape');
  await expect(banner(page)).toHaveCount(0);
  await expect(previewed(page, 'goes').or(previewed(page, 'comes'))).toHaveCount(0);
  await terminal.expectLastLine(`${terminal.prompt} docker node update --availability drain node4`);
  const after = await swarm.snapshot();
  expect(after.tasks).toEqual(before.tasks);
  expect(after.eventCount).toBe(before.eventCount);

  await terminal.press('Alt+p');
  await expect(banner(page)).toBeVisible();
  await terminal.press('Enter');
  await expect(banner(page)).toHaveCount(0);
  await swarm.advance(10);
  expect((await swarm.snapshot()).nodes.find(({ machine }) => machine === 'node4')?.availability).toBe('drain');
});
