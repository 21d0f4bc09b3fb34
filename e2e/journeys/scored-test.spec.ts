/** A scored test from its first answer to the retry and the review. */
import { expect } from '@playwright/test';
import { LessonColumn } from '../support/lesson-column.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const block = (kind: string, ...lines: string[]): string => [`\`\`\`${kind}`, ...lines, '```'].join('\n');
const question = (title: string, ...rights: boolean[]): string =>
  `## ${title}\n\nAbout **<<name>>**.\n\n${block(
    'predict',
    'question: Which?',
    'answers:',
    ...rights.map((right, index) => `  - { say: Answer ${index}, right: ${right}, feedback: Feedback ${index}. }`),
  )}`;

const markdown = [
  '---\ntitle: Quiz\ncluster: { managers: 1 }\npass: 80\nask: 2\nvary: { name: [web, shop], count: [2, 3] }\n---',
  block('setup', 'node1: docker service create -d --name <<name>> nginx:1.26'),
  question('One', true, false, false, false),
  question('Two', true, false, true, false),
  question('Three', true, false, false, false),
  question('Four', true, false, true, false),
  '## Scale <<name>> to <<count>>',
  block('step', 'kind: challenge'),
  block('goals', '- { say: It is scaled, check: { service: <<name>>, desired: <<count>> } }'),
  block('hints', '- say: Use the terminal.', '- { say: That is too many., when: { service: <<name>>, desired: 9 } }'),
  block('solution', 'node1: docker service scale -d <<name>>=<<count>>'),
].join('\n\n');

const savedProgress = async ({ page }: SwarmPage) =>
  JSON.parse(await page.evaluate(() => localStorage.getItem('swarmscope.lessons') ?? '{}'));

test('a test is failed, survives being opened again, and is passed on a retry', async ({ swarm }) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  const answers = lesson.region.locator('[data-answer]');
  const stored = JSON.stringify({ 'own-quiz': { markdown } });
  await page.addInitScript((text) => localStorage.setItem('swarmscope.own-lessons', text), stored);
  await lesson.open('own-quiz');

  await test.step('answers are shuffled, and a choice needs all right answers', async () => {
    await expect(lesson.region).toContainText('Pass mark: 80%. Points in all: 5.');
    const order = await answers.allInnerTexts();
    expect(order).toHaveLength(4);
    expect(order).not.toEqual(order.toSorted());
    await lesson.answer([1]);
    await expect(lesson.region).toContainText('Not quite. Feedback 1.');
    await lesson.next.click();
    await expect(lesson.button('Submit answer')).toBeDisabled();
    await lesson.answer([0, 1]);
    await expect(lesson.region).toContainText(/Not correct: Answer 1.*Also correct: Answer 2/);
    await lesson.next.click();
    await lesson.button('Hint').click();
    await lesson.button('Show me').click();
    await lesson.button('Give up the points').click();
    await lesson.advanceUntilDone();
  });

  await test.step('starting over takes nothing back', async () => {
    await page.getByRole('button', { name: 'Learn' }).click();
    await page.getByRole('dialog').getByRole('button', { name: /^Quiz/ }).click();
    await expect(lesson.region).toContainText('Not quite. Feedback 1.');
    await lesson.next.click();
    await lesson.next.click();
    await swarm.run('node1', 'docker service scale -d web=2');
    await lesson.advanceUntilDone();
    await lesson.next.click();
    await expect(lesson.step).toHaveText('Test not passed');
    await expect(lesson.region).toContainText('Points: 0 of 5 (0%)');
    await expect(lesson.region).toContainText('Help used: 1 hint, Show me in 1 step.');
    expect((await savedProgress(swarm)).done).toEqual([]);
  });

  await test.step('the retry has other questions, names and numbers, and a reload keeps its answers', async () => {
    await lesson.button('Retry').click();
    await expect(lesson.step).toHaveText('Three');
    // The step is drawn anew for the new cluster, and gets the focus once that is set up.
    await expect(lesson.step).toBeFocused();
    await lesson.answer([0]);
    await expect(lesson.region).toContainText('Correct. Feedback 0.');
    await page.evaluate(() => window.swarmscope.share());
    await page.reload();
    await expect(lesson.step).toHaveText('Three');
    await expect(lesson.region).toContainText('Correct. Feedback 0.');
    await lesson.next.click();
    await lesson.answer([2, 0]);
    await lesson.next.click();
    await expect(lesson.step).toHaveText('Scale shop to 3');
    await expect(lesson.region).toContainText('Hints that appear by themselves are free.');
    await swarm.run('node1', 'docker service scale -d shop=9');
    await expect(lesson.region).toContainText('Free hint: That is too many.');
    await lesson.button('Hint').click();
    await swarm.run('node1', 'docker service scale -d shop=3');
    await lesson.advanceUntilDone();
    await lesson.next.click();
    await expect(lesson.step).toHaveText('Test passed');
    await expect(lesson.region).toContainText('Points: 4.5 of 5 (90%)');
    expect(await savedProgress(swarm)).toMatchObject({
      done: ['own-quiz'],
      results: { 'own-quiz': { best: 90, hints: 2, solutions: 1 } },
    });
  });

  await test.step('missed questions return until they are answered correctly', async () => {
    const review = page.getByRole('dialog', { name: 'Missed questions' });
    const press = (name: string): Promise<void> => review.getByRole('button', { name, exact: true }).click();
    await lesson.button('Review 2 missed questions').click();
    await expect(review).toContainText('About web.');
    for (const name of ['Answer 0', 'Next', 'Answer 0', 'Submit answer', 'Next']) await press(name);
    await expect(review).toContainText('Correct: 1 of 2.');
    await press('Finish');
    await expect(lesson.button('Review 1 missed question')).toBeVisible();
  });
});
