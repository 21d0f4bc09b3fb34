/** Keeping a lecture as a lesson, and taking that in another browser profile. */
import { type Browser, expect, type Locator, type Page } from '@playwright/test';
import { seriousFindings } from '../support/axe.ts';
import { endOf, KeepPage } from '../support/keep-page.ts';
import { LessonColumn } from '../support/lesson-column.ts';
import { SwarmPage, test } from '../support/swarm-page.ts';

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

async function type(swarm: SwarmPage, host: string, command: string, seconds: number): Promise<void> {
  await (await swarm.openTerminal(host)).enter(command);
  await swarm.advance(seconds);
}

async function openAsStudent(browser: Browser, link: string): Promise<LessonColumn & { swarm: SwarmPage }> {
  const swarm = new SwarmPage(await (await browser.newContext()).newPage());
  await swarm.openRunning(link);
  const column = new LessonColumn(swarm);
  await expect(column.region.getByText('Setting up the cluster')).toBeHidden();
  return Object.assign(column, { swarm });
}

/** Presses each button of the step, and lets time pass until it is done. */
async function playStep(swarm: SwarmPage, region: Locator): Promise<void> {
  for (const move of await region.locator('[data-move]').all()) {
    await move.click();
    // Time that passed before the line has begun would make the recording miss it.
    await expect(move.and(region.locator('[aria-busy=true], :has(.lucide-check)'))).toBeVisible({ timeout: 60_000 });
    while (await move.isDisabled()) await swarm.advance(1);
  }
}

test('a lecture becomes a lesson that ends the same way for a student', async ({ swarm, browser }) => {
  test.slow();
  const { page } = swarm;
  await swarm.open();
  await type(swarm, 'node1', 'cd examples', 1);
  await type(swarm, 'node1', 'docker service scael web=8', 1);
  await type(swarm, 'node1', 'docker service scale web=8', 20);
  await swarm.view('Raft').click();
  await type(swarm, 'node2', 'docker-machine kill node1', 80);
  await swarm.view('Overview').click();
  await type(swarm, 'node2', 'cd examples/blog', 1);
  await type(swarm, 'node2', 'docker node update --availability drain node5', 20);
  await type(swarm, 'node2', 'docker service scale web=3', 20);
  const inClass = endOf(await swarm.snapshot());

  const keep = new KeepPage(swarm);
  await swarm.openHistory();
  await button(page, 'Keep as a lesson').click();
  await expect(keep.choice.getByRole('checkbox', { name: 'docker service scale web=8' })).toBeChecked();
  await keep.choice.getByRole('checkbox', { name: 'A typed line' }).check();
  await expect(keep.choice).toContainText('docker service scael web=8');
  await keep.takeTickedText();
  await keep.expectSameEnd();
  await expect(keep.chapters).toHaveText([
    /A command that failed/,
    /web scales to 8/,
    /node1 loses power/,
    /Draining node5/,
    /web scales to 3/,
  ]);
  await expect(keep.screen.getByLabel('Keep: A command that failed')).not.toBeChecked();
  await expect(keep.chapter).toContainText('web was scaled from 6 to 8 replicas.');
  await expect(keep.chapter.frameLocator('iframe').locator('[data-ref^="task:"]').first()).toBeVisible({
    timeout: 60_000,
  });
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);

  await keep.screen.getByLabel('Keep: Draining node5').uncheck();
  await expect(keep.screen).toContainText('Without “Draining node5”, the lesson ends differently. node5 was');
  await page.keyboard.press('Control+z');
  await keep.expectSameEnd();
  await keep.screen.getByLabel('Lesson title').fill('Week 7');
  await keep.show('node1 loses power');
  await keep.chapter.getByLabel('Your own words').fill('Watch the timers.');
  await keep.show('web scales to 3');
  await button(keep.chapter, 'Make it an exercise').click();
  await expect(keep.chapter).toContainText('Your solution meets the goals.', { timeout: 60_000 });
  await expect(keep.chapter).toContainText('Running web tasks: 3');
  const link = await keep.share('Week 7');

  const student = await openAsStudent(browser, link);
  const expectStep = async (title: string): Promise<void> => {
    await expect(student.region.getByRole('heading', { level: 3 })).toHaveText(title);
    await expect(student.button('Next').or(student.button('Finish'))).toBeVisible();
    await expect(student.region.getByText('Setting up the cluster')).toBeHidden({ timeout: 60_000 });
  };
  await expectStep('web scales to 8');
  await playStep(student.swarm, student.region);
  // Time stands still after a chapter.
  await expect(student.swarm.page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  // The student's own command is taken back, and a chapter that is skipped is played unseen.
  await type(student.swarm, 'node2', 'docker service rm web', 2);
  await expect(student.region).toContainText("You are on your own branch. Next returns to the class's recording.");
  await student.button('Next').click();
  await expectStep('node1 loses power');
  await expect(student.region).toContainText("You are back on the class's recording.");
  await expect(student.swarm.view('Raft')).toHaveAttribute('aria-selected', 'true');
  await expect(student.region).toContainText('Watch the timers.');
  await student.button('Next').click();
  await expectStep('Draining node5');
  await student.button('Play this step').click();
  await student.advanceUntil(() => student.button('Play this step').isEnabled());
  await student.button('Next').click();
  await expectStep('web scales to 3');
  await expect(student.region).not.toContainText('docker service scale');
  await type(student.swarm, 'node2', 'docker service update --replicas 3 web', 20);
  await expect(student.button('Finish')).toBeEnabled();
  expect(endOf(await student.swarm.snapshot())).toEqual(inClass);
  expect(student.swarm.errors).toEqual([]);
});

test('a file of nano and a What if are kept, a password is not, and the edits survive a reload', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  const keep = new KeepPage(swarm);
  await swarm.open();
  await type(swarm, 'node1', 'nano motd', 1);
  await page.getByRole('textbox', { name: /motd/ }).fill('hello [class]\n');
  await page.keyboard.press('Control+s');
  await page.keyboard.press('Control+x');
  await type(swarm, 'node1', 'docker config create motd motd', 2);
  await type(swarm, 'node1', 'docker service update -d --env-add KEY=Herbst2026qZ web', 90);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(40);
  await button(page, 'What if…').click();
  await expect(button(page, 'Watch side by side')).toBeVisible({ timeout: 90_000 });
  await page.keyboard.press('Escape');
  await swarm.advance(1);

  await keep.open();
  await keep.expectSameEnd();
  await expect(keep.chapters).toHaveText([
    /Storing motd/,
    /web/,
    /node5 loses power/,
    /What if .* when node5 lost power\?/,
  ]);
  await expect(keep.chapter).toContainText('hello [class]');
  await keep.chapter.getByLabel('Your own words').fill('The key is Herbst2026qZ.');
  await expect(keep.screen).toContainText('Your words repeat private values.', { timeout: 60_000 });
  await expect(button(keep.screen, 'Share with the class')).toBeDisabled();
  await keep.screen.getByRole('radio', { name: 'Use a placeholder' }).click();
  await expect(keep.screen).toContainText('Saved under Teach.', { timeout: 60_000 });
  await button(keep.screen, 'Close').click();
  await swarm.advance(1);
  await page.reload();

  await keep.open();
  await keep.expectSameEnd();
  await expect(keep.chapter.getByLabel('Your own words')).toHaveValue('The key is Herbst2026qZ.');
  await button(keep.screen, 'Edit as Markdown').click();
  const markdown = page.getByLabel('Markdown of the lesson');
  await expect(markdown).toHaveValue(
    /The key is placeholder\d[\s\S]*hello \[class\][\s\S]*KEY=placeholder\d[\s\S]*This was the result in class/,
  );
  await expect(markdown).not.toHaveValue(/Herbst/);
});
