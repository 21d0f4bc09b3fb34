/** Edits a lesson as Markdown, previews it and saves it as a file. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { openFile } from './support/open.ts';
import { test } from './support/swarm-page.ts';

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
const next = (page: Page) => lessonOf(page).getByRole('button', { name: /^(Next|Finish)$/ });

test('a draft of an earlier release opens as Markdown, and is saved as a file @long', async ({ swarm }) => {
  const { page } = swarm;
  const goals = [{ say: 'Two tasks run', check: { service: 'web', running: 2 } }];
  const step = {
    title: 'Fewer',
    kind: 'challenge',
    text: ['Two are enough.', '[node1: docker service scale -d web=2]'],
    goals,
  };
  const draft = { swarmscopeLesson: 1, title: 'Less', about: '', start: 'first-swarm', steps: [step] };
  const stored = JSON.stringify({ 'own-a': JSON.stringify(draft) });
  await page.addInitScript((text) => localStorage.setItem('swarmscope.own-lessons', text), stored);
  await swarm.open();
  await page.getByRole('button', { name: 'Teach' }).click();
  await page.getByRole('button', { name: 'Edit Less' }).click();
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await expect(editor.getByRole('status')).toHaveText('1 step, no syntax errors.');
  const coming = page.waitForEvent('download');
  await editor.getByRole('button', { name: 'Save as a file' }).click();
  const saved = readFileSync(await (await coming).path(), 'utf8');
  expect(saved).toContain('- say: Two tasks run\n  check: { service: web, running: 2 }');
  expect(saved).toContain('```solution\nnode1: docker service scale -d web=2');
});

test('a file that is not a lesson is refused @long', async ({ swarm }) => {
  await swarm.open();
  const hostile = { swarmscopeLesson: 1, title: '<img src=x onerror=alert(1)>', about: '', start: 'blank' };
  const step = { title: 'x', text: ['<script>alert(1)</script>'], goals: [{ say: 'x', check: { run: 'alert(1)' } }] };
  await openFile(swarm.page, { name: 'a.json', text: JSON.stringify({ ...hostile, steps: [step] }) });
  await expect(swarm.page.getByRole('alert')).toContainText('Step 1 has an unknown check: {"run"');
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
