/** A lesson's and a lab sheet's column: buttons, images, remedies and a phone's room. */
import { expect, type Locator } from '@playwright/test';
import { ActivityPage } from '../support/activity-page.ts';
import { phoneSize } from '../support/layout-checks.ts';
import { LessonColumn } from '../support/lesson-column.ts';
import { button, cards, lab, openLinked, press, ticks } from '../support/sheet-page.ts';
import { test } from '../support/swarm-page.ts';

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

const svg = (width: number, inside = ''): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${width / 4}" viewBox="0 0 400 100">
  <circle cx="200" cy="50" r="40" fill="none" stroke="black"/>${inside}</svg>`;
const SCRIPTED = svg(200, `<script>console.error('The script ran.')</script>${' '.repeat(300_000)}`);

const PICTURES = `---
title: Pictures
---

## Look

![A wide diagram](https://images.example/wide.svg)
![An embedded diagram](data:image/svg+xml;base64,${Buffer.from(SCRIPTED).toString('base64')})
![A page that is no image](https://images.example/page.html)
![A diagram <b>beside</b> the file](favicon.svg)

\`\`\`python
print("<img src=x>")
\`\`\`
`;

test('ticks and failures outlast a reload and Back, but not Undo or a restart', async ({ swarm }) => {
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

test('images fit the column, send no referrer, and give way to their description', async ({ swarm }) => {
  const referrers: (string | undefined)[] = [];
  await swarm.page.route('https://images.example/*', async (route) => {
    referrers.push((await route.request().allHeaders()).referer);
    const isImage = route.request().url().endsWith('.svg');
    await route.fulfill({
      contentType: isImage ? 'image/svg+xml' : 'text/html',
      body: isImage ? svg(2000) : '<p>No</p>',
    });
  });
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(PICTURES);
  const wide = lesson.region.getByRole('img', { name: 'A wide diagram' });
  await expect(wide).toHaveJSProperty('naturalWidth', 2000);
  const [image, column] = [(await wide.boundingBox())!, (await lesson.region.boundingBox())!];
  expect(image.x + image.width).toBeLessThan(column.x + column.width);
  expect(image.width / image.height).toBeCloseTo(4, 1);
  await expect(lesson.region.getByRole('img', { name: 'An embedded diagram' })).toHaveJSProperty('naturalWidth', 200);
  await expect(lesson.region.getByText('A page that is no image')).toBeVisible();
  await expect(lesson.region.getByText('A diagram <b>beside</b> the file')).toBeVisible();
  await expect(lesson.region.getByText('print("<img src=x>")')).toBeVisible();
  await expect(lesson.region.locator('img')).toHaveCount(2);
  expect(referrers).toEqual([undefined, undefined]);
});

test('on a phone, the picture stays in sight above the text', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize(phoneSize);
  await lesson.openSample();
  await expect(swarm.stage.locator('[data-ref="machine:node3"]')).toBeInViewport({ ratio: 0.9 });
  await expect(lesson.next).toBeInViewport({ ratio: 1 });
  await expect(lesson.button('Read on')).toBeVisible();
  await swarm.page.getByRole('button', { name: 'Collapse the panel' }).click();
  await expect(lesson.region).toBeHidden();
  await swarm.page.getByRole('button', { name: 'Read', exact: true }).click();
  await expect(lesson.step).toHaveText('Read');
});

test('on a low phone, the intro shows its service whole, and Next is not where Continue was', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize({ width: 390, height: 664 });
  await lesson.open('ten-minutes');
  await lesson.next.click();
  const service = swarm.stage.locator('[data-ref^="service:"]').first();
  await expect(service).toBeInViewport({ ratio: 0.98 });
  await lesson.next.click();
  await lesson.answer([1]);
  await lesson.button('Kill a web container on node4').click();
  const pressed = (await lesson.button('Continue').boundingBox())!;
  await lesson.advanceUntilDone();
  await expect(lesson.button('Watch again')).toBeVisible();
  const next = (await lesson.next.boundingBox())!;
  expect(next.x + next.width).toBeLessThanOrEqual(pressed.x);
});

test('a step that the sheet leaves out is offered', async ({ swarm }) => {
  const { page } = swarm;
  const create = 'docker service create --name db --mode global --network back --secret pw';
  await openLinked(
    swarm,
    lab(
      `echo hush | docker secret create pw -\n${create} --mount type=bind,src=/mnt/db,dst=/data redis`,

      'docker node rm node3',
    ),
  );
  const [service, removal] = await cards(page).all();
  await press(swarm, service);
  await button(service, 'Create the network back first').click();
  await swarm.advanceUntil('a rejected task', ({ tasks }) => tasks.some(({ state }) => state === 'rejected'));
  await press(swarm, service, 'Stop');
  await expect(service).toContainText('The service db does not start');
  await expect(ticks(service)).toBeHidden();
  await button(service, 'Create /mnt/db on all nodes').click();
  await swarm.advanceUntil('three tasks', ({ services }) => services[0]?.running === 3);
  await expect(ticks(service)).toBeVisible();

  await press(swarm, removal);
  await button(removal, 'Let node3 leave its swarm first').click();
  await swarm.advanceUntil('two nodes', ({ nodes }) => nodes.length === 2);
  await expect(ticks(removal)).toBeVisible();
});
