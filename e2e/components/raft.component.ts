/** The Raft view: the ring, the message sequence chart, the replicated log, and Raft by hand. */
import type { Page } from '@playwright/test';
import { axeFindings, seriousFindings } from '../support/axe.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { lowStages, resizeStage } from '../support/low-stages.ts';
import { button, expect, test } from './warm-page.ts';

test('killing the leader runs down the timers and shows the election as a sequence', async ({ swarm, page }) => {
  await swarm.show({ view: 'Raft' });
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
  expect(await seriousFindings(swarm, '#stage')).toEqual([]);

  await page.getByRole('tab', { name: 'Replicated log' }).click();
  const row = page.getByRole('region', { name: 'Replicated log' }).getByRole('row', { name: /^node1/ });
  await expect(row).toContainText('No reply');
  await expect(row).not.toContainText('Term 3');
  await page.getByRole('button', { name: 'Start node1', exact: true }).click();
  await swarm.advance(15);
  await expect(page.getByRole('button', { name: 'node1, Follower, term 3' })).toBeVisible();
  await expect(row).toContainText('Term 3');
});

test('the view opens on the recent messages, and offers a move only for a selected manager', async ({
  swarm,
  page,
}) => {
  await swarm.show({ view: 'Raft' });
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

test('nothing overlaps or is cut off with seven managers', async ({ swarm, page }) => {
  await swarm.show({ view: 'Raft', start: '7+0' });
  await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
  await swarm.advance(20);
  for (const size of laptopSizes) {
    await swarm.resize(size);
    await expectCleanLayout(page.getByRole('region', { name: 'Managers' }), `the ring at ${size.width}`);
    await expectCleanLayout(page.locator('#stage'), `the view at ${size.width}`, { mayScroll: true });
  }
  await swarm.resize(phoneSize);
  await expectCleanLayout(page.locator('#stage'), 'a phone', { mayScroll: true, smallestTarget: 44 });
});

test('a low view shows all five managers during an election', async ({ swarm, page }) => {
  await swarm.show({ view: 'Raft', start: '5+0' });
  await swarm.fault('power-off', 'node1');
  for (const name of ['node3', 'node4', 'node5']) await swarm.fault('link-cut', 'node2', name);
  await swarm.fault('power-off', 'node5');
  await swarm.advanceUntil('an election', ({ machines }) => machines.some(({ raft }) => raft?.role === 'candidate'));
  const chart = page.getByRole('region', { name: 'Message sequence chart' });
  for (const { mayScroll, ...size } of lowStages) {
    const name = await resizeStage(page, size);
    await expectCleanLayout(page.getByRole('region', { name: 'Managers' }), `the ring at ${name}`, { mayScroll });
    await expectCleanLayout(page.locator('#stage'), `the view at ${name}`, { mayScroll: true });
    if (!mayScroll) await expect(chart.getByRole('listitem').last()).toBeInViewport();
  }
});

test('a written entry is counted, committed, and stays in sight after an election', async ({ swarm, page }) => {
  await swarm.show({ view: 'Raft' });
  await page.getByRole('tab', { name: 'Replicated log' }).click();
  const log = page.getByRole('region', { name: 'Replicated log' });
  await page.evaluate(async () => {
    await window.swarmscope.fault('raft-hold');
    await window.swarmscope.fault('raft-write', 'node1');
    await window.swarmscope.fault('raft-deliver', 'node1', 'node2');
  });
  const uncommitted = log.getByRole('cell', { name: 'x = 1 Term 2 Not committed' });
  await expect(uncommitted).toHaveCount(2);
  await expect(log.getByRole('cell', { name: 'all equal' })).toHaveCount(3);
  await expect(log).toContainText('node1 knows of 1 copy');
  const index = Number(await uncommitted.first().getAttribute('data-log-index'));
  expect(await axeFindings(swarm, '[data-view="raft"] table')).toEqual([]);

  await swarm.fault('raft-deliver', 'node2', 'node1');
  await expect(uncommitted).toHaveCount(1);
  await expect(log).toContainText(`committed to ${index}`);
  await expect(log.getByRole('rowheader', { name: /^node2/ })).toContainText(`${index}/${index + 1}`);

  await swarm.fault('raft-release');
  await swarm.fault('power-off', 'node1');
  await swarm.advanceUntil('a new leader', ({ quorum }) => Boolean(quorum?.leader));
  await expect(log).toContainText('new leader');
  await expect(log.getByText('x = 1')).toHaveCount(3);
});

async function press(page: Page, ...names: (string | RegExp)[]) {
  for (const name of names) await button(page, name).click();
}

test('held messages elect a second leader, Undo takes that back, and leaving resumes the cluster', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.show({ view: 'Raft', start: '3+0' });
  await swarm.advance(3);
  await press(page, 'Hold messages', 'Time out node3', 'Vote for me, from node3 to node2');
  await expect(page.getByRole('region', { name: 'RequestVote, node3 to node2' })).toContainText(
    'term3candidateIdnode3',
  );
  await press(page, 'Deliver');
  await expect(page.locator('[data-decision="node2"]')).toHaveText('I just heard node1');
  expect(await seriousFindings(swarm, 'main')).toEqual([]);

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

test('a vote that has arrived is opened in the chart by keyboard, and dropped in a new branch', async ({
  swarm,
  page,
}) => {
  await swarm.show({ view: 'Raft', start: '3+0' });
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
