/** A scene is exported, and the talk goes on where it was. */
import { expect, type Locator, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { savedByButton } from '../support/downloads.ts';
import { openFile } from '../support/open.ts';
import { PresenterBar } from '../support/presenter-bar.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const TALK = `---
swarmscopeTalk: 1
title: Failures
---

## Welcome

Hello

## A failure

~~~~scene
---
title: A failure
cluster: { managers: 1, workers: 1 }
---

## Two nodes

A note

## Power off

~~~predict
question: Is node2 Down at once?
answers: [{ say: It is }, { say: It is not, right: true, feedback: That takes a timeout. }]
~~~

~~~do
!power-off node2
wait 1
~~~
~~~~
`.replaceAll('~', '`');

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Opens the export at the scene's question. */
async function openExport(swarm: SwarmPage): Promise<PresenterBar> {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning();
  await swarm.run('node1', 'echo mine > own');
  await openFile(page, { name: 'talk.md', text: TALK });
  await presenter.expectAt(1);
  await expect(button(page, 'Export this scene')).toBeHidden();
  for (const position of [2, 3]) {
    await page.keyboard.press('PageDown');
    await presenter.expectAt(position);
  }
  await button(page, 'Export this scene').click();
  return presenter;
}

test("a scene's pictures are saved, and the talk and the user's cluster stay as they were", async ({ swarm }) => {
  const { page } = swarm;
  const presenter = await openExport(swarm);
  const { now, eventCount } = await swarm.snapshot();
  const files = unzipSync((await savedByButton(page, 'Pictures')).bytes);
  expect(Object.keys(files)).toEqual(['01-two-nodes.png', '02-question-power-off.png', '03-answer-power-off.png']);
  const pictures = Object.values(files).map((bytes) => Buffer.from(bytes));
  expect(pictures.map((png) => png.readUInt32BE(16))).toEqual([1920, 1920, 1920]);
  expect(new Set(pictures.map((png) => png.toString('base64'))).size).toBe(3);
  await presenter.expectAt(3);
  const dialog = page.getByRole('dialog');
  await button(page, 'Clip').click();
  await expect(dialog.getByRole('progressbar')).not.toHaveAttribute('aria-valuenow', '0');
  await button(page, 'Cancel').click();
  await expect(dialog).toContainText('The export was cancelled.');
  await presenter.expectAt(3);
  expect(await swarm.snapshot()).toMatchObject({ now, eventCount });
  for (const name of ['Close', 'End']) await button(page, name).click();
  await expect.poll(async () => (await swarm.snapshot()).machines.length).toBe(5);
  expect((await swarm.run('node1', 'cat own')).screen).toBe('mine');
});
