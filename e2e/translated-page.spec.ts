/** The page under the browser's translator, whose imitation writes in upper case. */
import { expect } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';
import { type Habits, staleText, translatePage } from './support/translator.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const TRANSLATORS: Record<string, Habits> = {
  'like Chrome': {},
  'without font elements @long': { isBare: true },
  'by a script of the page that leaves lang alone @long': { keepsLang: true, sharesWorld: true },
};

test('an untranslated page keeps the native DOM methods', async ({ swarm }) => {
  const removeChild = () => swarm.page.evaluate(() => String(Node.prototype.removeChild));
  await swarm.open();
  await swarm.selectButton('node2').click();
  expect(await removeChild()).toContain('[native code]');
  await translatePage(swarm.page);
  expect(await removeChild()).not.toContain('[native code]');
});

for (const [how, habits] of Object.entries(TRANSLATORS))
  test(`Kill the leader plays to its recap, and every caption is current and translated ${how}`, async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open('./?paused');
    await swarm.selectButton('node2').click();
    await translatePage(page, habits);
    await page.getByRole('button', { name: 'KILL THE LEADER', exact: true }).click();
    await expect(swarm.hostButton).toHaveText('node2');
    const captions = new Set<string>();
    for (let step = 0; step < 18; step++) {
      await swarm.advance(4);
      await expect(swarm.caption).toHaveText(/^[^a-z]+$/);
      for (const panel of [page.locator('[data-caption]'), swarm.inspector]) expect(await staleText(panel)).toBeNull();
      captions.add(await swarm.caption.innerText());
    }
    expect(captions.size).toBeGreaterThan(3);
    await expect(page.getByRole('button', { name: 'Replay' })).toBeVisible();
  });

test('the intro can be finished @long', async ({ swarm }) => {
  test.slow();
  const { page, stage } = swarm;
  const lesson = new LessonColumn(swarm);
  await swarm.open();
  await translatePage(page);
  await page.getByRole('button', { name: /intro$/i }).click();
  const next = lesson.region.getByRole('button', { name: /^(NEXT|FINISH)$/ });
  const move = lesson.region.locator('[data-move]');
  const answer = lesson.region.locator('fieldset [aria-pressed]').first();
  const send = stage.getByRole('button', { name: 'Send a request', exact: true });
  const scaleUp = stage.getByRole('button', { name: 'Scale up web' });
  const kill = stage.getByRole('button', { name: 'Kill node5', exact: true });
  const steps = [
    [],
    [],
    [answer, move],
    [],
    [answer, move],
    [move],
    [answer],
    [send],
    [move],
    [scaleUp, scaleUp, kill],
    [],
  ];
  for (const [index, controls] of steps.entries()) {
    await expect(lesson.region).toContainText(`STEP ${index + 1} OF`);
    for (const control of controls) {
      await control.click();
      await swarm.advance(2);
    }
    // While a story waits, the button is named Continue.
    await lesson.advanceUntil(() => next.and(lesson.region.locator(':enabled')).isVisible());
    for (const panel of [lesson.region, page.locator('[data-caption]')]) expect(await staleText(panel)).toBeNull();
    await next.click();
  }
  await expect(lesson.step).toHaveText('LESSON COMPLETE');
});

test('menus are translated, but not the picture, names, commands, the terminal or the editor @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.openTerminal('node1');
  await translatePage(page);
  await page.keyboard.type('echo image: nginx | tee a.yml; nano a.yml\n');
  await expect(page.locator('.cm-content')).toContainText('image: nginx');
  await swarm.selectButton('node2').click();
  await expect(swarm.selected).toHaveText('node2');
  await expect(page.getByRole('group', { name: 'Suggested commands' })).toContainText('docker');
  await page.getByRole('banner').getByRole('button', { name: 'More' }).click();
  await expect(page.getByRole('menu')).toContainText('DEUTSCH');
  await expect(page.getByRole('menu')).not.toContainText('ENGLISH');
  await expect(page.locator(':is([data-overview], .xterm, .cm-editor, code, #inspector-title) font')).toHaveCount(0);
});
