/** A lesson's step speaks alone, and leaves the picture the room that its text and its terminal do not need. */
import { expect } from '@playwright/test';
import { CONTROL_LABELS } from '../src/course/steps/control-labels.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';
import { TerminalPane } from './support/terminal-pane.ts';

const block = (name: string, text: string): string => `\n\n\`\`\`${name}\n${text}\n\`\`\``;
const lesson = (...steps: string[]): string =>
  `---\ntitle: Own\nstart: first-swarm\n---\n${steps.map((step, at) => `\n## Step ${at}\n\nSee the tasks.${step}\n`).join('')}`;

const LIST = block('do', 'node1: docker node ls');
const CHALLENGE = block('step', 'kind: challenge') + block('goals', '- { say: Done, check: { typed: whoami } }');

test.use({ viewport: { width: 1366, height: 650 } });

test('the terminal rises for the output, unless the step has named its rows', async ({ swarm, page }) => {
  const [column, terminal] = [new LessonColumn(swarm), new TerminalPane(page, 'node1')];
  const picture = async () => (await page.locator('#stage').boundingBox())!.height;
  await column.openOwn(lesson(LIST, block('step', 'rows: 4') + block('do', 'node1: seq 9')));
  await terminal.waitForPrompt();
  const height = await picture();
  await column.region.locator('[data-move]').click();
  await terminal.expectText(/docker node ls\nID.*node5.*\$$/s);
  expect(await picture()).toBe(height);
  await column.next.press('Enter');
  await column.region.locator('[data-move]').press('Enter');
  await expect.poll(() => terminal.lines()).toEqual(['7', '8', '9', terminal.prompt]);
  await terminal.enter('seq 6');
  await terminal.expectText(/seq 6\n1\n.*6\n.*\$$/s);
});

test('the prompt is in sight when the terminal returns with fewer rows @long', async ({ swarm, page }) => {
  const [column, terminal] = [new LessonColumn(swarm), new TerminalPane(page, 'node1')];
  const [long, short] = [block('step', 'rows: 9'), block('step', 'rows: 6')];
  await column.openOwn(lesson(long + block('do', 'node1: seq 30'), block('step', 'panels: []'), short + LIST));
  await column.region.locator('[data-move]').click();
  await terminal.expectText(/30\n.*\$$/);
  for (const title of ['Step 1', 'Step 2']) {
    await column.next.press('Enter');
    await expect(column.step).toHaveText(title);
    await swarm.painted();
  }
  await expect.poll(() => terminal.lines()).toEqual(['26', '27', '28', '29', '30', terminal.prompt]);
});

test('the caption stays away from an explanation, and tells only news in a challenge @long', async ({
  swarm,
  page,
}) => {
  const column = new LessonColumn(swarm);
  await column.openOwn(lesson(block('run', '!power-off node5'), CHALLENGE));
  await column.advanceUntilDone();
  await swarm.advance(120);
  await expect(page.locator('[data-caption]')).toBeHidden();
  await column.next.click();
  await expect(page.locator('#problem-count')).toBeVisible();
  await expect(swarm.caption).toHaveText('');
  await swarm.run('node1', 'docker service scale -d web=7');
  await expect(swarm.caption).toContainText('web');
  await column.button('Leave the lesson').click();
  await expect(page.getByRole('button', { name: 'Faults' })).toBeVisible();
});

test('a mistyped image brings back the caption, and a restart drops what was typed behind it @long', async ({
  swarm,
  page,
}) => {
  const [column, terminal] = [new LessonColumn(swarm), new TerminalPane(page, 'node1')];
  await column.open('create-and-scale');
  await terminal.enter('docker service create --name web traefik/whoam');
  await column.advanceUntil(() => page.locator('[data-caption]').isVisible());
  await expect(swarm.caption).toContainText('did you mean traefik/whoami?');
  await terminal.type('touch late\n');
  await column.button('Restart the step').first().click();
  await expect(page.locator('[data-caption]')).toBeHidden();
  await terminal.waitForPrompt();
  await terminal.enter('ls late');
  await terminal.expectText('No such file');
});

test('the tab that a step opens closes with the lesson @long', async ({ swarm, page }) => {
  const column = new LessonColumn(swarm);
  await column.openOwn(lesson(block('step', 'view: network\npanels: [hops]')));
  const tab = page.getByRole('tab', { name: 'Hop table' });
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  await column.button('Leave the lesson').click();
  await expect(tab).toHaveAttribute('aria-selected', 'false');
});

test('a learner who has chosen Step by step keeps its controls in a lesson @long', async ({ swarm, page }) => {
  await swarm.openRunning();
  await swarm.toggleStepByStep();
  await page.getByRole('button', { name: /intro/ }).first().click();
  await expect(new LessonColumn(swarm).step).toBeVisible();
  await swarm.speedButton.click();
  await expect(page.getByRole('menuitemcheckbox', { name: 'Step by step' })).toBeChecked();
});

test('the editor of a YAML file keeps the snippets of earlier steps below it @long', async ({ swarm, page }) => {
  const [column, terminal] = [new LessonColumn(swarm), new TerminalPane(page, 'node1')];
  await column.openOwn(lesson(block('yaml', 'interval: 2s'), CHALLENGE, block('yaml', 'later: true')));
  await column.next.click();
  await terminal.waitForPrompt();
  await terminal.enter('edit stack.yml');
  const snippets = page.getByRole('group', { name: 'From the lesson' });
  await snippets.getByText('From the lesson').click();
  await expect(snippets.locator('pre')).toHaveText(['interval: 2s']);
  await expect(snippets).toBeInViewport({ ratio: 1 });
});

test("a test's question stands without a cluster @long", async ({ swarm, page }) => {
  const column = new LessonColumn(swarm);
  await column.open('test-networking');
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 650 });
    await expect(column.region.locator('[data-answer]').last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#stage')).toBeHidden();
  }
  await column.button('Leave the lesson').click();
  await expect(page.locator('#stage')).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('all answers are in sight @long', async ({ swarm }) => {
    const column = new LessonColumn(swarm);
    await column.open('routing-mesh');
    await column.next.tap();
    await expect(column.region.locator('[data-answer]').last()).toBeInViewport({ ratio: 1 });
    await expect(column.step).toBeInViewport();
  });

  test('a tap on the terminal starts typing @long', async ({ swarm, page }) => {
    const terminal = new TerminalPane(page, 'node1');
    await new LessonColumn(swarm).openOwn(lesson(CHALLENGE));
    await page.getByRole('button', { name: 'Show the terminal' }).tap();
    await terminal.waitForPrompt();
    await terminal.box.tap();
    await expect(terminal.input).toBeFocused();
    await page.getByRole('button', { name: 'Hide the terminal' }).tap();
    await page.getByRole('button', { name: 'Type a command' }).tap();
    await expect(terminal.input).toBeFocused();
    await terminal.enter('sleep 9999');
    await page.getByRole('button', { name: 'Ctrl+C' }).tap();
    await terminal.waitForPrompt();
  });
});

test('a lesson shows the card of services once there is one @long', async ({ swarm }) => {
  await swarm.open('./?lesson=init-and-join&step=2');
  const services = swarm.stage.getByRole('region', { name: 'Services' });
  await expect(swarm.card('node1')).toBeVisible();
  await expect(services).toBeHidden();
  await swarm.run('node1', 'docker swarm init --advertise-addr 192.168.99.101');
  await swarm.run('node1', 'docker service create -d --name web nginx');
  await expect(services).toContainText('web');
});

test('a step that says "Click Add" shows Add @long', async ({ swarm, page }) => {
  await new LessonColumn(swarm).openOwn(lesson(' Click Add.'));
  await expect(page.getByRole('button', { name: 'Tools' })).toBeHidden();
  await page.getByRole('button', { name: 'Add', exact: true }).click();
  await expect(page.getByRole('menu')).toBeVisible();
});

test('a lesson can name each button that it can hide @long', async ({ swarm, page }) => {
  await swarm.open();
  // The buttons of these parts are named after a command, a scenario or an outage.
  const { suggestions: _, scenario: __, ...labelled } = CONTROL_LABELS;
  for (const view of ['Overview', 'Application', 'Raft', 'Network'] as const) {
    await swarm.view(view).click();
    await swarm.painted();
    for (const [part, labels] of Object.entries(labelled)) {
      const known = new RegExp(
        `^(${Object.keys(labels)
          .join('|')
          .replace(/\{\w+\}/g, '')})`,
      );
      for (const button of await page
        .locator(`button:is([data-control=${part}], [data-control=${part}] *):visible`)
        .all())
        await expect(button).toHaveAccessibleName(known);
    }
  }
});
