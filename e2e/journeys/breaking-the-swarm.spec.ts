/** A user breaks the swarm by mouse, keyboard or thumb, and finds out what has happened. */
import { expect, type Page } from '@playwright/test';
import { button } from '../support/button.ts';
import type { Point } from '../support/canvas-page.ts';
import { phoneSize } from '../support/layout-checks.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const picture = (swarm: SwarmPage) => swarm.stage.locator('.wired');

const flights = (swarm: SwarmPage, kind: string) => swarm.stage.locator(`[data-flight="${kind}"]`);

/** Advances to the instant at which the first RequestVote is on its way. */
async function advanceToVoteRequest(swarm: SwarmPage) {
  await swarm.page.evaluate(async () => {
    const { time, snapshot } = window.swarmscope;
    const { machines, now } = await snapshot();
    const timeouts = machines.flatMap(({ power, raft }) =>
      power && raft ? [raft.electionTimerStarted + raft.electionTimeout] : [],
    );
    await time.advance((Math.min(...timeouts) - now - 100) / 1e6);
    for (let step = 0; step < 200; step++) {
      await time.advance(0.00005);
      if ((await snapshot()).messages.some(({ kind }) => kind === 'raft.vote-request')) return;
    }
    throw new Error('no manager asked for votes');
  });
  await swarm.painted();
}

test('killing the leader shows timers, votes, the new leader and the replaced tasks', async ({ swarm }) => {
  await swarm.open('./?paused');
  await expect(swarm.raftTitle).toHaveText('Raft: 3 of 3 managers, quorum 2, term 2');
  const lost = (await swarm.tasksShown()).node1!.map((tile) => tile.split(',')[0]!);
  await button(swarm.stage, 'Kill node1').click();
  await expect(swarm.card('node1')).toContainText('Powered off');
  await swarm.advance(4);
  expect((await swarm.tasksShown()).node1).toEqual(lost.map((name) => `${name}, Stopped`));
  await expect(swarm.raftTitle).toContainText('no leader');
  await expect(swarm.card('node2')).toContainText(/Election in \d+\ss/);
  await expect(swarm.stage.locator('[data-raft-link][data-broken]')).toHaveCount(2);

  await advanceToVoteRequest(swarm);
  await expect(swarm.stage.locator('[data-tone="candidate"]')).toContainText('1 vote, needs 2');
  await expect(flights(swarm, 'vote').filter({ hasText: 'RequestVote, term 3' }).first()).toBeVisible();

  await swarm.advance(1);
  await expect(swarm.card(await swarm.leader())).toContainText('Leader');
  await expect(swarm.card('node5')).toContainText('Unknown: reconnecting');
  await expect(picture(swarm).locator('[data-belief]'), 'only of the dead node').toHaveAttribute(
    'data-belief',
    'node1',
  );
  await swarm.advance(45);
  await expect(swarm.card('node1')).toContainText('Marked Down');
  for (const name of lost) {
    const { machine } = (await swarm.desiredTasks()).find(({ slot }) => `web.${slot}` === name)!;
    expect((await swarm.tasksShown()).node1).toContain(`${name}, Replaced on ${machine}`);
    await expect(swarm.card(machine!).getByRole('button', { name: `Kill ${name}` })).toBeVisible();
  }

  await button(swarm.stage, 'Start node1').click();
  await expect(button(swarm.stage, 'Kill node1')).toBeVisible();
  await swarm.advance(30);
  await expect(swarm.card('node1')).toHaveText(/^node1ManagerKill$/);
});

test('the main job can be done by keyboard alone', async ({ swarm, page }) => {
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
  await swarm.open('./?paused');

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

test.describe('on a phone', () => {
  test.use({ viewport: phoneSize, hasTouch: true, isMobile: true });

  test('the main job can be done by thumb', async ({ swarm, page }) => {
    await swarm.open('./?paused');
    await button(swarm.page, 'Kill the leader').tap();
    await expect(swarm.hostButton).toHaveText('node2');
    await swarm.advance(70);
    await expect(swarm.card('node1')).toContainText('Down');

    await swarm.selectButton('node1, ').tap();
    await expect(swarm.selected).toHaveText(/^node1/);
    const low = (await swarm.inspector.boundingBox())!.height;
    await button(swarm.page, 'Expand the panel').tap();
    await expect.poll(async () => (await swarm.inspector.boundingBox())!.height).toBeGreaterThan(low * 1.5);
    await swarm.actionButton('Start node').tap();
    await swarm.advanceUntil('node1 is back', ({ nodes }) => nodes.every(({ state }) => state === 'ready'));
    // The story of its return slows time until it is over.
    await swarm.advance(30);

    await swarm.speedButton.tap();
    await page.getByRole('menuitemradio', { name: '×10', exact: true }).tap();
    await expect(swarm.speedButton).toHaveText('×10');
    await button(swarm.page, 'Play').tap();
    await expect(button(swarm.page, 'Pause')).toBeVisible();
  });
});

async function drag(page: Page, path: readonly Point[], release = true): Promise<void> {
  const [first, ...rest] = path;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
  if (release) await page.mouse.up();
}

const hint = (page: Page) => page.getByRole('status', { name: 'Tool hint' });

async function chooseTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^(Partition|Link)/.test(name) ? 'Faults' : 'Tools', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

/** Returns a vertical line through the gap between two neighbouring nodes. */
async function lineBetween(swarm: SwarmPage, left: string, right: string): Promise<Point[]> {
  const [{ box: a }, { box: b }] = [await swarm.locate(`machine:${left}`), await swarm.locate(`machine:${right}`)];
  const x = (a.x + a.w + b.x) / 2;
  return [
    { x, y: a.y + 2 },
    { x, y: a.y + a.h },
  ];
}

test('a line partitions the network, and says beforehand what each side can do', async ({ swarm, page }) => {
  await swarm.open('./?start=5%2B2&paused');
  const line = await lineBetween(swarm, 'node2', 'node3');
  await chooseTool(page, 'Partition the network');
  await expect(hint(page)).toContainText('Drag a line between nodes');
  await drag(page, line, false);
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect(hint(page)).toBeHidden();
  expect((await swarm.snapshot()).links, 'Escape cancels').toEqual([]);

  await swarm.blur();
  await page.keyboard.press('Alt+x');
  await drag(page, line, false);
  await expect(hint(page).getByRole('listitem')).toHaveText([
    /^A\s*node1, node2.* 2 of 5 managers: no quorum$/,
    /^B\s*node3, node4, node5.* 3 of 5 managers: elects a new leader$/,
  ]);
  await page.mouse.up();
  await swarm.terminal('node1').expectText('Partitioned node1, node2 from the other nodes.');
  const strip = page.getByRole('region', { name: 'Network faults' });
  await expect(strip).toContainText('2 of 5 managers: no quorum');
  await swarm.advance(40);
  await expect(strip).toContainText('3 of 5 managers: led by node');
  expect(['node3', 'node4', 'node5']).toContain(await swarm.leader());

  await strip.getByRole('button', { name: 'Restore all links' }).click();
  await expect(strip).toBeHidden();
  expect((await swarm.snapshot()).links).toEqual([]);
});

const now = async (swarm: SwarmPage): Promise<number> => (await swarm.snapshot()).now;

test('in the past, a read keeps the history, and a change shows the way back', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  const terminal = await swarm.openTerminal('node1');
  await swarm.advance(20);
  await terminal.enter('docker service scale -d web=2');
  await swarm.advance(20);
  const end = await now(swarm);
  await timeBar.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect(button(timeBar, 'Back to now')).toBeVisible();
  await terminal.enter('docker service ls | grep web');
  await terminal.expectText('6/6');
  await expect(button(timeBar, 'Back to now')).toBeVisible();

  await terminal.enter('docker service rm web');
  const wayBack = button(timeBar, 'Back to branch 1');
  await expect(wayBack).toBeVisible();
  await swarm.advance(60);
  await page.reload();
  await wayBack.click();
  await expect(wayBack).toBeHidden();
  expect(await now(swarm)).toBe(end);
  expect(await swarm.desiredTasks('web')).toHaveLength(2);
});

test('a tab in the background counts the problems, and the time bar leads to an outage', async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await swarm.advance(10);
  const [title, icon] = [await page.title(), page.locator('link[rel="icon"]')];

  await test.step('the tab gets no more frames, while it waits for one', async () => {
    await page.evaluate(() => {
      const { requestAnimationFrame } = window;
      Object.assign(window, {
        requestAnimationFrame: () => 0,
        show: () => Object.assign(window, { requestAnimationFrame }),
      });
    });
    await page.evaluate(async () => {
      await window.swarmscope.fault('power-off', 'node1');
      await window.swarmscope.time.advance(120);
    });
    await expect.poll(() => page.title()).toBe('1 problem · Swarmscope');
    expect(await icon.getAttribute('href')).toMatch(/^data:image\/svg.*%3E1%3C/);
    await page.evaluate('show()');
    await expect(swarm.stage).toContainText('Marked Down');
  });

  const marks = swarm.timeBar.getByRole('list', { name: 'Outages' }).getByRole('listitem');
  const election = marks.filter({ hasText: 'No leader' });
  await expect(marks.filter({ hasText: 'Marked Down: node1' })).toHaveText(/^Since \d:\d\d/);
  // The marks move when the track catches up with the clock, so the pointer may end up on a neighbor.
  await expect(async () => {
    await election.hover();
    const hint = /^\d:\d\d to \d:\d\d · No leader.*Not responding: node1/s;
    await expect(page.getByRole('tooltip')).toContainText(hint, { timeout: 3_000 });
  }).toPass({ timeout: 30_000 });
  // Failed requests lie on top of an outage, but none is sent during the votes.
  const votes = await swarm.timeBar.getByTitle(/^Election/).boundingBox();
  const mark = await election.boundingBox();
  await election.click({ position: { x: votes.x + votes.width / 4 - mark.x, y: 3 } });
  await expect(page).toHaveTitle(title);
  await expect(icon).toHaveAttribute('href', /favicon\.svg$/);
  expect((await swarm.snapshot()).findings).toContainEqual(expect.objectContaining({ code: 'no-leader' }));
  await expect(marks.filter({ hasText: 'Marked Down: node1' })).toBeVisible();

  await page.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect.poll(async () => (await swarm.snapshot()).findings).toEqual([]);
  await page.keyboard.press('Shift+PageUp');
  await expect
    .poll(async () => (await swarm.snapshot()).findings)
    .toContainEqual(expect.objectContaining({ code: 'no-leader' }));
});
