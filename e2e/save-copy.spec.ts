/** In WebKit, which deletes storage after a week without a visit, the end of a lesson downloads the student's work. */
import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { HomeworkPage } from './support/homework-page.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const SAFARI =
  'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.4 Safari/605.1.15';
const SAVE = 'Finish and save a copy';

const LESSON = `---
title: Voters
---

## Guess

\`\`\`predict
question: Who elects the leader?
answers:
  - { say: The managers, right: true, feedback: Only they vote. }
  - { say: The workers, feedback: Workers have no vote. }
\`\`\`
`;
const ASSIGNMENT = `---\nassignment: week-1\ntitle: Week 1\nlessons: [voters]\n---\n\n\`\`\`\`lesson id=voters\n${LESSON}\`\`\`\`\n`;

test.use({ userAgent: SAFARI });

const answerPersist = ({ page }: SwarmPage, persisted: boolean, granted: boolean) =>
  page.addInitScript(
    ([has, gets]) => {
      let isPersisted = has;
      Object.assign(navigator.storage, {
        persisted: async () => isPersisted,
        persist: async () => (isPersisted = gets),
      });
    },
    [persisted, granted],
  );

async function answer(swarm: SwarmPage): Promise<HomeworkPage> {
  const homework = new HomeworkPage(swarm);
  await homework.open(ASSIGNMENT);
  await homework.enterName('Ada');
  await homework.take('Voters');
  await homework.lesson.answer([0]);
  return homework;
}

test('the copy from the end of an item brings back deleted work', async ({ swarm }) => {
  const { page } = swarm;
  await answerPersist(swarm, false, false);
  const homework = await answer(swarm);
  const downloaded = page.waitForEvent('download');
  await homework.lesson.button(SAVE).click();
  const download = await downloaded;
  await expect(homework.lesson.button('Back to the assignment')).toBeVisible();
  const file = {
    name: download.suggestedFilename(),
    mimeType: 'application/json',
    buffer: await readFile(await download.path()),
  };
  expect(file.name).toBe('swarmscope-progress-ada.json');

  await page.addInitScript(() => localStorage.clear());
  await page.goto('./?paused&start=1+0');
  await page.getByRole('banner').getByRole('button', { name: 'Open', exact: true }).click();
  await page.getByRole('dialog').locator('input[type=file]').first().setInputFiles(file);
  await expect(page.getByRole('dialog')).toContainText('with their work: Week 1');
  await page.keyboard.press('Escape');
  await homework.openFromLearn('Week 1');
  await expect(homework.item('Voters')).toContainText('Finished · Points: 1 of 1');
});

for (const [how, persisted, granted] of [
  ['has', true, false],
  ['is granted', false, true],
] as const)
  test(`a page that ${how} persistent storage only finishes @long`, async ({ swarm }) => {
    await answerPersist(swarm, persisted, granted);
    const { lesson } = await answer(swarm);
    await expect(lesson.next).toHaveText('Finish');
  });

test('an embed only finishes @long', async ({ swarm }) => {
  await answerPersist(swarm, false, false);
  const stored = JSON.stringify({ 'own-voters': { markdown: LESSON } });
  await swarm.page.addInitScript((lessons) => localStorage.setItem('swarmscope.own-lessons', lessons), stored);
  const lesson = new LessonColumn(swarm);
  await swarm.page.goto('./?lesson=own-voters&paused');
  await expect(lesson.button(SAVE)).toBeVisible();
  const address = swarm.page.url();
  await swarm.page.route('**/course.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: `<iframe src="${address}" width="1200" height="600"></iframe>` }),
  );
  await swarm.page.goto('./course.html');
  await expect(swarm.page.frameLocator('iframe').getByRole('button', { name: /^Finish/ })).toHaveText('Finish');
});
