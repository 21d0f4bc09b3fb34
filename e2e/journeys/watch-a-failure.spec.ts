/** The leader is killed, its story is told, and time goes back and forth. */
import { expect } from '@playwright/test';
import { ActivityPage } from '../support/activity-page.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';
import { staleText, translatePage } from '../support/translator.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const button = (swarm: SwarmPage, name: string | RegExp) => swarm.page.getByRole('button', { name });

const faultRow = (swarm: SwarmPage) => swarm.inspector.getByRole('button', { name: /You powered off node1/ });

const branches = (swarm: SwarmPage) => swarm.page.evaluate(() => window.swarmscope.branches());

const power = async (swarm: SwarmPage) => (await swarm.snapshot()).machines.map((machine) => machine.power);

/** Advances 12 s, powers the leader off and advances another 30 s. Returns the time of the power cut. */
async function loseLeader(swarm: SwarmPage): Promise<number> {
  await swarm.open();
  await swarm.advance(12);
  const { now } = await swarm.snapshot();
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(30);
  await swarm.painted();
  return now;
}

test('one click on "Kill the leader" reaches a recap at a readable pace, and a command typed afterwards works', async ({
  swarm,
}) => {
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

test('a typed service survives the loss of the leader, and the node comes back by a click', async ({ swarm }) => {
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

test('an election can be dragged and stepped through in both directions', async ({ swarm }) => {
  const { page, timeBar } = swarm;
  await swarm.open('./?paused');
  const track = timeBar.getByRole('slider', { name: 'Playhead' });
  const place = await track.boundingBox();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  const steps = timeBar.getByRole('list', { name: 'Steps' });
  await expect(steps.locator('[aria-current]')).toHaveText('Leader fails');
  await swarm.advance(70);
  const election = steps.getByRole('listitem').filter({ hasText: /^Election \d+ ms$/ });
  const failure = steps.getByRole('listitem').filter({ hasText: 'Leader fails' });
  await expect(failure, 'a label far from the playhead waits').toHaveCSS('opacity', '0');
  await track.hover();
  await expect(failure).toHaveCSS('opacity', '1');
  const box = await election.boundingBox();
  expect(box.width).toBeGreaterThanOrEqual(100);

  const now = async () => (await swarm.snapshot()).now;
  const votesAfter = async (move) => {
    const before = await now();
    await move();
    await expect.poll(now).not.toBe(before);
    await swarm.painted();
    const votes = swarm.stage.locator('[data-flight=vote]');
    await expect(votes.first()).toBeAttached();
    return votes.evaluateAll((all) => all.map((vote) => Math.round(vote.getBoundingClientRect().x)));
  };
  const pointAt = (share) => page.mouse.move(box.x + share * box.width, box.y + box.height / 2);
  await pointAt(0);
  await page.mouse.down();
  const dragged = [];
  for (const share of [0.65, 0.75, 0.85, 0.75, 0.65]) dragged.push(String(await votesAfter(() => pointAt(share))));
  await page.mouse.up();
  expect(new Set(dragged).size).toBe(3);
  expect(dragged).toEqual(dragged.toReversed());
  await expect(election).toHaveAttribute('aria-current', 'step');
  await expect(timeBar.getByRole('button', { name: 'Back to now' })).toBeVisible();
  await expect(swarm.speedButton).toHaveAccessibleName(/Slow motion/);
  expect([await track.boundingBox(), await election.boundingBox()]).toEqual([place, box]);

  const request = await votesAfter(() => timeBar.getByRole('button', { name: 'Step back' }).click());
  const reply = await votesAfter(() => timeBar.getByRole('button', { name: 'Step forward' }).click());
  await expect(swarm.stage.locator('[data-flight=vote]').getByText('Vote granted')).toBeVisible();
  expect(await votesAfter(() => page.keyboard.press('PageUp'))).toEqual(request);
  expect(await votesAfter(() => page.keyboard.press('PageDown'))).toEqual(reply);
});

test('keys go back in time, and acting in the past begins a branch', async ({ swarm, page }) => {
  const off = await loseLeader(swarm);
  const newest = (await swarm.snapshot()).now;

  await test.step('keys step around the power cut', async () => {
    await swarm.blur();
    await page.keyboard.press('Alt+<');
    await expect.poll(async () => (await swarm.snapshot()).now).toBe(off);
    expect(await power(swarm)).toEqual([true, true, true, true, true]);
    await expect(swarm.card('node1')).toContainText('Leader');
    // Step forward again, event by event.
    await page.keyboard.press('Alt+.');
    await expect.poll(() => power(swarm)).toEqual([false, true, true, true, true]);
    await expect(swarm.card('node1')).toContainText('Powered off');
    await page.keyboard.press('Alt+,');
    await expect.poll(() => power(swarm)).toEqual([true, true, true, true, true]);
    await page.keyboard.press('Alt+n');
    await expect.poll(async () => (await swarm.snapshot()).now).toBe(newest);
  });

  await test.step('an event leads to its moment', async () => {
    await swarm.openHistory();
    await swarm.inspector.getByRole('searchbox').fill('You powered off');
    await faultRow(swarm).first().click();
    await button(swarm, 'Just before it').click();
    await expect.poll(async () => (await swarm.snapshot()).now).toBe(off);
    expect((await power(swarm))[0]).toBe(true);
    await button(swarm, 'Go to this event').click();
    await expect.poll(async () => (await power(swarm))[0]).toBe(false);

    await button(swarm, 'Back to now').click();
    await expect.poll(async () => (await swarm.snapshot()).now).toBe(newest);
  });

  await test.step('acting in the past begins a branch, and the other one is kept', async () => {
    await page.evaluate((moment) => window.swarmscope.time.look(moment), off / 1e6 - 3);
    await page.evaluate(() => window.swarmscope.run('node1', 'docker service scale -d web=3'));
    await swarm.advance(40);
    await swarm.painted();
    expect(await power(swarm)).toEqual([true, true, true, true, true]);
    expect((await swarm.snapshot()).services[0]).toMatchObject({ desired: 3, running: 3 });
    // Events of the other branch do not appear in this one.
    await swarm.openHistory();
    await swarm.inspector.getByRole('searchbox').fill('You powered off');
    await swarm.painted();
    await expect(faultRow(swarm)).toHaveCount(0);

    await button(swarm, 'Show branch 1').click();
    await expect.poll(() => power(swarm)).toEqual([false, true, true, true, true]);
    expect((await swarm.snapshot()).now).toBe(newest);
    await expect(faultRow(swarm).first()).toBeVisible();
    const known = await branches(swarm);
    expect(known[1]!.from!.branch).toBe(1);
    expect(known[1]!.from!.at).toBeCloseTo(off / 1e6 - 3, 6);
    await expect(button(swarm, 'Show branch 2')).toBeVisible();
  });
});

test('Undo names a fault and takes it back for good, and so does Ctrl+Z with Start over', async ({ swarm, page }) => {
  const activities = new ActivityPage(swarm);
  const { undo, redo } = activities;
  await swarm.open();
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await swarm.run('node1', 'docker service create -d --name mine nginx:1.26');
  await page.getByRole('button', { name: 'Kill node3' }).click();
  await swarm.advance(20);
  await expect(undo).toHaveAccessibleName('Undo: kill node3');
  await undo.click();
  await expect(redo).toHaveAccessibleName('Redo: kill node3');
  await swarm.advance(30);
  expect(await activities.poweredOff()).toEqual([]);
  expect(await page.evaluate(() => window.swarmscope.branches())).toHaveLength(1);
  await page.keyboard.press('Control+Shift+z');
  await expect.poll(() => activities.poweredOff()).toEqual(['node3']);

  await swarm.more('Start over');
  await expect(undo).toHaveAccessibleName('Undo: start over');
  expect(await activities.services()).toEqual(['web']);
  await page.keyboard.press('Control+z');
  await expect(redo).toHaveAccessibleName('Redo: start over');
  expect([await activities.services(), await activities.poweredOff()]).toEqual([['mine', 'web'], ['node3']]);
});

test('the dialog creates the scenarios that it names, and a custom size', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node2');
  await swarm.scenarioButton.click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await expect(dialog.getByRole('list', { name: 'Scenarios' }).getByRole('listitem')).toHaveText([
    /^A first swarm/,
    /^My app/,
    /^Voting app/,
    /^Drupal/,
    /^Blog/,
    /^Microservices/,
    /^Blank hosts/,
    /^No machines/,
    /^Docker's Swarm tutorial/,
    /^1 manager, 2 workers/,
    /^3 managers, 2 workers/,
    /^5 managers, 5 workers/,
    /^Another size/,
  ]);
  await expect(dialog.getByRole('button', { name: /^A first swarm/ })).toHaveAttribute('aria-current', 'true');
  await dialog.getByRole('button', { name: /^5 managers, 5 workers/ }).click();
  await expect(dialog).toBeHidden();
  await expect(swarm.scenarioButton).toHaveText(/^5 managers, 5 workers/);
  await expect(swarm.raftTitle).toContainText('5 of 5 managers');
  await expect(swarm.card('node10')).toContainText('Worker');
  await expect(swarm.selected, 'the selection went with the old cluster').toBeHidden();
  await swarm.terminal('node1').waitForPrompt();

  await swarm.scenarioButton.click();
  await dialog.getByRole('button', { name: /^Another size/ }).click();
  await dialog.getByRole('spinbutton', { name: 'Nodes', exact: true }).fill('1001');
  await dialog.getByRole('button', { name: 'Create cluster', exact: true }).click();
  await expect(dialog.getByRole('alert')).toHaveText('A simulated cluster can have 1 to 1,000 nodes.');
  await dialog.getByRole('spinbutton', { name: 'Nodes', exact: true }).fill('7');
  await dialog.getByRole('spinbutton', { name: 'Managers' }).fill('1');
  await dialog.getByRole('spinbutton', { name: 'Replicas of web' }).fill('21');
  await dialog.getByRole('button', { name: 'Create cluster', exact: true }).click();
  await expect(dialog).toBeHidden();
  await expect(swarm.stage.locator('.node-status', { hasText: /Leader|Manager/ })).toHaveText(['Leader']);
  await expect(swarm.card('node7')).toContainText('Worker');
  expect((await swarm.snapshot()).services).toMatchObject([{ name: 'web', running: 21 }]);

  await swarm.scenarioButton.click();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test("under the browser's translator, every caption up to the recap is current", async ({ swarm, page }) => {
  await swarm.open('./?paused');
  await swarm.selectButton('node2').click();
  const removeChild = () => page.evaluate(() => String(Node.prototype.removeChild));
  expect(await removeChild()).toContain('[native code]');
  await translatePage(page);
  await page.getByRole('button', { name: 'KILL THE LEADER', exact: true }).click();
  await expect(swarm.hostButton).toHaveText('node2');
  const captions = new Set<string>();
  for (let step = 0; step < 9; step++) {
    await swarm.advance(8);
    await expect(swarm.caption).toHaveText(/^[^a-z]+$/);
    for (const panel of [page.locator('[data-caption]'), swarm.inspector]) expect(await staleText(panel)).toBeNull();
    captions.add(await swarm.caption.innerText());
  }
  expect(captions.size).toBeGreaterThan(3);
  await expect(page.getByRole('button', { name: 'Replay' })).toBeVisible();
  await expect(page.locator(':is([data-overview], .xterm, code, #inspector-title) font')).toHaveCount(0);
});
