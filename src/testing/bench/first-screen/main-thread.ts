/** Measures the main thread's CPU time on the first screen. It times no frames, because that would make the thread produce all of them. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from '@playwright/test';
import type { Measurement } from '../measurement.ts';
import { openTab, type Tab } from './background-tab.ts';
import { RELEASE } from './earlier-page.ts';

const AIMS = { ratio: 1, presenting: 0.5, idle: 5 } as const;
const TURNS = 5;
const RECORDING_MS = 4000;
const PAUSED_MS = 2000;
const SETTLE_MS = 1500;

/** Presses Alt+V, and waits for the projector's terminal. */
const PRESENT = `(async () => {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'v', code: 'KeyV', altKey: true, bubbles: true }));
  for (let tries = 0; !document.querySelector('[data-projected] .xterm'); tries++) {
    if (tries === 600) throw new Error('Presentation mode did not open');
    await new Promise((go) => setTimeout(go, 50));
  }
})()`;

export async function mainThread(
  chrome: Browser,
  todayAddress: string,
  earlierAddress: string | null,
): Promise<Measurement[]> {
  const today = await warmedUp(chrome, todayAddress);
  const earlier = earlierAddress === null ? null : await warmedUp(chrome, earlierAddress);
  const presenter = await warmedUp(chrome, `${todayAddress}?layers=off`, PRESENT);
  const now: number[] = [];
  const presenting: number[] = [];
  const before: number[] = [];
  for (let turn = 0; turn < TURNS; turn++) {
    now.push(await playing(today));
    presenting.push(await playing(presenter));
    if (earlier) before.push(await playing(earlier));
  }
  await earlier?.close();
  await presenter.close();
  await sleep(SETTLE_MS);
  // One of these may contain the garbage collection that V8 starts when a page falls idle.
  const paused = [await work(today, PAUSED_MS), await work(today, PAUSED_MS), await work(today, PAUSED_MS)];
  await today.hide();
  const hidden = await playing(today, SETTLE_MS, 2 * RECORDING_MS);
  await today.close();
  const relative = (what: string, values: number[], aim: number): Measurement => {
    const ratios = before.map((value, turn) => values[turn]! / value);
    return { ...row(`${what}, relative to ${RELEASE}'s first screen`, ratios), unit: 'times', aim };
  };
  return [
    row('playing', now),
    row(`playing, ${RELEASE}`, before),
    relative('playing', now, AIMS.ratio),
    row('Presentation mode without layers', presenting),
    relative('Presentation mode', presenting, AIMS.presenting),
    { ...row('paused', paused), aim: AIMS.idle },
    { ...row('playing in a hidden tab', [hidden]), aim: AIMS.idle },
  ];
}

function row(what: string, values: number[]): Measurement {
  return { what: `main thread, ${what}`, unit: 'ms/s', values, better: 'less' };
}

export async function warmedUp(chrome: Browser, address: string, preparation?: string): Promise<Tab> {
  const tab = await openTab(chrome, address);
  if (preparation) await tab.evaluate(preparation);
  await playing(tab);
  return tab;
}

/** Measures the page while it plays. Pauses afterwards, so that both pages cover the same span of virtual time. */
export async function playing(tab: Tab, settleMs = 300, recordingMs = RECORDING_MS): Promise<number> {
  await tab.evaluate('swarmscope.time.play()');
  await sleep(settleMs);
  const value = await work(tab, recordingMs);
  await tab.evaluate('swarmscope.time.pause()');
  return value;
}

/** Returns the main thread's CPU milliseconds per second of wall time. `busy` is in seconds. */
async function work(tab: Tab, recordingMs: number): Promise<number> {
  const before = { busy: await tab.busy(), wall: performance.now() };
  await sleep(recordingMs);
  return (1e6 * ((await tab.busy()) - before.busy)) / (performance.now() - before.wall);
}
