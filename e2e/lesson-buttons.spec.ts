/** The buttons of a lesson's actions show how each has ended. */
import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { ActivityPage } from './support/activity-page.ts';
import { test } from './support/swarm-page.ts';

const LESSON = `---
title: Buttons
start: first-swarm
---

## Try them

~~~do
node1: docker service scale -d web=2
node1: docker service create -d --name shop -p 80:80 nginx
~~~

Then go on.

~~~do
!power-off node5
~~~

~~~goals
- { say: Power off a node, check: { happened: input.fault } }
~~~

## The end

That is all.
`.replaceAll('~', '`');

const tickOf = (button: Locator): Locator => button.locator('.lucide-check');

test('ticks and failures outlast a reload and Back, but not Undo or a restart @long', async ({ swarm }) => {
  test.slow();
  const activity = new ActivityPage(swarm);
  const { lesson } = activity;
  const buttons = lesson.region.locator('[data-move]');
  const [scale, create, powerOff] = [buttons.nth(0), buttons.nth(1), buttons.nth(2)];
  await lesson.openOwn(LESSON);
  await scale.click();
  await expect(tickOf(scale)).toBeVisible();
  await create.click();
  await expect(create).toContainText('Failed with exit status 1');
  await activity.reload();
  await expect(tickOf(scale)).toBeVisible();
  await expect(create).toContainText('Failed with exit status 1');
  await expect(tickOf(powerOff)).toBeHidden();

  await powerOff.click();
  await expect(tickOf(powerOff)).toBeVisible();
  await activity.reload();
  await activity.undo.click();
  await expect(tickOf(powerOff)).toBeHidden();
  await expect(tickOf(scale)).toBeVisible();

  await lesson.button('Restart the step').click();
  await expect(tickOf(scale)).toBeHidden();
  await powerOff.click();
  await lesson.advanceUntilDone();
  await lesson.next.click();
  await lesson.button('Back').click();
  await expect(tickOf(powerOff)).toBeVisible();
});

test('a refused command is red only until the goals are met @long', async ({ swarm }) => {
  const { lesson } = new ActivityPage(swarm);
  const buttons = lesson.region.locator('[data-move]');
  const failure = lesson.region.getByText('Failed with exit status 1');
  await lesson.openOwn(LESSON);
  await buttons.nth(1).click();
  await expect(failure).toHaveClass(/text-danger/);
  await buttons.nth(2).click();
  await expect(lesson.goals).toContainText(': done');
  await expect(failure).toBeVisible();
  await expect(buttons.nth(1).locator('.text-danger')).toHaveCount(0);
});

test('a request button sends from outside, and the request is followed with its network framed @long', async ({
  swarm,
  page,
}) => {
  const { lesson } = new ActivityPage(swarm);
  await lesson.openOwn(readFileSync('src/testing/testdata/saved-v2/request.lesson.md', 'utf8'));
  const button = lesson.region.getByRole('button', { name: 'Send a request to node2:80' });
  await button.click();
  await expect(tickOf(button)).toBeVisible();
  const ingress = page.locator('.wired-network[data-involved]');
  await expect(ingress).toBeVisible();
  // The frame would run through the word under the name.
  await expect(ingress.getByText('network', { exact: true })).toBeHidden();
});
