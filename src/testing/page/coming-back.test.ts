// @module-tag slow
/** A student returns in the same profile: by a link, in a second tab, on plain HTTP and with storage that fails. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BareBrowser, block, packed, TEACHER } from './bare-browser.mjs';

const sample = (path) => readFileSync(`src/testing/testdata/${path}`, 'utf8').trim();
const assignment = (id) => `---\nassignment: ${id}\ntitle: Homework ${id}\nlessons: [leader-dies]\n---\n`;
const labSheet = (title, ...marks) =>
  `# ${title}\n${marks.map((name) => `\nCreate ${name}:\n${block('bash', `docker config create ${name} /etc/hostname`)}`).join('')}`;

const LESSON = '?lesson=leader-dies';
const SHEET = `?lesson=${TEACHER}lab.md`;
const OWN = '---\nswarmscopeLesson: 2\ntitle: Own\nstart: 1+2\n---\n\n## One\n\nRead.\n\n## Two\n\nTpyo.\n';
const FILES = {
  'one.md': assignment('one'),
  'lab.md': labSheet('Lab A', 'first', 'second'),
  'other.md': labSheet('Lab B', 'other'),
  'own.md': OWN,
};

async function workInLesson(browser, address = LESSON) {
  const tab = await browser.open(address);
  await tab.next();
  await tab.mark('mine');
  return tab;
}

async function workOnSheet(browser, address = SHEET) {
  const tab = await browser.open(address);
  await tab.runBlock(0);
  return tab;
}

const expectLessonResumed = async (tab) => expect([tab.lesson.stepIndex, await tab.marks()]).toEqual([1, ['mine']]);
const expectSheetResumed = async (tab) =>
  expect([tab.page.blockStates(), await tab.marks()]).toEqual([['done', 'open'], ['first']]);

test('in a used profile, every address opens what it names, and none becomes the last work', async () => {
  const browser = new BareBrowser(FILES);
  const free = await browser.open('?start=1+2');
  await free.mark('free');
  await free.leaveTab();
  await (await workInLesson(browser)).leaveTab();
  await (await workOnSheet(browser)).leaveTab();
  for (const [address, kind, title, marks] of [
    ['?start=1+0', 'free', '', []],
    [sample('saved-v1/1-election.link.txt'), 'free', '', []],
    [LESSON, 'lesson', 'The leader dies', ['mine']],
    [`${LESSON}&step=1`, 'lesson', 'The leader dies', []],
    [`?lesson=${TEACHER}own.md`, 'lesson', 'Own', []],
    [`?lesson=${TEACHER}one.md`, 'free', 'Homework one', ['free']],
    [`#a=${packed(assignment('two'))}`, 'free', 'Homework two', ['free']],
    ['?homework=one', 'free', 'Homework one', ['free']],
    [`?lesson=${TEACHER}other.md`, 'sheet', 'Lab B', []],
    [`?sheet=${TEACHER}lab.md`, 'sheet', 'Lab A', ['first']],
    ['?talk=class-45', 'talk', 'Swarm in 45', []],
    ['?scene=leader-dies', 'talk', 'The leader fails', []],
    ['', 'sheet', 'Lab A', ['first']],
  ]) {
    const tab = await browser.open(address);
    expect([tab.activity.activity.kind, tab.activity.title, await tab.marks()], address.slice(0, 50)).toEqual([
      kind,
      expect.stringContaining(title),
      marks,
    ]);
    await tab.leaveTab();
  }
});

test.for(['?scene=nonsense', '?compare=nonsense', '?lesson=nonsense', '?start=nonsense'])(
  '%s brings no cluster, so the default one is shown',
  async (address) => expect((await new BareBrowser().open(address)).services).toEqual(['web']),
);

test("a lesson's link resumes it in a second tab, and Start over lasts and deletes nothing", async () => {
  const browser = new BareBrowser();
  const first = await workInLesson(browser);
  const second = await browser.open(LESSON);
  await expectLessonResumed(second);
  await first.leaveTab();
  await second.press(() => second.activity.resumed.startOver());
  await second.leaveTab();

  const third = await browser.open(LESSON);
  expect([third.lesson.stepIndex, await third.marks()]).toEqual([0, []]);
  const { id } = (await third.myWork()).find(({ view }) => view.step === 1);
  await third.press(({ openSession }) => openSession({ copy: id }));
  await expectLessonResumed(third);
});

test('a link to a later step keeps the progress and the work', async () => {
  const browser = new BareBrowser();
  await (await workInLesson(browser)).leaveTab();
  const linked = await browser.open(`${LESSON}&step=4`);
  expect([linked.lesson.stepIndex, linked.lesson.progress.steps]).toEqual([3, { 'leader-dies': 1 }]);
  await linked.leaveTab();
  await expectLessonResumed(await browser.open(LESSON));
});

test('Continue returns to the cluster of an item of homework', async () => {
  const browser = new BareBrowser();
  const link = `#a=${packed(assignment('one'))}`;
  const first = await browser.open(link);
  await first.enterName('Student');
  await first.takeItem();
  await first.next();
  await first.mark('mine');
  await first.leave();
  await first.leaveTab();
  const again = await browser.open(link);
  await again.takeItem();
  await expectLessonResumed(again);
});

test("a teacher's corrected lesson resumes, and one with other steps says where the work is", async () => {
  const browser = new BareBrowser(FILES);
  const link = `?lesson=${TEACHER}own.md`;
  await (await workInLesson(browser, link)).leaveTab();
  browser.publish('own.md', OWN.replace('Tpyo', 'Typo'));
  const corrected = await browser.open(link);
  await expectLessonResumed(corrected);
  expect(corrected.lesson.lesson.source).toContain('Typo');
  await corrected.leaveTab();

  browser.publish('own.md', `${OWN}\n## Three\n\nMore.\n`);
  const longer = await browser.open(link);
  expect([longer.lesson.stepIndex, longer.activity.note]).toEqual([0, expect.stringContaining('My work')]);
  const { id } = (await longer.myWork()).find(({ view }) => view.step === 1);
  await longer.press(({ openSession }) => openSession({ copy: id }));
  await expectLessonResumed(longer);
});

test('a sheet resumes after it was left, after its teacher has changed it, and after its file has gone', async () => {
  const browser = new BareBrowser(FILES);
  const tab = await workOnSheet(browser);
  await tab.leave();
  await tab.leaveTab();
  const again = await browser.open(SHEET);
  await expectSheetResumed(again);

  browser.publish('lab.md', labSheet('Lab A', 'added', 'first', 'second'));
  await again.reload();
  await again.until(() => again.activity.note?.includes('The sheet has changed'));
  expect(again.page.blockStates()).toEqual(['open', 'done', 'open']);
  await again.leaveTab();

  browser.publish('lab.md');
  const offline = await browser.open(SHEET);
  expect([offline.activity.note, await offline.marks()]).toEqual([expect.stringContaining('saved copy'), ['first']]);
});

test('a sheet resumes by the Share link of a prepared cluster, and starts over from it', async () => {
  const teacher = await new BareBrowser(FILES).open(SHEET);
  await teacher.mark('prepared');
  const { address } = await teacher.during(teacher.page.swarmscope.share({ privateValues: true }));
  await teacher.leaveTab();
  const browser = new BareBrowser();
  await (await workOnSheet(browser, address)).leaveTab();
  const again = await browser.open(address);
  expect(await again.marks()).toEqual(['prepared', 'first']);
  await again.press(() => again.activity.resumed.startOver());
  expect([again.activity.title, await again.marks()]).toEqual(['Lab A', ['prepared']]);
});

test('two tabs on plain HTTP each keep their work', async () => {
  const browser = new BareBrowser({}, { hasLocks: false });
  const first = await browser.open('?start=1+0');
  await first.mark('both');
  const second = await browser.open();
  for (const round of [1, 2]) {
    await first.mark(`first${round}`);
    await second.mark(`second${round}`);
  }
  for (const [name, tab] of Object.entries({ first, second })) {
    await tab.reload();
    expect(await tab.marks()).toEqual(['both', `${name}1`, `${name}2`]);
  }
});

test('a second tab starts a cluster of its own, and offers a copy of the last', async () => {
  const browser = new BareBrowser();
  await (await browser.open('?start=1+0')).mark('mine');
  const second = await browser.open();
  expect(await second.marks()).toEqual([]);
  await second.press(({ openSession }) => openSession({ copy: second.opening.autosaveNotice.elsewhere }));
  expect(await second.marks()).toEqual(['mine']);
});

test('My work lists its rows in the order of the last action', async () => {
  const browser = new BareBrowser(FILES);
  const own = await browser.open('?start=1+0');
  await own.mark('early');
  await (await workInLesson(browser)).leaveTab();
  const lab = await workOnSheet(browser);
  await own.mark('late');
  await lab.advance(5);
  expect((await lab.myWork()).map(({ view }) => view.record.activity.kind)).toEqual(['free', 'sheet', 'lesson']);
});

test('leaving the only cluster adds no second row to My work', async () => {
  const tab = await workInLesson(new BareBrowser());
  await tab.leave();
  expect(await tab.myWork()).toHaveLength(1);
});

test('with full storage, a lesson keeps your cluster and the warning, until both are saved', async () => {
  const browser = new BareBrowser();
  const tab = await browser.open('?start=1+0');
  browser.profile.disk.isFull = true;
  await tab.mark('mine');
  await tab.press(({ continueLesson }) => continueLesson('leader-dies'));
  await tab.leave();
  expect(await tab.marks()).toEqual(['mine']);
  await tab.press(({ continueLesson }) => continueLesson('leader-dies'));
  expect(tab.page.hasUnsavedWork()).toBe(true);

  browser.profile.disk.isFull = false;
  await tab.until(() => !tab.page.hasUnsavedWork());
  await tab.reload();
  await tab.leave();
  expect(await tab.marks()).toEqual(['mine']);
});
