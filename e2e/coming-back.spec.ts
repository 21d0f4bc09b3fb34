/** A student returns in the same profile: by a link, in a second tab, on plain HTTP and with storage that fails. */
import { expect } from '@playwright/test';
import { HomeworkPage } from './support/homework-page.ts';
import { openFile } from './support/open.ts';
import { test as base } from './support/swarm-page.ts';
import {
  labSheet,
  PLAIN_HTTP,
  packedAssignment,
  type StudentTab,
  TEACHER,
  UsedProfile,
} from './support/used-profile.ts';

const test = base.extend<{ profile: UsedProfile }>({ profile: ({ context }, use) => use(new UsedProfile(context)) });

test.use({ viewport: { width: 1366, height: 650 } });

const LESSON = './?lesson=leader-dies';
const SHEET = `./?lesson=${TEACHER}lab.md`;

async function workInLesson(profile: UsedProfile): Promise<StudentTab> {
  const tab = await profile.open(LESSON);
  await tab.lesson.next.click();
  await tab.create('mine');
  return tab;
}

async function expectLessonResumed(tab: StudentTab): Promise<void> {
  await expect(tab.lesson.region).toContainText('Step 2 of');
  expect(await tab.configs()).toEqual(['mine']);
}

async function expectSheetResumed(tab: StudentTab): Promise<void> {
  await expect(tab.ticks).toHaveCount(1);
  await expect(tab.button('Start over')).toBeVisible();
  expect(await tab.configs()).toEqual(['first']);
}

test("a teacher's link wins over the last lesson, whose own link resumes it", async ({ profile }) => {
  await (await workInLesson(profile)).close();
  const linked = await profile.open(SHEET);
  await expect(linked.sheet).toContainText('Lab A');
  await linked.close();
  await expectLessonResumed(await profile.open(LESSON));
});

test('a packed assignment opens after one from an address @long', async ({ profile }) => {
  const first = await profile.open(`./?lesson=${TEACHER}one.md`);
  await new HomeworkPage(first.swarm).enterName('Student');
  await first.close();
  const { page } = await profile.open(`./${packedAssignment('two')}`);
  await expect(page.getByRole('dialog', { name: 'Homework two' })).toBeVisible();
});

test("a lesson's link resumes it in a second tab, and Start over lasts and deletes nothing @long", async ({
  profile,
}) => {
  const first = await workInLesson(profile);
  const second = await profile.open(LESSON);
  await expectLessonResumed(second);
  await first.close();
  await second.button('Start over').click();
  await expect(second.lesson.region).toContainText('Step 1 of');
  await second.close();
  const third = await profile.open(LESSON);
  expect(await third.configs()).toEqual([]);
  await (await third.myWork()).getByRole('button', { name: /^The leader dies.*step 2/ }).click();
  await expectLessonResumed(third);
});

for (const step of [1, 4])
  test(`step=${step} opens that step, and keeps the progress and the work @long`, async ({ profile }) => {
    await (await workInLesson(profile)).close();
    const linked = await profile.open(`${LESSON}&step=${step}`);
    await expect(linked.lesson.region).toContainText(`Step ${step} of`);
    const { steps } = await linked.page.evaluate(() => JSON.parse(localStorage['swarmscope.lessons']));
    expect(steps).toEqual({ 'leader-dies': 1 });
    await linked.close();
    await expectLessonResumed(await profile.open(LESSON));
  });

test('Continue returns to the cluster of an item of homework @long', async ({ profile }) => {
  const first = await profile.open(`./${packedAssignment('one')}`);
  const homework = new HomeworkPage(first.swarm);
  await homework.enterName('Student');
  await homework.take('The leader dies');
  await first.lesson.next.click();
  await first.create('mine');
  await first.leave();
  await first.close();
  const again = await profile.open(`./${packedAssignment('one')}`);
  await again.button('Continue').click();
  await expectLessonResumed(again);
});

const waysBack: Record<string, (tab: StudentTab, profile: UsedProfile) => Promise<string>> = {
  'its own address': async ({ page }) => page.url(),
  'its link after leaving it': (tab) =>
    tab
      .button('Leave the sheet')
      .click()
      .then(() => SHEET),
  async 'its address after the file has gone'({ page }, { files }) {
    delete files['lab.md'];
    return page.url();
  },
};

for (const [way, addressOf] of Object.entries(waysBack))
  test(`a sheet resumes by ${way} @long`, async ({ profile }) => {
    const tab = await profile.open(SHEET);
    await tab.runBlock('first');
    const address = await addressOf(tab, profile);
    await tab.close();
    await expectSheetResumed(await profile.open(address));
  });

test('a sheet that its teacher has changed resumes with the new text, and its ticks follow @long', async ({
  profile,
}) => {
  const tab = await profile.open(SHEET);
  await tab.runBlock('first');
  await tab.close();
  profile.files['lab.md'] = labSheet('Lab A', 'added', 'first', 'second');
  const again = await profile.open(SHEET);
  await expect(again.sheet).toContainText('Create added');
  await expectSheetResumed(again);
  await expect(again.sheet.locator('[data-kind=command]').nth(1).getByRole('img', { name: 'Done' })).toBeVisible();
});

for (const prepared of [[], ['prepared']])
  test(`a sheet resumes by a Share link with ${prepared.length} changes, and starts over from it @long`, async ({
    profile,
    browser,
  }) => {
    const elsewhere = await browser.newContext();
    const teacher = await new UsedProfile(elsewhere).open(SHEET);
    await expect(teacher.sheet).toBeVisible();
    for (const name of prepared) await teacher.create(name);
    const { address } = await teacher.page.evaluate(() => window.swarmscope.share());
    await elsewhere.close();
    // A link with an unused cluster names only the sheet, however the student has got that.
    const tab = await profile.open(prepared.length > 0 ? address : SHEET);
    await tab.runBlock('first');
    await tab.close();
    const again = await profile.open(address);
    await expect(again.ticks).toHaveCount(1);
    expect(await again.configs()).toEqual([...prepared, 'first']);
    await again.button('Start over').click();
    await expect.poll(() => again.configs()).toEqual(prepared);
    await expect(again.sheet).toContainText('Lab A');
  });

test('two tabs on plain HTTP each keep their work @long', async ({ profile }) => {
  const first = await profile.open(PLAIN_HTTP);
  expect(await first.page.evaluate(() => 'locks' in navigator)).toBe(false);
  await first.create('both');
  const second = await profile.open(PLAIN_HTTP);
  for (const round of [1, 2]) {
    await first.create(`first${round}`);
    await second.create(`second${round}`);
  }
  for (const [name, tab] of Object.entries({ first, second })) {
    await tab.reload();
    expect(await tab.configs()).toEqual(['both', `${name}1`, `${name}2`]);
  }
});

for (const address of ['./', './?start=voting-app', LESSON, SHEET])
  test(`a second tab that only shows ${address} does not become the last cluster @long`, async ({ profile }) => {
    const first = await profile.open();
    await first.create('mine');
    const second = await profile.open(address);
    if (address === SHEET) await expect(second.sheet).toBeVisible();
    await second.swarm.advance(5);
    await second.close();
    await first.close();
    const again = await profile.open();
    expect(await again.configs()).toEqual(['mine']);
    await expect(await again.myWork()).toHaveCount(1);
  });

test('with full storage, a lesson keeps your cluster and the warning, until both are saved @long', async ({
  profile,
}) => {
  const tab = await profile.open();
  await tab.saved();
  const [worker] = tab.page.workers();
  await worker.evaluate(`{
    const { put } = IDBObjectStore.prototype;
    self.isFull = true;
    IDBObjectStore.prototype.put = function (value) {
      if (self.isFull) throw new DOMException('', 'QuotaExceededError');
      return put.call(this, value);
    };
  }`);
  await tab.create('mine');
  await tab.start('Learn', 'The leader dies');
  await tab.leave();
  expect(await tab.configs()).toEqual(['mine']);
  await tab.start('Learn', 'The leader dies');
  const warning = tab.page.getByRole('complementary', { name: 'Not saved' });
  await warning.getByRole('button', { name: 'Dismiss' }).click();
  await expect(warning).toHaveText('Not saved');
  await worker.evaluate('self.isFull = false');
  await expect(warning).toBeHidden();
  await tab.reload();
  await tab.leave();
  expect(await tab.configs()).toEqual(['mine']);
});

test('saving goes on after the browser has closed and emptied its database @long', async ({
  profile,
  context,
  baseURL,
}) => {
  const tab = await profile.open();
  await tab.create('before');
  const browser = await context.newCDPSession(tab.page);
  await browser.send('Storage.clearDataForOrigin', { origin: new URL(baseURL).origin, storageTypes: 'indexeddb' });
  await tab.create('after');
  await tab.reload();
  expect(await tab.configs()).toEqual(['before', 'after']);
});

test('My work tells its rows apart, in the order of the last action @long', async ({ profile }) => {
  const own = await profile.open();
  await own.create('early');
  await (await workInLesson(profile)).close();
  const lab = await profile.open(SHEET);
  await lab.runBlock('first');
  await own.create('late');
  await lab.swarm.advance(5);
  await expect(await lab.myWork()).toHaveText([
    /Cluster.*config create late.*another tab/,
    /^Lab A.*Lab sheet.*config create first/,
    /^The leader dies.*Lesson, step 2/,
  ]);
});

test("a teacher's corrected lesson resumes, and one with other steps says where the work is @long", async ({
  profile,
}) => {
  const link = `./?lesson=${TEACHER}own.md`;
  const text = '---\nswarmscopeLesson: 2\ntitle: Own\nstart: 1+2\n---\n\n## One\n\nRead.\n\n## Two\n\nTpyo.\n';
  profile.files['own.md'] = text;
  const first = await profile.open(link);
  await first.lesson.next.click();
  await first.create('mine');
  await first.close();
  profile.files['own.md'] = text.replace('Tpyo', 'Typo');
  const second = await profile.open(link);
  await expectLessonResumed(second);
  await expect(second.lesson.region).toContainText('Typo');
  await second.close();
  profile.files['own.md'] += '\n## Three\n\nMore.\n';
  const third = await profile.open(link);
  await expect(third.lesson.region).toContainText(/Step 1 of 3.*My work/);
  await third.close();
  delete profile.files['own.md'];
  const fourth = await profile.open(link);
  await fourth.button('Open a file or My work').click();
  await fourth.page.getByRole('button', { name: /^Own.*step 2/ }).click();
  await expectLessonResumed(fourth);
});

test("a reload fetches a sheet's correction @long", async ({ profile }) => {
  const tab = await profile.open(SHEET);
  await tab.runBlock('first');
  profile.files['lab.md'] = labSheet('Lab A', 'first', 'corrected');
  await tab.reload();
  await expect(tab.sheet).toContainText(/The sheet has changed.*Create corrected/s);
  await expect(tab.ticks).toHaveCount(1);
});

test('leaving the only cluster adds no second row to My work @long', async ({ profile }) => {
  const tab = await workInLesson(profile);
  await tab.leave();
  await expect(await tab.myWork()).toHaveCount(1);
});

test('with blocked storage, a lesson keeps your cluster, and leaving the page needs a confirmation @long', async ({
  profile,
  context,
}) => {
  const block = (...names: string[]): string =>
    `for (const name of ${JSON.stringify(names)}) Object.defineProperty(self, name, { get() { throw new DOMException('Denied', 'SecurityError'); } });`;
  await context.addInitScript(block('localStorage', 'sessionStorage'));
  await context.route(/\/worker-(?!client)[^/]*\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: block('indexedDB') + (await response.text()) });
  });
  const tab = await profile.open();
  await tab.create('mine');
  await tab.start('Learn', 'The leader dies');
  await expect(tab.page.getByRole('complementary', { name: 'Not saved' })).toContainText('Denied');
  const asked = tab.page.waitForEvent('dialog', { timeout: 20_000 });
  await tab.page.close({ runBeforeUnload: true });
  await (await asked).dismiss();
  await tab.leave();
  expect(await tab.configs()).toEqual(['mine']);
});

test("a sheet's download is work that its link resumes, and deleting a row asks first @long", async ({ profile }) => {
  const tab = await profile.open(SHEET);
  await tab.runBlock('first');
  const download = tab.page.waitForEvent('download');
  await (await tab.myWork()).getByRole('button', { name: /^Download/ }).click();
  await openFile(tab.page, await (await download).path());
  await expect(tab.page.getByRole('dialog')).toBeHidden();
  await tab.close();
  const again = await profile.open(`./?sheet=${TEACHER}lab.md`);
  expect(await again.configs()).toEqual(['first']);
  const rows = await again.myWork();
  for (const [answer, left] of [
    ['Cancel', 2],
    ['Delete', 1],
  ]) {
    await rows.last().getByRole('button', { name: 'Delete Lab A' }).click();
    await again.button(answer).press('Enter');
    await expect(rows).toHaveCount(left);
  }
});

test('the notice of a restored cluster leaves the terminal at the first command @long', async ({ profile }) => {
  await (await profile.open()).close();
  const tab = await profile.open();
  const notice = tab.page.getByRole('complementary', { name: 'Saved work' });
  await expect(notice).toBeVisible();
  await tab.swarm.terminal('node1').enter('pwd');
  await tab.swarm.terminal('node1').expectText('/home/docker');
  await tab.swarm.painted();
  expect(await notice.count()).toBe(0);
});
