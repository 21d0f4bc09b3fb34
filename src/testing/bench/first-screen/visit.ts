/// <reference lib="dom" />
/** One visit with an empty cache: the user presses Kill the leader as soon as it is in sight. */
import type { Browser } from '@playwright/test';
import { openPlainTab } from './plain-tab.ts';
import type { Packet, SlowServer } from './slow-server.ts';

/** Milliseconds since navigation. */
export interface Moments {
  picture: number;
  killed: number;
  prompt: number;
}

export interface Visit extends Moments {
  /** Returns everything that the server had sent by then, including the beginnings of files. */
  sentBy(moment: number): Packet[];
}

declare global {
  interface Window {
    benchVisit: Promise<object>;
  }
}

const LIMIT_MS = 60_000;

export async function visit(chrome: Browser, server: SlowServer, slowdown: number): Promise<Visit> {
  server.takePackets();
  const { origin, ...moments } = await coldVisit<Moments>(chrome, server.address, slowdown, actAsUser);
  const packets = server.takePackets();
  return { ...moments, sentBy: (moment) => packets.filter(({ at }) => at <= origin + moment) };
}

/** `act` runs in the page and sets `benchVisit`. `slowdown` applies to the page's main thread. Chromium cannot slow down a worker. */
export async function coldVisit<Result>(
  chrome: Browser,
  address: string,
  slowdown: number,
  act: (limitMs: number) => void,
): Promise<Result & { origin: number }> {
  const tab = await openPlainTab(chrome);
  try {
    await tab.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
    await tab.send('Page.enable');
    await tab.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${act})(${LIMIT_MS})` });
    await tab.send('Page.navigate', { url: address });
    return await tab.evaluate('benchVisit.then((moments) => ({ ...moments, origin: performance.timeOrigin }))');
  } finally {
    await tab.close();
  }
}

/** Runs in the page before any of its scripts. */
function actAsUser(limitMs: number): void {
  const until = async (what: string, isMet: () => unknown): Promise<number> => {
    while (!isMet()) {
      if (performance.now() > limitMs) throw new Error(`The page never showed ${what}.`);
      await new Promise(requestAnimationFrame);
    }
    return performance.now();
  };
  const shows = (selector: string, text: RegExp): Promise<number> =>
    until(String(text), () => [...document.querySelectorAll(selector)].some((one) => text.test(one.textContent)));
  const act = async (): Promise<Moments> => {
    // The terminal leaves the leader when that dies, so there may be two.
    const prompt = shows('.xterm-rows', /~\$/);
    await shows('#stage', /node5/);
    // The cluster is on screen when the next frame begins.
    await new Promise(requestAnimationFrame);
    const picture = performance.now();
    [...document.querySelectorAll('button')].find((button) => button.textContent === 'Kill the leader')!.click();
    const killed = await shows('#stage', /Powered off/);
    return { picture, killed, prompt: await prompt };
  };
  window.benchVisit = act();
}
