// @module-tag slow
/** The page's part of opening earlier releases' work: its activity, bookmarks, branches and progress. `saved-work` replays the clusters. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { progressSamples, savedSamples, shownFacts } from '../saved-work/saved-samples.ts';
import { BareBrowser } from './bare-browser.mjs';

const read = (path) => readFileSync(`src/testing/testdata/${path}`, 'utf8').trim();

function openStorage(dump, address) {
  const browser = new BareBrowser();
  browser.restore(JSON.parse(dump));
  return browser.open(address);
}

async function openFile(text) {
  const tab = await new BareBrowser().open('?start=1+0');
  await tab.press(({ openSession }) => openSession({ file: text }));
  return tab;
}

/** Describes the end of every branch. */
async function branchEnds({ swarmscope }) {
  const lines = [];
  for (const { id, from } of swarmscope.branches()) {
    await swarmscope.branch(id);
    const { now, quorum, tasks } = await swarmscope.snapshot();
    const running = tasks.filter(({ state }) => state === 'running').map((one) => `${one.serviceName}@${one.machine}`);
    const { marks = [] } = JSON.parse((await swarmscope.share()).file);
    lines.push(
      `${id} from ${from ? `${from.branch} at ${from.at}` : 'the start'} to ${now / 1e6}`,
      `${id} led by ${quorum?.leader}`,
      `${id} runs ${running.sort().join(' ')}`,
      ...marks.map(({ at, name }) => `${id} bookmark ${at / 1e6} ${name}`),
    );
  }
  return lines;
}

const openers = {
  link: (text) => new BareBrowser().open(text),
  session: openFile,
  storage: openStorage,
  async lesson(text) {
    const tab = await new BareBrowser().open('?start=1+0');
    await tab.takeLesson(text);
    return tab;
  },
};

const needsPage = ({ kind, text, facts }) =>
  ['lesson', 'storage'].includes(kind) || text.includes('&sheet=') || facts.bookmarks.length > 0 || facts.branchEnds;

test.for(savedSamples.filter(needsPage))(
  '$fixture opens with what the page had saved',
  async ({ kind, text, facts, shown }) => {
    const tab = await openers[kind](text);
    const { says: _, ...state } = shown ?? {};
    expect(shownFacts(tab.snapshot)).toMatchObject(state);
    if (kind !== 'lesson') expect(tab.snapshot.now / 1e6).toBe(facts.seconds);
    const { marks = [] } = JSON.parse((await tab.during(tab.page.swarmscope.share())).file);
    expect(marks.map(({ at, name }) => `${at / 1e6} ${name}`)).toEqual(facts.bookmarks);
    if (facts.lessonTitle)
      expect([tab.lesson.lesson.title, tab.page.stepOf(tab.lesson).title]).toEqual([
        facts.lessonTitle,
        facts.stepTitle,
      ]);
    if (facts.progress)
      expect(JSON.parse(tab.profile.items['swarmscope.lessons'] ?? '{}')).toMatchObject(facts.progress);
    if (text.includes('&sheet=')) expect(tab.activity.activity.kind).toBe('sheet');
    if (facts.branchEnds) expect(await tab.during(branchEnds(tab.page))).toEqual(facts.branchEnds);
  },
);

test.for(progressSamples)('$fixture is imported whole', async ({ text, facts }) => {
  const { page, lesson } = await new BareBrowser().open('?start=1+0');
  const { done, steps, points, last } = page.mergeProgress(lesson.progress, page.readProgressFile(text));
  expect({ done: done.toSorted(), steps, points, last }).toEqual(facts.progress);
});

test("an autosave without the times of its work resumes by its lesson's link, over a cluster that can still undo", async () => {
  const dump = read('saved-activities/lesson-over-free-play.json');
  const { last } = JSON.parse(JSON.parse(dump).localStorage['swarmscope.lessons']);
  const tab = await openStorage(dump, `?lesson=${last}`);
  expect(tab.lesson).toMatchObject({ stepIndex: 0, review: expect.anything() });
  await tab.leave();
  expect(tab.page.describe().undo).toEqual(['kill node3', 'kill node4']);
  expect(await tab.run('cat note.txt', 'node1')).toBe('mine');
});

test("an autosave keeps how a lesson's buttons have ended", async () => {
  const tab = await openStorage(read('saved-activities/lesson-buttons.json'));
  expect(Object.values(tab.page.visitOf(tab.lesson).outcomes)).toMatchObject([{ outcome: 0 }, { outcome: 1 }]);
});

test('a link with a sheet of format 1 opens with its correction and its cluster', async () => {
  const tab = await new BareBrowser().open(read('saved-sheets/link.txt'));
  expect(tab.page.useSheet.getState().open.sheet.parts.findLast(({ kind }) => kind === 'command').text).toContain(
    'docker stack deploy -c site.yml corrected',
  );
  expect(tab.snapshot.quorum.leader).toBe('manager1');
});

test('a file with a sheet of format 2 opens with its pages, its correction and its files', async () => {
  const tab = await openFile(read('saved-sheets/pages.json'));
  expect(tab.snapshot.machines.map(({ name }) => name)).toEqual(['boss', 'left']);
  await tab.runBlock(tab.page.blockStates().length - 1);
  expect(tab.services).toEqual(['corrected_web']);
});
