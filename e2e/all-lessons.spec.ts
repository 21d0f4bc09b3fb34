/** Takes the whole course by keyboard alone, with Tab and Enter. */
import { expect } from '@playwright/test';
import { chapters } from '../src/content/lessons/course.ts';
import { test } from './support/swarm-page.ts';

/** The focused element: the step's title, a button in its text, a button below the text, or anything else. */
interface FocusStop {
  kind: 'title' | 'move' | 'next' | 'skip' | 'lesson' | 'other';
  name: string;
}

/** Runs in the page. */
function focusedStop(): FocusStop {
  const at = document.activeElement;
  const name = (at?.getAttribute('aria-label') ?? at?.textContent ?? '').slice(0, 200);
  const panel = at?.closest('section[aria-label="Lesson"]');
  if (!at || !panel) return { kind: 'other', name };
  const buttons: [FocusStop['kind'], RegExp][] = [
    ['next', /^(Next|Finish)$/],
    ['skip', /^Skip /],
    ['lesson', /^Next: /],
  ];
  const kind = at.matches('h3')
    ? 'title'
    : at.matches('p button')
      ? 'move'
      : (buttons.find(([, names]) => names.test(name))?.[0] ?? 'other');
  return { kind, name };
}

/** The most key presses that a step may take. */
const PRESSES = 60;

test('every lesson can be finished by keyboard only @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  const lessons = chapters.flatMap((chapter) => chapter.lessons);
  await swarm.open();
  const stop = () => page.evaluate(focusedStop);
  const pass = (seconds: number) => page.evaluate((count) => window.swarmscope.time.advance(count), seconds);
  const press = async (key: string) => {
    await page.keyboard.press(key);
    return stop();
  };

  await swarm.blur();
  await page.keyboard.press('/');
  await expect(page.getByRole('dialog', { name: 'Search' }).getByRole('combobox')).toBeFocused();
  await page.keyboard.type('learn');
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText('Learn');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'Learn' })).toBeVisible();
  while (!(await press('Tab')).name.startsWith(`1.1${lessons[0]!.title}`));
  await page.keyboard.press('Enter');
  for (const lesson of lessons) {
    await expect(
      page.getByRole('region', { name: 'Lesson', exact: true }).getByRole('heading', { level: 2 }),
    ).toHaveText(lesson.title);
    await expect(page.getByText('Setting up the cluster for this lesson')).toBeHidden();
    await page.evaluate(() => window.swarmscope.time.pause());
    for (const step of lesson.steps) {
      await expect.poll(async () => (await stop()).name, { intervals: [20, 50, 100] }).toBe(step.title);
      let at = await press('Tab');
      for (let presses = 0; at.kind !== 'next'; presses++) {
        if (presses > PRESSES) throw new Error(`${lesson.id}, ${step.title}: not done`);
        if (at.kind === 'move') {
          await page.keyboard.press('Enter');
          await pass(8);
        }
        // Advances time until the step is done, which focuses the button that continues. Snapshots lag behind replies,
        // so it may be done already.
        if (at.kind === 'skip') {
          await swarm.painted();
          if ((await stop()).kind === 'skip') {
            await page.keyboard.press('Enter');
            await pass(0.1);
          }
          at = await stop();
        } else at = await press('Tab');
      }
      await page.keyboard.press('Enter');
    }
    await expect.poll(async () => (await stop()).name, { intervals: [20, 50, 100] }).toBe('Lesson complete');
    if (lesson !== lessons.at(-1)) {
      expect(await press('Tab')).toMatchObject({ kind: 'lesson' });
      await page.keyboard.press('Enter');
    }
  }
});
