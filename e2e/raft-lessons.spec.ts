/** The lessons of "Raft in depth" whose text depends on the timing of their faults, played in the page. */
import { expect, type Locator, type Page } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

const logOf = (page: Page): Locator => page.getByRole('region', { name: 'Replicated log' });

/** The terms of each manager's entry at this index, or '' where it has none. */
const termsAt = (page: Page, index: number): Promise<string[]> =>
  logOf(page)
    .locator(`[data-log-index="${index}"]`)
    .evaluateAll((cells) => cells.map((cell) => cell.querySelector('[data-term]')?.getAttribute('data-term') ?? ''));

test.use({ viewport: { width: 1366, height: 650 } });

test('the lesson on up-to-date logs opens on the logs that it describes @long', async ({ swarm }) => {
  await new LessonColumn(swarm).open('up-to-date-log');
  await expect.poll(() => termsAt(swarm.page, 17)).toEqual(['2', '4', '']);
  expect(await termsAt(swarm.page, 18)).toEqual(['3', '', '']);
});

test('in the lesson on Figure 8, an entry on three of five managers is overwritten @long', async ({ swarm }) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  await lesson.open('figure-8');
  await expect.poll(() => termsAt(page, 27)).toEqual(['2', '2', '2', '', '3']);
  expect(await termsAt(page, 28)).toEqual(['4', '', '4', '', '']);
  await expect(logOf(page).getByRole('table')).toBeInViewport({ ratio: 0.99 });

  for (const title of ['Term 3', 'Term 4', 'Three managers return']) {
    await lesson.next.click();
    await expect(lesson.step).toContainText(title);
  }
  await lesson.region.getByText('node5, which has the latest last term').click();
  for (const node of ['node2', 'node4', 'node5']) await lesson.button(`Power on ${node}`).click();
  await lesson.advanceUntilDone();
  await expect.poll(() => termsAt(page, 27)).toEqual(['2', '3', '2', '3', '3']);
});

test('on a phone, the scroll cue is clear of the tabs of the Raft view @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize(phoneSize);
  await new LessonColumn(swarm).open('log-replication');
  const tab = page.getByRole('tab', { name: 'Replicated log' });
  await expect(tab).toBeInViewport({ ratio: 1 });
  const [own, cue] = [await tab.boundingBox(), await page.locator('[data-scroll-cue] svg').boundingBox()];
  expect(cue!.x).toBeGreaterThanOrEqual(own!.x + own!.width);
});
