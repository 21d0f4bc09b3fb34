/** A scored test from its first answer to the retry and the review, and commands that fade. */
import { expect } from '@playwright/test';
import { buttonsOf } from '../src/course/format/lesson.ts';
import { type CommandForm, commandFormOf, fadedCommand, patternsIn } from '../src/course/steps/fading.ts';
import { courseFiles, courseLessons } from '../src/testing/lessons/course-files.ts';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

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
  test.slow();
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

test("the review after a test begins with the test's questions, and names the other lessons @long", async ({
  swarm,
}) => {
  const lesson = new LessonColumn(swarm);
  const progress = JSON.stringify({ done: [], steps: {}, missed: [{ lesson: 'leader-dies', step: 2, attempt: 0 }] });
  await swarm.page.addInitScript((text) => localStorage.setItem('swarmscope.lessons', text), progress);
  await lesson.openOwn(
    `---\ntitle: Quiz\ncluster: { managers: 1 }\npass: 80\nvary: { name: [web, shop] }\n---\n\n${question('One', true, false)}`,
  );
  await lesson.answer([1]);
  await lesson.next.click();
  await expect(lesson.region).toContainText('The review includes 1 question from another lesson.');
  await lesson.button('Review 2 missed questions').click();
  const review = swarm.page.getByRole('dialog', { name: 'Missed questions' });
  await expect(review).toContainText('From the lesson “Quiz”');
  for (const name of ['Answer 0', 'Next']) await review.getByRole('button', { name, exact: true }).click();
  await expect(review).toContainText('From the lesson “The leader dies”');
});

const course = courseLessons();
const sources = courseFiles('en');

/** Finds the first step of the course whose only action is a command of this form for a learner who skips nothing. */
function firstStepWith(form: CommandForm) {
  for (const [at, { id, steps }] of course.entries()) {
    const earlier = course.slice(0, at);
    const met = earlier.map((lesson) => patternsIn(sources.get(lesson.id)!));
    for (const [index, step] of steps.entries()) {
      const [move, ...others] = buttonsOf(step);
      if (move?.kind !== 'command' || others.length > 0 || step.predict || !step.goals) continue;
      const faded = fadedCommand(move.command);
      const progress = { done: earlier.map((lesson) => lesson.id), steps: { [id]: index }, last: id };
      if (faded && commandFormOf(faded, met) === form) return { progress, move, faded };
    }
  }
  throw new Error(`No command of the course has the form ${form}.`);
}

async function continueCourse(swarm: SwarmPage, progress: object): Promise<LessonColumn> {
  const { page } = swarm;
  await page.addInitScript((text) => localStorage.setItem('swarmscope.lessons', text), JSON.stringify(progress));
  await swarm.openRunning('./?lesson=none');
  await page.getByRole('dialog', { name: 'Learn' }).getByRole('button', { name: 'Continue' }).click();
  const lesson = new LessonColumn(swarm);
  await expect(lesson.step).toBeFocused({ timeout: 30_000 });
  return lesson;
}

test('a command that was met in one lesson has gaps, and runs only when they are right @long', async ({ swarm }) => {
  const { progress, faded } = firstStepWith('gaps');
  const lesson = await continueCourse(swarm, progress);
  const gaps = lesson.region.getByRole('textbox');
  const words = faded.words.flatMap((word) => ('gap' in word ? [word.gap[0]!] : []));
  await gaps.first().fill('rmi');
  await gaps.first().press('Enter');
  await expect(lesson.region.getByRole('alert')).toContainText('Nothing was run');
  for (const [index, word] of words.entries()) await gaps.nth(index).fill(word);
  await lesson.button('Run').click();
  await lesson.advanceUntilDone();
  await expect(lesson.region.locator('[data-move]')).toBeVisible();
});

test('a familiar command is only asked for @long', async ({ swarm }) => {
  const { page } = swarm;
  const { progress, move } = firstStepWith('typed');
  const lesson = await continueCourse(swarm, progress);
  await expect(lesson.region.locator('[data-move]')).toBeHidden();
  await lesson.region.getByRole('button', { name: /^Go to node/ }).click();
  await expect(page.locator('.xterm textarea:focus')).toBeAttached();
  await page.keyboard.type(`${move.command}\n`);
  await lesson.advanceUntilDone();
});

test('on a phone, a familiar command keeps its gaps, and can be revealed @long', async ({ swarm }) => {
  await swarm.page.setViewportSize(phoneSize);
  const lesson = await continueCourse(swarm, firstStepWith('typed').progress);
  await expect(lesson.region.getByRole('textbox').first()).toBeVisible();
  await lesson.button('Show the command').click();
  await expect(lesson.region.locator('[data-move]')).toBeFocused();
});

test('the course map shows the best score, and only a passed test as done @long', async ({ swarm }) => {
  const { page } = swarm;
  const { id, title } = course.find((lesson) => lesson.id.startsWith('test-'))!;
  const result = { attempt: 0, work: {}, layout: '', finished: true, best: 62, hints: 0, solutions: 0 };
  const stored = JSON.stringify({ results: { [id]: result } });
  await page.addInitScript((text) => localStorage.setItem('swarmscope.lessons', text), stored);
  await swarm.openRunning('./?lesson=none');
  await expect(page.getByRole('button', { name: `${title} (started) Best: 62%` })).toBeVisible();
});
