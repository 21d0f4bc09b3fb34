/** Selecting objects in the Overview, and acting on the selected node or container by mouse and by keyboard. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

/** Returns the first task that should run on a node. */
async function taskOn(swarm: SwarmPage, node: string) {
  const task = (await swarm.desiredTasks()).find((row) => row.machine === node);
  if (!task) throw new Error(`nothing runs on ${node}`);
  return { ...task, name: `${task.serviceName}.${task.slot}` };
}

test('the selection shows in the picture and the inspector @long', async ({ swarm }) => {
  const { page, inspector, selected } = swarm;
  await swarm.open();
  await swarm.openHistory();
  const task = await taskOn(swarm, 'node4');
  const marked = swarm.stage.locator('.wired [data-highlight]');
  await swarm.painted();

  await swarm.clickOn('machine:node2');
  await expect(selected).toHaveText('node2');
  await expect(swarm.selectButton('node2, ')).toHaveAttribute('aria-pressed', 'true');

  await swarm.clickOn(`task:${task.id}`);
  await expect(selected).toHaveText(task.name);
  await expect(swarm.object(`task:${task.id}`)).toHaveAttribute('data-highlight', 'selected');
  await inspector.getByRole('tab', { name: 'JSON' }).click();
  await expect(inspector.getByRole('region', { name: /^JSON/ })).toContainText(`"ID": "${task.id}"`);
  await inspector.getByRole('tab', { name: 'Details' }).click();
  await inspector.getByRole('button', { name: 'node4', exact: true }).click();
  await expect(swarm.card('node4')).toHaveAttribute('data-highlight', 'selected');

  await swarm.object(`service:${task.serviceId}`).click();
  await expect(inspector.getByText('6 of 6 running')).toBeVisible();
  await expect(marked).toHaveCount(6);
  await swarm.stage.locator('[data-ref^="network:"]').click();
  await expect(selected).toHaveText('ingress');

  await page.keyboard.press('Escape');
  await page.mouse.move(10, 10);
  await expect(marked).toHaveCount(0);
});

test('a terminal row and its task highlight each other @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const task = await taskOn(swarm, 'node1');
  const tile = swarm.object(`task:${task.id}`);
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service ps web');
  await swarm.advance(1);
  await terminal.waitForPrompt();
  const row = terminal.box.locator('.xterm-rows > div', { hasText: new RegExp(`${task.name}\\b`) });
  const at = (await row.boundingBox())!;
  await page.mouse.move(at.x + 200, at.y + at.height / 2);
  await expect(tile).toHaveAttribute('data-highlight', 'hovered');
  await page.mouse.move(10, 10);
  await expect(tile).not.toHaveAttribute('data-highlight');

  // xterm replaces a row's cells whenever it draws, so the cell is found and read in one step.
  const background = () => row.evaluate((line) => getComputedStyle(line.querySelector('span')).backgroundColor);
  const plain = await background();
  await swarm.selectButton(`${task.name}, `).hover();
  await expect.poll(background).not.toBe(plain);
  await page.mouse.move(10, 10);
  await expect.poll(background).toBe(plain);
});

test('a task has a context menu, and a double click on a node opens its terminal @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const task = await taskOn(swarm, 'node4');
  await swarm.clickOn(`task:${task.id}`, 'right');
  await expect(page.getByRole('menu').getByRole('menuitem')).toHaveText([
    /Call/,
    /Shell/,
    /Logs/,
    /Kill container/,
    /Move/,
    /Crash with exit code 1/,
  ]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();

  // The first click opens the inspector, which moves another card under the pointer.
  await swarm.selectButton('node3, ').dblclick({ delay: 50 });
  await expect(swarm.hostButton).toContainText('node3');
  await expect(swarm.selected).toHaveText('node3');
});

test('the arrow keys go from node to node @long', async ({ swarm }) => {
  const { page, selected } = swarm;
  await swarm.open();
  const steps = [
    ['ArrowRight', 1],
    ['ArrowRight', 2],
    ['ArrowDown', 3],
    ['ArrowLeft', 2],
    ['ArrowUp', 1],
    ['ArrowUp', 5],
  ] as const;
  for (const [key, node] of steps) {
    await page.keyboard.press(key);
    await expect(selected).toHaveText(`node${node}`);
  }
  await page.keyboard.press('Alt+t');
  await expect(swarm.terminal('node5').input).toBeFocused();
});

test('drain and promote run their docker commands, and the card follows @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = swarm.terminal('node1');
  await swarm.clickOn('machine:node4');
  await swarm.actionButton('Drain').click();
  await terminal.expectText('docker node update --availability drain node4');
  await swarm.advance(20);
  await expect(swarm.card('node4')).toContainText('Drain');
  const shown = await swarm.tasksShown();
  expect(shown.node4).toEqual([]);
  expect(
    Object.values(shown)
      .flat()
      .filter((tile) => tile.endsWith('Running')),
  ).toHaveLength(6);

  await page.keyboard.press('Alt+d');
  await terminal.expectText('docker node update --availability active node4');
  await swarm.advance(2);
  await expect(swarm.card('node4')).not.toContainText('Drain');

  await swarm.actionButton('Promote').click();
  await terminal.expectText('docker node promote node4');
  await swarm.advance(10);
  await expect(swarm.raftTitle).toContainText('4 of 4 managers, quorum 3');
  await expect(swarm.selectButton('node4, Manager')).toBeVisible();

  await page.keyboard.press('Alt+p');
  await terminal.expectText('docker node demote node4');
  await swarm.advance(10);
  await expect(swarm.raftTitle).toContainText('3 of 3 managers, quorum 2');
});

test('faults print the commands that they stand for @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = swarm.terminal('node1');
  await swarm.clickOn('machine:node5');
  await swarm.actionButton('Kill node').click();
  await terminal.expectText('docker-machine kill node5');
  await expect(swarm.actionButton('Start daemon')).toHaveAttribute('aria-disabled', 'true');
  await swarm.page.keyboard.press('Alt+k');
  await terminal.expectText('docker-machine start node5');
  await swarm.advance(10);
  await swarm.actionButton('Restart daemon').click();
  await terminal.expectText('docker-machine ssh node5 sudo systemctl restart docker');
  await swarm.advance(20);
  await expect(swarm.selectButton('node5, Worker')).toBeVisible();
});

test('a task killed by keyboard keeps the focus, and is replaced after the restart delay of 5 s @long', async ({
  swarm,
}) => {
  await swarm.open();
  const task = await taskOn(swarm, 'node4');
  await swarm.selectButton(`${task.name}, `).focus();
  await swarm.page.keyboard.press('Tab');
  await expect(swarm.stage.getByRole('button', { name: `Kill ${task.name}`, exact: true })).toBeFocused();
  await swarm.page.keyboard.press('Enter');
  await swarm.terminal('node1').expectText(`docker kill ${task.name}`);
  await swarm.advance(3);
  await expect(swarm.selectButton(`${task.name}, Failed`)).toBeFocused();
  await expect(swarm.selectButton(`${task.name}, Waiting to start`)).toBeVisible();
  await swarm.advance(4);
  await expect(swarm.selectButton(`${task.name}, Running`)).toBeVisible();
  await swarm.advance(4);
  await expect(swarm.selectButton(`${task.name}, `)).toHaveCount(1);
});

test("a standalone container is shown on its node's card, and can be selected and killed @long", async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node4', 'docker run -d --name lone redis:7');
  await swarm.selectButton('lone, Running').click();
  await expect(swarm.selected).toHaveText('lone');
  await swarm.card('node4').getByRole('button', { name: 'Kill lone' }).click();
  await swarm.terminal('node1').expectText('docker kill lone');
  await swarm.advance(2);
  await expect(swarm.selectButton('lone, Exited (137)')).toBeVisible();
});
