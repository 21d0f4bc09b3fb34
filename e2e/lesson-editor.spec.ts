/** Records a lesson, previews it, saves it as a file and opens that file elsewhere. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { openFile } from './support/open.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
const next = (page: Page) => lessonOf(page).getByRole('button', { name: /^(Next|Finish)$/ });

/** Completes the lesson that has just started, using only its buttons. */
async function take(swarm: SwarmPage): Promise<void> {
  const { page } = swarm;
  const lesson = lessonOf(page);
  await expect(lesson.getByRole('heading', { level: 2 })).toHaveText('Less, and then a loss');
  await expect(lesson.getByText('Setting up the cluster for this lesson')).toBeHidden();
  await page.evaluate(() => window.swarmscope.time.pause());
  for (const title of ['Fewer tasks', 'Step 2']) {
    await expect(lesson.getByRole('heading', { level: 3 })).toHaveText(title);
    await expect(next(page)).toBeDisabled();
    if (title === 'Step 2') await lesson.getByRole('button', { name: 'Two' }).click();
    for (const button of await lesson.locator('[data-move]').all()) await button.click();
    for (let passed = 0; passed < 60 && (await next(page).isDisabled()); passed += 5) await swarm.advance(5);
    if (title === 'Step 2') await expect(lesson.getByText(/^Correct/).first()).toBeVisible();
    await next(page).click();
  }
  await expect(lesson.getByRole('heading', { level: 3 })).toHaveText('Lesson complete');
}

test('recorded actions become a lesson, which can be taken at once or from a file @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=5');
  await swarm.advance(10);
  await page.getByRole('button', { name: 'Teach' }).click();
  await page.getByRole('button', { name: 'Make a lesson' }).click();
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await editor.getByLabel('Lesson title').fill('Less, and then a loss');
  await editor.getByLabel('Step title').fill('Fewer tasks');
  await swarm.run('node1', 'docker service scale -d web=2');
  await swarm.advance(15);
  const text = editor.getByLabel('Text, with buttons in square brackets');
  await expect(text).toHaveValue('[node1: docker service scale -d web=2]');
  await text.fill('Two are enough.\n[node1: docker service scale -d web=2]');
  await editor.getByLabel('Goal: Running web tasks: 2').check();
  await editor.getByLabel('Goal text').fill('Two tasks run');
  await editor.getByText('Check (JSON)').click();
  const check = editor.getByRole('textbox', { name: 'Check (JSON)' });
  await check.fill('{"service":"web","runs":2}');
  await check.blur();
  await expect(editor.getByRole('alert')).toContainText('unknown check: {"service":"web","runs":2}');
  await check.fill('{"service":"web","running":{"min":1,"max":2}}');
  await check.blur();
  await expect(editor.getByRole('alert')).toBeHidden();

  await editor.getByRole('button', { name: 'Next step' }).click();
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(30);
  await expect(text).toHaveValue('[!power-off node5]');
  await editor.getByLabel('Goal: node5 is Down').check();
  // Container ids differ between clusters, so the lesson names the service. It also records the wait before the action.
  const { machines } = await swarm.snapshot();
  const host = machines.find(({ power, containers }) => power && containers.some(({ state }) => state === 'running'))!;
  const { id } = host.containers.find(({ state }) => state === 'running')!;
  await page.evaluate(([name, container]) => window.swarmscope.fault('container-crash', name, container), [
    host.name,
    id,
  ] as const);
  // The wait lasts as long as the cluster was busy.
  const crash = `\\[!container-crash ${host.name} web 137\\]`;
  await expect(text).toHaveValue(new RegExp(`^\\[!power-off node5\\]\n\\[wait 20\\]\n${crash}$`));
  await editor.getByText('Hints for mistakes').click();
  await editor.getByLabel('Condition for a new hint').selectOption('node5 is Down');
  await editor.getByLabel('Hint text').fill('It has no power.');
  await editor.getByRole('button', { name: 'Add a prediction question' }).click();
  await editor.getByLabel('Question', { exact: true }).fill('How many tasks will run?');
  await editor.getByLabel('Answer 1', { exact: true }).fill('One');
  await editor.getByLabel('Answer 2', { exact: true }).fill('Two');
  await editor.getByLabel('Answer 2 is correct').check();
  await editor.getByRole('button', { name: 'Preview' }).click();
  // The lesson starts from the cluster as it was: five tasks and all machines.
  await expect.poll(async () => (await swarm.snapshot()).services[0]!.desired).toBe(5);
  await take(swarm);

  await lessonOf(page).getByRole('button', { name: 'Edit this lesson' }).click();
  const coming = page.waitForEvent('download');
  await editor.getByRole('button', { name: 'Save as a file' }).click();
  const path = await (await coming).path();
  const saved = readFileSync(path, 'utf8');
  expect(saved).toContain('- say: Two tasks run\n  check: { service: web, running: { min: 1, max: 2 } }');
  expect(saved).toContain('- when: { node: node5, state: down }\n  say: It has no power.');
  expect(saved).toContain('- say: Two\n    right: true');

  // Another user opens the file. A file that is not a lesson is refused.
  const browser = context.browser()!;
  const other = new SwarmPage(await (await browser.newContext()).newPage());
  await other.open(page.url());
  const hostile = { swarmscopeLesson: 1, title: '<img src=x onerror=alert(1)>', about: '', start: 'blank' };
  const step = { title: 'x', text: ['<script>alert(1)</script>'], goals: [{ say: 'x', check: { run: 'alert(1)' } }] };
  await openFile(other.page, { name: 'a.json', text: JSON.stringify({ ...hostile, steps: [step] }) });
  await expect(other.page.getByRole('alert')).toContainText('Step 1 has an unknown check: {"run"');
  await openFile(other.page, path, 'Take the lesson');
  await take(other);
  expect(other.errors).toEqual([]);
});

test('a Markdown file with a mistake is fixed in the editor, and keeps its source', async ({ swarm }) => {
  const { page } = swarm;
  const broken = '---\ntitle: By hand\n---\n<!-- a note -->\n## Look\n\n- A **list**\n\n```do\ndocker node ls\n```\n';
  const fixed = broken.replace('docker', 'node1: docker');
  await swarm.open();
  await openFile(page, { name: 'a.md', text: broken });
  await expect(page.getByRole('alert')).toContainText('Line 10: “docker node ls” is not an action');
  await page.getByRole('button', { name: 'Fix it in the editor' }).click();
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await editor.getByRole('button', { name: 'Go to line 10' }).click();
  await page.keyboard.type('node1: ');
  await expect(editor.getByRole('status')).toHaveText('1 step, no syntax errors.');
  await editor.getByRole('button', { name: 'Preview' }).click();
  await expect(lessonOf(page)).toContainText('A list');
  await expect(next(page)).toBeEnabled();
  await page.keyboard.press('PageDown');
  await expect(lessonOf(page)).toContainText('Lesson complete');
  await lessonOf(page).getByRole('button', { name: 'Edit this lesson' }).click();
  await expect(editor.getByLabel('Markdown of the lesson')).toHaveValue(fixed);
});
