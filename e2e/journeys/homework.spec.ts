/** A student takes an assignment, keeps the work through a reload or deleted storage, and hands it in. */

import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { HomeworkPage } from '../support/homework-page.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const CLUSTER = `cluster:
  managers: 1
  workers: 2
  services:
    - { name: web, image: "nginx:1.26", replicas: 2 }`;

const QUESTION = `## Guess

\`\`\`predict
question: Where will a third task run?
answers:
  - { say: Beside another, feedback: The scheduler spreads. }
  - { say: On the empty node, right: true, feedback: The scheduler spreads. }
\`\`\`
`;

const challenge = (check: string): string => `## Scale

\`\`\`step
kind: challenge
\`\`\`

\`\`\`run
node1: docker service create -d --name cache redis:7
\`\`\`

\`\`\`goals
- { say: Three tasks run, check: ${check} }
\`\`\`

\`\`\`hints
- say: Use docker service scale.
\`\`\`

\`\`\`solution
node1: docker service scale -d web=3
\`\`\`
`;

const SCALED = '{ service: web, running: 3 }';

const SCALE = 'docker service scale -d web=3';

const lessonFile = (settings: string, ...steps: string[]): string =>
  `---\n${settings}\n${CLUSTER}\n---\n\n${steps.join('\n')}`;

const scaling = lessonFile('title: Scaling', QUESTION, challenge(SCALED));

function assignmentFile(own: Record<string, string>, ...others: string[]): string {
  const blocks = Object.entries(own).map(([id, source]) => `\`\`\`\`lesson id=${id}\n${source}\`\`\`\`\n`);
  const lessons = [...Object.keys(own), ...others].join(', ');
  return `---\nassignment: week-1\ntitle: Week 1\nlessons: [${lessons}]\n---\n\n${blocks.join('\n')}`;
}

async function open(swarm: SwarmPage, file: string): Promise<HomeworkPage> {
  const homework = new HomeworkPage(swarm);
  await homework.open(file);
  await expect(homework.dialog).toContainText('Week 1');
  return homework;
}

test('a lesson is graded from a prepared cluster, survives a reload and is handed in', async ({ swarm }) => {
  const { page } = swarm;
  const homework = await open(swarm, assignmentFile({ scaling }));
  const { lesson, dialog } = homework;
  await expect(dialog).toContainText(/comes from localhost.*Swarmscope has not checked it/);
  await expect(homework.button('Start')).toBeDisabled();
  await homework.enterName('Ada Lovelace');
  await homework.take('Scaling');
  await expect(lesson.region).toContainText(/comes from localhost.*Swarmscope has not checked it/);
  await lesson.answer([1]);
  await swarm.run('node1', 'docker service create -d --name stray redis:7');
  await homework.next();
  await expect(lesson.region).toContainText('A graded exercise starts from a prepared cluster.');
  const services = async (): Promise<string[]> => (await swarm.snapshot()).services.map(({ name }) => name).sort();
  expect(await services()).toEqual(['cache', 'web']);
  await expect(swarm.timeBar.getByRole('button', { name: /^Pause/ })).toBeVisible();

  await swarm.run('node1', 'docker service rm cache');
  await lesson.button('Restart the step').click();
  await expect.poll(services).toEqual(['cache', 'web']);
  await lesson.button('Hint').dblclick();
  await lesson.button('Back').click();
  await swarm.run('node1', 'docker service create -d --name mine redis:7');
  await page.reload();
  await expect(lesson.step).toHaveText('Guess');
  await lesson.next.click();
  await expect(lesson.step).toHaveText('Scale');
  await expect(lesson.region).toContainText('Use docker service scale.');
  expect(await services()).toEqual(['cache', 'mine', 'web']);
  await homework.solve('node1', SCALE);
  await expect(lesson.region).toContainText('This exercise has earned 2.5 of 3 points.');
  await homework.finish();

  await expect(homework.item('Scaling')).toContainText('Finished · Points: 3.5 of 4');
  await homework.name.fill('Ada King');
  await expect(homework.button('Hand in')).toBeDisabled();
  await expect(dialog).toContainText('Confirm or undo the changed name before you hand in.');
  await homework.name.fill('Ada Lovelace');
  const { name, text } = await homework.handIn();
  expect(name).toBe('week-1-ada-lovelace.result.json');
  await expect(dialog).toContainText(`Send the file ${name} from your downloads to your teacher.`);
  expect(JSON.parse(text)).toMatchObject({
    name: 'Ada Lovelace',
    percent: 87,
    items: {
      scaling: {
        work: { 0: { answer: [1] }, 1: { hints: 1, solved: true } },
        recordings: { 1: { metAt: expect.any(Number) } },
      },
    },
  });
  expect(await page.evaluate(() => localStorage.getItem('swarmscope.lessons'))).toBeNull();
});

test.describe('in WebKit, which deletes storage after a week without a visit', () => {
  const SAFARI =
    'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.4 Safari/605.1.15';

  test.use({ userAgent: SAFARI });

  test('the copy from the end of an item brings back deleted work', async ({ swarm }) => {
    const { page } = swarm;
    await page.addInitScript(() =>
      Object.assign(navigator.storage, { persisted: async () => false, persist: async () => false }),
    );
    const homework = await open(swarm, assignmentFile({ guess: lessonFile('title: Voters', QUESTION) }));
    await homework.enterName('Ada');
    await homework.take('Voters');
    await homework.lesson.answer([1]);
    const downloaded = page.waitForEvent('download');
    await homework.lesson.button('Finish and save a copy').click();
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
});
