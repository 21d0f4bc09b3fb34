/** The main job from end to end: one click kills the leader, and its story leads through the election and the rescheduling to a recap. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('one click on "Kill the leader" reaches a recap at a readable pace, and a command typed afterwards works', async ({
  swarm,
}) => {
  test.setTimeout(120_000);
  const { page, caption } = swarm;
  await swarm.openRunning();
  await expect(caption).toHaveText(
    'A swarm of 5 nodes runs the web service. The leader keeps 6 tasks (containers) running, but what happens when it fails?',
  );
  const picture = page.getByRole('tabpanel', { name: 'The swarm' });
  const box = await picture.boundingBox();
  const captions = await caption.evaluateHandle((status) => {
    const texts = [];
    const note = () => texts.push(status.textContent.replaceAll('\u00a0', ' '));
    new MutationObserver(note).observe(status, { subtree: true, childList: true, characterData: true });
    return texts;
  });

  // This test is about wall time, so it lets the page play.
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  const clickedAt = Date.now();
  await page.getByRole('button', { name: 'Replay' }).waitFor({ timeout: 90_000 });
  expect(Date.now() - clickedAt).toBeGreaterThan(10_000);

  const leader = await swarm.leader();
  // The last caption comes once the requests to node1 have timed out.
  await expect
    .poll(() => captions.jsonValue(), { timeout: 15_000 })
    .toEqual(
      expect.arrayContaining(
        [
          /^node1 is powered off\.\s*$/,
          /^The other managers expect a heartbeat from the leader\./,
          /timed out and started an election/,
          new RegExp(`^${leader} is the new leader\\.`),
          /cannot know yet which nodes are alive/,
          /^The leader waits before it gives up on node1\./,
          /^node1 is marked Down/,
          /^The scheduler places .* on node\d/,
          new RegExp(`^All services run normally without node1\\. ${leader} is the new leader`),
        ].map((text) => expect.stringMatching(text)),
      ),
    );
  expect(await picture.boundingBox(), 'the picture has not moved').toEqual(box);
  const tasks = await swarm.desiredTasks('web');
  expect(tasks.filter(({ state, machine }) => state === 'running' && machine !== 'node1')).toHaveLength(6);

  // The terminal has moved to a live manager by itself.
  await page.locator('.xterm:visible').click();
  await page.keyboard.type('docker node ls\n');
  const terminal = swarm.terminal('node2');
  await terminal.expectText(new RegExp(`${leader} +Ready +Active +Leader`));
  await terminal.expectText(/node1 +Down +Active +Unreachable/);
});

test('a typed service survives the loss of the leader, and the node comes back by a click @medium', async ({
  swarm,
}) => {
  const { page, caption } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service create --name shop --replicas 5 -p 8080:80 nginx:1.26');
  await swarm.advance(30);
  await terminal.expectText(/verify: Service \w+ converged/);
  await expect(caption).toContainText('shop was deployed. 5 new tasks started.');
  const lost = (await swarm.desiredTasks()).filter(({ machine }) => machine === 'node1');
  expect(lost.length).toBeGreaterThan(2);

  await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
  await expect(caption).toContainText('node1 is powered off.');
  // Followers wait for at least 10 ticks of a second, and tasks stay until their node is marked Down.
  await swarm.advance(8);
  expect((await swarm.snapshot()).quorum.leader).toBeNull();
  await swarm.advance(17);
  const early = (await swarm.snapshot()).tasks;
  for (const { id } of lost) expect(early.find((task) => task.id === id)).toMatchObject({ successor: null });
  await swarm.advance(45);
  expect((await swarm.snapshot()).services.map(({ running }) => running)).toEqual([6, 5]);

  await page.getByRole('button', { name: 'Start node1', exact: true }).click();
  await expect(caption).toContainText('node1 is back.');
  await swarm.advance(30);
  await expect(caption).toContainText('node1 has rejoined as a follower. Nothing is rebalanced');
  expect(await swarm.node('node1')).toMatchObject({ state: 'ready', manager: { reachability: 'reachable' } });
});
