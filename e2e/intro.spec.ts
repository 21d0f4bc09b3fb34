/** The intro, as a first-time visitor meets it. */
import { expect } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

test('on a phone, the intro opens at its first step', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize(phoneSize);
  await swarm.open();
  await swarm.page.getByRole('button', { name: /intro$/i }).click();
  await expect(lesson.step).toHaveText('Five machines, one swarm');
  await expect(swarm.page.getByText('Lesson complete')).toBeHidden();
  await expect(swarm.page.getByRole('dialog')).toBeHidden();
});
