/** The Raft view. */
import { seriousFindings } from '../support/axe.ts';
import { button, expect, test } from './warm-page.ts';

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
  await button(page, 'Hold messages').click();
  await expect(moves).toHaveCount(3);
  expect(await seriousFindings(swarm, '#stage')).toEqual([]);
});
