/// <reference lib="dom" />
/** Measures how soon a cold visit shows a lesson's text: on its page today, and through its link in the release. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import { readingPath } from '../../../course/reading/readable.ts';
import { projectRoot, withBuiltPage } from '../browser.ts';
import type { Measurement, Section } from '../measurement.ts';
import { buildEarlierPage, RELEASE } from './earlier-page.ts';
import { LINE, SLOWDOWN } from './first-screen.ts';
import { type SlowServer, serveSlowly } from './slow-server.ts';
import { coldVisit } from './visit.ts';

const PAIRS = 5;

export const lessonPage: Section = {
  name: 'lesson-page',
  title: `Until a lesson's text is shown (loading at 10 Mbit/s with the main thread slowed ${SLOWDOWN} times)`,
  run: () =>
    withBuiltPage(async (chrome, _, outDir): Promise<Measurement[]> => {
      const earlierDir = buildEarlierPage(projectRoot(), RELEASE);
      if (earlierDir === null) return [];
      await addLessonPage(outDir);
      const [today, earlier] = [await serveSlowly(outDir, LINE), await serveSlowly(earlierDir, LINE)];
      const time = async (server: SlowServer, path: string): Promise<number> => {
        server.takePackets();
        return (await coldVisit<{ shown: number }>(chrome, server.address + path, SLOWDOWN, awaitText)).shown;
      };
      const [now, before]: [number[], number[]] = [[], []];
      try {
        // This visit also starts Chromium's processes, so it does not count.
        await time(today, readingPath(FIRST_LESSON));
        for (let pair = 0; pair < PAIRS; pair++) {
          now.push(await time(today, readingPath(FIRST_LESSON)));
          before.push(await time(earlier, `?lesson=${FIRST_LESSON}`));
        }
      } finally {
        today.close();
        earlier.close();
      }
      const ratios = now.map((ms, pair) => ms / before[pair]!);
      return [
        { what: "the lesson's page", unit: 'ms', values: now, better: 'less' },
        { what: `its link in ${RELEASE}`, unit: 'ms', values: before, better: 'less' },
        { what: `relative to ${RELEASE}`, unit: 'times', values: ratios, better: 'less', aim: 1 / 3 },
      ];
    }),
};

/** The page also loads the manual's search. */
async function addLessonPage(site: string): Promise<void> {
  const [{ addFolder }, { renderManual }, { Reading }] = await Promise.all(
    ['site/side-folders', 'manual/render-manual', 'reading/render-reading'].map(
      (name) => import(pathToFileURL(join(projectRoot(), `src/tooling/${name}.mjs`)).href),
    ),
  );
  addFolder(site, 'docs', await renderManual());
  addFolder(site, 'read', await new Reading().allFiles('en'));
}

/** Runs in the page before any of its scripts. */
export function awaitText(limitMs: number): void {
  const isFirstParagraph = (one: Element): boolean =>
    one.textContent.includes('works on one machine') && one.checkVisibility({ visibilityProperty: true });
  window.benchVisit = (async () => {
    do {
      if (performance.now() > limitMs) throw new Error("The page never showed the lesson's text.");
      await new Promise(requestAnimationFrame);
    } while (![...document.querySelectorAll('p')].some(isFirstParagraph));
    // The text is on screen when the next frame begins.
    await new Promise(requestAnimationFrame);
    return { shown: performance.now() };
  })();
}
