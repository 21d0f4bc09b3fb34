/** Measures how soon the page is usable and how much it works at rest, in turns with the page of an earlier commit. */
import type { Browser } from '@playwright/test';
import { projectRoot, withBuiltPage } from '../browser.ts';
import type { Measurement, Section } from '../measurement.ts';
import { references, targets } from '../reference-figures.ts';
import { buildEarlierPage, RELEASE } from './earlier-page.ts';
import { mainThread } from './main-thread.ts';
import { type Line, type Packet, type SlowServer, serveSlowly } from './slow-server.ts';
import { type Moments, type Visit, visit } from './visit.ts';

export const LINE: Line = { bitsPerSecond: 10_000_000, roundTripMs: 20 };
export const SLOWDOWN = 4;
const VISITS = 7;

export const firstScreen: Section = {
  name: 'first-screen',
  title: `The first screen in Chromium (1366x650, no GPU; loading at 10 Mbit/s with the main thread slowed ${SLOWDOWN} times)`,
  run: () => withSlowServers(loading),
};

export const atRest: Section = {
  name: 'at-rest',
  title: 'The first screen in Chromium, once it has loaded (1366x650, no GPU)',
  run: () => withSlowServers((chrome, today, earlier) => mainThread(chrome, today.address, earlier?.address ?? null)),
};

function withSlowServers(measure: typeof loading): Promise<Measurement[]> {
  return withBuiltPage(async (chrome, _, outDir) => {
    const earlierDir = buildEarlierPage(projectRoot(), RELEASE);
    const today = await serveSlowly(outDir, LINE);
    const earlier = earlierDir === null ? null : await serveSlowly(earlierDir, LINE);
    try {
      return await measure(chrome, today, earlier);
    } finally {
      today.close();
      earlier?.close();
    }
  });
}

export function row(what: string, unit: string, values: number[], more: Partial<Measurement> = {}): Measurement {
  return { what, unit, values, better: 'less', ...more };
}

async function loading(chrome: Browser, today: SlowServer, earlier: SlowServer | null): Promise<Measurement[]> {
  // This visit also starts Chromium's processes, so it does not count.
  await visit(chrome, today, 1);
  const now: Visit[] = [];
  const before: Visit[] = [];
  for (let run = 0; run < VISITS; run++) {
    now.push(await visit(chrome, today, SLOWDOWN));
    if (earlier) before.push(await visit(chrome, earlier, SLOWDOWN));
  }
  const compared = (what: string, moment: keyof Moments, aim: number): Measurement[] => {
    const times = (visits: Visit[]): number[] => visits.map((one) => one[moment]);
    const ratios = before.map((one, run) => now[run]![moment] / one[moment]);
    return [
      row(what, 'ms', times(now)),
      row(`  in ${RELEASE}`, 'ms', times(before)),
      row(`  relative to ${RELEASE}`, 'times', ratios, { aim }),
    ];
  };
  const sent = now.map(({ sentBy, killed }) => sentBy(killed));
  return [
    ...compared('first picture', 'picture', 1),
    ...compared('Kill the leader has taken effect', 'killed', 1),
    row('  downloaded by then, compressed', 'KB', sent.map(kilobytes), {
      beside: `${largest(sent[0]!)}; ${references.bytes}`,
    }),
    ...compared('prompt', 'prompt', targets.promptRatio),
  ];
}

export function kilobytes(packets: readonly Packet[]): number {
  return packets.reduce((sum, { bytes }) => sum + bytes, 0) / 1000;
}

/** Lists the largest files, without the hashes in their names. */
function largest(packets: readonly Packet[]): string {
  const files = [...new Set(packets.map(({ file }) => file))];
  return files
    .map((name) => ({ name, size: kilobytes(packets.filter(({ file }) => file === name)) }))
    .sort((a, b) => b.size - a.size)
    .slice(0, 6)
    .map(({ name, size }) => `${name.replace(/^assets\/|-[\w-]{8}(?=\.\w+$)/g, '')} ${Math.round(size)}`)
    .join(', ');
}
