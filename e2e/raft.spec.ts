/** The Raft view: the ring, the message sequence chart and the replicated log. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { lowStages, resizeStage } from './support/low-stages.ts';
import { test } from './support/swarm-page.ts';

test('killing the leader runs down the timers and shows the election as a sequence', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft');
  const status = page.locator('[data-raft-status]');
  await expect(status).toContainText('3 of 3 in contact');
  await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
  await expect(page.getByRole('button', { name: 'node1, Powered off' })).toBeVisible();
  await expect(status).toHaveText('No leader: 2 of 3 running, quorum is 2');

  const secondsLeft = async () => Number.parseFloat(await page.locator('[data-election-timer]').first().innerText());
  const before = await secondsLeft();
  await swarm.advance(4);
  await expect.poll(secondsLeft).toBeLessThan(before - 3);

  await swarm.advanceUntil('a new leader', ({ quorum }) => Boolean(quorum?.leader));
  const leader = await swarm.leader();
  await expect(page.getByRole('button', { name: `${leader}, Leader, term 3` })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Message sequence chart' }).getByRole('listitem')).toContainText([
    'node1: Powered off',
    `${leader}: Candidate, term 3`,
    new RegExp(`RequestVote, term 3.*from ${leader} to node1, lost`),
    'Vote granted',
    `${leader}: Leader, 2 of 3 votes`,
  ]);
  const { violations } = await new AxeBuilder({ page }).include('#stage').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);

  await page.getByRole('tab', { name: 'Replicated log' }).click();
  const row = page.getByRole('region', { name: 'Replicated log' }).getByRole('row', { name: /^node1/ });
  await expect(row).toContainText('No reply');
  await expect(row).not.toContainText('Term 3');
  await page.getByRole('button', { name: 'Start node1', exact: true }).click();
  await swarm.advance(15);
  await expect(page.getByRole('button', { name: 'node1, Follower, term 3' })).toBeVisible();
  await expect(row).toContainText('Term 3');
});

test('the view opens on the recent messages, and offers a move only for a selected manager', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft');
  await swarm.advance(3);
  const chart = page.getByRole('region', { name: 'Message sequence chart' });
  await expect(chart.getByRole('listitem').first()).toContainText('Heartbeat');
  await expect(chart).not.toContainText('Committed');
  const moves = page.getByRole('button', { name: /^(Time out|Write an entry)/ });
  await expect(moves).toHaveCount(0);
  await swarm.clickOn('machine:node2');
  await expect(moves).toHaveAccessibleName('Time out node2');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Hold messages' }).click();
  await expect(moves).toHaveCount(3);
});

test('a manager can be selected, has a context menu, and its links can be cut @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft');
  // A heartbeat opens its own card, so none may be on the link.
  const dots = page.locator('#stage [data-message]');
  for (let step = 0; step < 10 && (await dots.count()) > 0; step++) await swarm.advance(0.1);
  await expect(dots).toHaveCount(0);
  await page.locator('[data-link="node1 node3"]').click();
  await expect(page.getByRole('slider', { name: 'Delay' })).toBeVisible();
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.swarmscope.fault('link-cut', 'node1', 'node3'));
  await expect(page.locator('[data-link="node1 node3"]')).toHaveAttribute('data-state', 'cut');
  await swarm.clickOn('machine:node2', 'right');
  await page.getByRole('menuitem', { name: /^Disconnect/ }).click();
  await expect(swarm.object('machine:node2')).toContainText('Disconnected');
  await swarm.clickOn('machine:node3');
  await expect(swarm.selected).toContainText('node3');
});

for (const managers of [1, 3, 7]) {
  test(`nothing overlaps or is cut off with ${managers} managers @long`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open(`./?lens=raft&start=${managers}+0`);
    await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
    await swarm.advance(20);
    for (const size of laptopSizes) {
      await page.setViewportSize(size);
      await expectCleanLayout(page.getByRole('region', { name: 'Managers' }), `the ring at ${size.width}`);
      await expectCleanLayout(page.locator('#stage'), `the view at ${size.width}`, { mayScroll: true });
    }
    await page.setViewportSize(phoneSize);
    await expectCleanLayout(page.locator('#stage'), 'a phone', { mayScroll: true, smallestTarget: 44 });
  });
}

for (const managers of [3, 5]) {
  test(`a low view shows all ${managers} managers during an election @long`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open(`./?lens=raft&start=${managers}+0`);
    await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
    for (let number = 3; number <= managers; number++)
      await page.evaluate((name) => window.swarmscope.fault('link-cut', 'node2', name), `node${number}`);
    if (managers === 5) await page.getByRole('button', { name: 'Kill node5', exact: true }).click();
    await swarm.advanceUntil('an election', ({ machines }) => machines.some(({ raft }) => raft?.role === 'candidate'));
    const chart = page.getByRole('region', { name: 'Message sequence chart' });
    for (const { mayScroll, ...size } of lowStages) {
      const name = await resizeStage(page, size);
      await expectCleanLayout(page.getByRole('region', { name: 'Managers' }), `the ring at ${name}`, { mayScroll });
      await expectCleanLayout(page.locator('#stage'), `the view at ${name}`, { mayScroll: true });
      if (!mayScroll) await expect(chart.getByRole('listitem').last()).toBeInViewport();
    }
  });
}

test('all 7 managers are in sight between the terminal and the event log @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open('./?lens=raft&start=7+0');
  await swarm.openHistory();
  const ring = page.getByRole('region', { name: 'Managers' });
  await expectCleanLayout(ring, 'the ring above a low terminal');
  await swarm.enlargeTerminal();
  await expectCleanLayout(ring, 'the ring above a tall terminal');
  await page.getByRole('button', { name: 'Kill node1', exact: true }).press('Enter');
  await swarm.advance(5);
  await expectCleanLayout(ring, 'the ring without a leader');
  await expectCleanLayout(page.locator('#stage'), 'the view', { mayScroll: true });
  await expect(page.getByRole('region', { name: 'Message sequence chart' }).getByText('Powered off')).toBeInViewport();
});

const logScreens = [
  { name: 'a small projector', address: './?scene=far-behind', width: 1024, height: 768, fontSize: 14, least: 3 },
  {
    name: 'a laptop, beside a lesson',
    address: './?lesson=log-replication',
    width: 1366,
    height: 650,
    fontSize: 13,
    least: 4,
  },
];

for (const { name, address, width, height, fontSize, least } of logScreens) {
  test(`the log names the newest entries of each manager on ${name} @long`, async ({ swarm }) => {
    const { page } = swarm;
    await page.setViewportSize({ width, height });
    await swarm.open(address);
    await expect(page.locator('[data-raft-status]')).toContainText('3 of 3 in contact');
    if (address.includes('lesson')) {
      await page.getByRole('tab', { name: 'Replicated log' }).click();
      await swarm.enlargeTerminal();
    }
    const table = page.getByRole('region', { name: 'Replicated log' }).getByRole('table');
    await expect(table).toBeInViewport({ ratio: 0.99 });
    for (const manager of ['node1', 'node2', 'node3']) {
      const entries = table.getByRole('row', { name: new RegExp(`^${manager}`) }).locator('[data-hint$="(Applied)"]');
      await expect(entries.nth(least - 1)).toBeInViewport({ ratio: 0.99 });
    }
    const unreadable = await table
      .locator('[data-term] > b, [data-term], th > b')
      .evaluateAll(
        (parts, least) =>
          parts
            .filter(
              (part) => part.scrollWidth > part.clientWidth || parseFloat(getComputedStyle(part).fontSize) < least,
            )
            .map((part) => part.textContent),
        fontSize,
      );
    expect(unreadable).toEqual([]);
  });
}

test('the log names an entry that an isolated leader could not commit, also after it is powered off @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft&start=3+0');
  await swarm.advance(5);
  await page.evaluate(() => window.swarmscope.fault('cable-cut', 'node1'));
  await swarm.run('node1', 'docker service create -d --name red nginx:1.26');
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advanceUntil('a new leader', ({ quorum }) => Boolean(quorum?.leader));
  await page.getByRole('tab', { name: 'Replicated log' }).click();
  const log = page.getByRole('region', { name: 'Replicated log' });
  await expect(log).toContainText(/The logs differ at \d+: “red created” from term 2, “new leader” from term \d+\./);
  await expect(
    log.getByRole('row', { name: /^node1/ }).locator('[data-hint="red created (Not committed)"]'),
  ).toBeVisible();
});
