/** Raft by hand: timing out, writing, and holding, opening and dropping messages. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function press(page: Page, ...names: (string | RegExp)[]) {
  for (const name of names) await button(page, name).click();
}

test('held messages elect a second leader, Undo takes that back, and leaving resumes the cluster', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft&start=3+0');
  await swarm.advance(3);
  await press(page, 'Hold messages', 'Time out node3', 'Vote for me, from node3 to node2');
  await expect(page.getByRole('region', { name: 'RequestVote, node3 to node2' })).toContainText(
    'term3candidateIdnode3',
  );
  await press(page, 'Deliver');
  await expect(page.locator('[data-decision="node2"]')).toHaveText('I just heard node1');
  const { violations } = await new AxeBuilder({ page }).include('main').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);

  await press(page, 'Undo', '+10 s', 'Vote for me, from node3 to node2', 'Deliver');
  await expect(page.getByRole('region', { name: 'Decisions' })).toContainText('node2 votes for node3');
  await button(page, 'Vote granted, from node2 to node3').press('Enter');
  await expect(button(page, 'Deliver')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /, Leader, term/ })).toHaveCount(2);
  await expect(page.locator('[data-held]:focus')).toHaveCount(1);

  await press(page, 'Write an entry on node3');
  await expect(page.getByRole('dialog')).toContainText('one entry at a time');
  await page.keyboard.press('Escape');
  await button(page, 'Undo').dblclick();
  await expect(button(page, 'node2, Follower, term 2')).toBeVisible();
  await press(page, 'Hold messages');
  await expect(page.locator('[data-raft-status]')).toBeVisible();
  await swarm.advance(60);
  await expect(page.locator('[data-raft-status]')).toContainText('3 of 3 in contact');
});

test('a vote that has arrived is opened in the chart by keyboard, and dropped in a new branch @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft&start=3+0');
  await press(page, 'Kill node1');
  await swarm.advanceUntil('a new leader', ({ quorum }) => (quorum?.leader ?? 'node1') !== 'node1');
  const leader = await swarm.leader();
  await button(page, /^RequestVote, term 3/)
    .last()
    .press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toContainText(`voteGrantedtrue${leader} has 2 votes, a majority.`);
  await press(page, 'Drop');
  await expect(button(page, /^Vote granted.*lost$/)).toBeVisible();
  await swarm.advance(2);
  await expect(page.locator('[data-raft-status]')).toContainText('1 vote, needs 2');
});

test('a message in flight is opened on the ring @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft&start=2+0');
  await page.evaluate(() => window.swarmscope.fault('link-quality', 'node1', 'node2', { delayMs: 200 }));
  await press(page, 'node1, Leader, term 2', 'Write an entry on node1');
  await page.keyboard.press('Escape');
  await expect.poll(async () => (await swarm.snapshot()).lastWritten).toBe(1);
  await swarm.advance(0.1);
  await page.locator('[data-message="append"]').filter({ hasText: 'AppendEntries' }).click();
  await expect(page.getByRole('dialog')).toContainText('x = 1');
  await press(page, 'Drop');
  await expect(page.locator('[data-message="append"]')).toHaveAttribute('data-lost');
});

test("the view offers five managers with the paper's timing, on one scale @long", async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft');
  await press(page, 'Hold messages');
  await expect(button(page, 'Undo')).toBeVisible();
  await press(page, /^3 managers/);
  await page.getByRole('menuitem', { name: '5 managers' }).last().click();
  await expect(button(page, '+150 ms')).toBeVisible();
  const timers = page.locator('[data-election-timer]');
  await expect(timers).toHaveText([/ms/, /ms/, /ms/, /ms/]);
  for (const timer of await timers.all()) {
    const arc = await timer.locator('../..').locator('[stroke-dasharray]').getAttribute('stroke-dasharray');
    const [steps, length] = arc!.split(' ').map(Number);
    expect(Math.abs((steps! / length!) * 300 - Number.parseFloat(await timer.innerText()))).toBeLessThan(1.5);
  }
});

test('a typed command runs during a hold, and waits for its commit @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?lens=raft');
  await press(page, 'Hold messages');
  await expect(button(page, 'Undo')).toBeVisible();
  await page.locator('.xterm').click();
  await page.keyboard.type('docker service scale -d web=8\n');
  await expect(button(page, /^Append/)).toHaveCount(2);
  await press(page, 'Deliver all', 'Deliver all');
  await expect(page.locator('.xterm')).toContainText('web scaled to 8');
});
