/// <reference lib="dom" />
/** Measures cold visits by the links that a class follows, in turns with the page of the release. */
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import { projectRoot, withBuiltPage } from '../browser.ts';
import type { Measurement, Section } from '../measurement.ts';
import { targets } from '../reference-figures.ts';
import { buildEarlierPage, RELEASE } from './earlier-page.ts';
import { kilobytes, LINE, row, SLOWDOWN } from './first-screen.ts';
import { awaitText } from './lesson-page.ts';
import { type Packet, type SlowServer, serveSlowly } from './slow-server.ts';
import { coldVisit } from './visit.ts';

const PAIRS = 5;

const LINKS = [
  {
    what: "a linked lesson's first text",
    query: `?lesson=${FIRST_LESSON}`,
    act: awaitText,
    aim: targets.lessonLinkRatio,
  },
  { what: "the plain address's prompt", query: '', act: awaitPrompt, aim: targets.promptRatio },
  { what: 'a linked scene can be played', query: '?scene=leader-dies', act: awaitScene, aim: 1 },
] as const;
type Link = (typeof LINKS)[number];

interface Arrival {
  shown: number;
  sent: Packet[];
}

export const links: Section = {
  name: 'links',
  title: `Cold visits by a link (loading at 10 Mbit/s with the main thread slowed ${SLOWDOWN} times)`,
  run: () =>
    withBuiltPage(async (chrome, _, outDir): Promise<Measurement[]> => {
      const earlierDir = buildEarlierPage(projectRoot(), RELEASE);
      if (earlierDir === null) return [];
      const [today, earlier] = [await serveSlowly(outDir, LINE), await serveSlowly(earlierDir, LINE)];
      const follow = async (server: SlowServer, { query, act }: Link): Promise<Arrival> => {
        server.takePackets();
        const { shown, origin } = await coldVisit<{ shown: number }>(chrome, server.address + query, SLOWDOWN, act);
        return { shown, sent: server.takePackets().filter(({ at }) => at <= origin + shown) };
      };
      try {
        // This visit also starts Chromium's processes, so it does not count.
        await follow(today, LINKS[0]);
        const rows: Measurement[] = [];
        for (const link of LINKS) {
          const [now, before]: [Arrival[], Arrival[]] = [[], []];
          for (let pair = 0; pair < PAIRS; pair++) {
            now.push(await follow(today, link));
            before.push(await follow(earlier, link));
          }
          const ratios = now.map(({ shown }, pair) => shown / before[pair]!.shown);
          rows.push(
            timesOf(link.what, now),
            timesOf(`  in ${RELEASE}`, before),
            row(`  relative to ${RELEASE}`, 'times', ratios, { aim: link.aim }),
          );
        }
        return rows;
      } finally {
        today.close();
        earlier.close();
      }
    }),
};

function timesOf(what: string, arrivals: readonly Arrival[]): Measurement {
  const { sent } = arrivals[0]!;
  const requests = new Set(sent.map(({ file }) => file)).size;
  const times = arrivals.map(({ shown }) => shown);
  return row(what, 'ms', times, { beside: `first visit: ${requests} files, ${Math.round(kilobytes(sent))} KB` });
}

/** Runs in the page before any of its scripts. Unlike in `visit.ts`, the user presses nothing. */
function awaitPrompt(limitMs: number): void {
  window.benchVisit = (async () => {
    while (!document.querySelector('.xterm-rows')?.textContent.includes('~$')) {
      if (performance.now() > limitMs) throw new Error('The page never showed its prompt.');
      await new Promise(requestAnimationFrame);
    }
    return { shown: performance.now() };
  })();
}

/** Runs in the page before any of its scripts. A scene can be played once its cluster is drawn and the presenter waits. */
function awaitScene(limitMs: number): void {
  const isPlayable = (): boolean =>
    document.querySelector('[aria-busy="false"] [aria-label="Next step"][aria-disabled="false"]') !== null &&
    /node3/.test(document.querySelector('#stage')?.textContent ?? '');
  window.benchVisit = (async () => {
    do {
      if (performance.now() > limitMs) throw new Error('The scene never became playable.');
      await new Promise(requestAnimationFrame);
    } while (!isPlayable());
    // The scene is on screen when the next frame begins.
    await new Promise(requestAnimationFrame);
    return { shown: performance.now() };
  })();
}
