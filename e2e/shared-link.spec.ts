/** A link to a moment, opened in another page. */
import { expect } from '@playwright/test';
import { SwarmPage, test } from './support/swarm-page.ts';

test('a shared link opens the same moment in another page, which continues from there @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node2');
  await terminal.enter('docker service scale -d web=4');
  await swarm.advance(0.5);
  await terminal.expectText('web scaled to 4');
  await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
  await expect(swarm.card('node1')).toContainText('Powered off');
  await swarm.advance(12.3);
  await swarm.view('Raft').click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const link = await page.getByLabel('Link to this cluster').inputValue();
  expect(link.length).toBeLessThan(2000);

  const other = new SwarmPage(await context.newPage());
  await other.openRunning(link);
  await other.painted();
  expect(await other.snapshot()).toEqual(await swarm.snapshot());
  await expect(other.view('Raft')).toHaveAttribute('aria-selected', 'true');
  for (const each of [swarm, other]) await each.advance(40);
  expect(await other.snapshot()).toEqual(await swarm.snapshot());
  expect(other.errors).toEqual([]);

  // A truncated link is reported, and a cluster still opens.
  await other.page.goto('about:blank');
  await other.openRunning(link.slice(0, -30));
  await expect(other.page.getByRole('alert')).toContainText('This link is broken');
  expect((await other.snapshot()).machines).toHaveLength(5);
});
