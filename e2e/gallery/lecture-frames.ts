/**
 * `npm run lectures SEED [LECTURE[:HEIGHT]...]` (after `npm run build`): types the lectures in Presentation mode, and
 * captures frames at moments that the seed chooses. Beside each, a text says what the engine's state was. With `all`
 * for the seed, it captures every line instead.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect as hastyExpect } from '@playwright/test';
import { Rng } from '../../src/course/incidents/rng.ts';
import type { Snapshot } from '../../src/protocol/snapshot.ts';
import { LECTURES, type Lecture } from '../../src/testing/gallery/lectures.ts';
import type { SwarmPage } from '../support/swarm-page.ts';
import { openCamera } from './camera.ts';

const expect = hastyExpect.configure({ timeout: 60_000 });

const FOLDER = 'gallery/lectures';
const WINDOWS = [
  [1280, 720],
  [1920, 1080],
] as const;
const FRAMES_PER_RUN = 5;
const PROMPT = /^[\w-]+@[\w.-]+:[~/][^$]*\$$/;
const LONGEST_COMMAND_SECONDS = 300;
/** The terminal waits for 800 ms before it shrinks, and then takes 200 ms. */
const SETTLE_MS = 1200;
const LOAD_MS = 300;

interface Frame {
  name: string;
  line: number;
  /** Virtual seconds after Enter. */
  after: number;
}

interface Run {
  name: string;
  lecture: Lecture;
  window: (typeof WINDOWS)[number];
  frames: Frame[];
}

/** A line is chosen by the root of its length, so that a long wait does not take all frames. Numbers are shuffled. */
function seededRuns(seed: number): Run[] {
  const rng = new Rng(seed);
  const lectures = Object.entries(LECTURES);
  const numbers = Array.from({ length: lectures.length * WINDOWS.length * FRAMES_PER_RUN }, (_, index) => index + 1);
  return lectures.flatMap(([name, lecture]) => {
    let lots = lecture.lines.flatMap(({ seconds }, line) => Array<number>(Math.round(Math.sqrt(seconds))).fill(line));
    const frame = (): Frame => {
      const line = rng.pick(lots);
      lots = lots.filter((other) => other !== line);
      const [number] = numbers.splice(rng.below(numbers.length), 1);
      const after = (1 + rng.below(10 * lecture.lines[line]!.seconds)) / 10;
      return { name: String(number).padStart(2, '0'), line, after };
    };
    return WINDOWS.map((window) => ({ name, lecture, window, frames: Array.from({ length: FRAMES_PER_RUN }, frame) }));
  });
}

/** Captures each line early, and a long one again when it is two thirds over. */
function completeRuns(): Run[] {
  return Object.entries(LECTURES).map(([name, lecture]) => ({
    name,
    lecture,
    window: WINDOWS[0],
    frames: lecture.lines.flatMap(({ seconds }, line) =>
      (seconds >= 25 ? [seconds / 6, (2 * seconds) / 3] : seconds > 1 ? [seconds / 2] : []).map((after, index) => ({
        name: `${name}-${String(line + 1).padStart(2, '0')}${'ab'[index]}`,
        line,
        after,
      })),
    ),
  }));
}

async function give(swarm: SwarmPage, { name, lecture, frames }: Run): Promise<void> {
  const { page } = swarm;
  const rows = page.locator('.xterm-rows').filter({ visible: true }).locator('> div');
  const lastRow = async (): Promise<string> =>
    (await rows.allTextContents()).findLast((row) => row.trim() !== '')?.trim() ?? '';
  // A document that is shown from its top has its prompt out of sight.
  const hasEnded = async (): Promise<boolean> =>
    PROMPT.test(await lastRow()) ||
    ((await page.getByText(/^\d+ more lines$/).isVisible()) &&
      !(await rows.allTextContents()).some((row) => row.includes('progress')));
  await page.keyboard.press('Alt+v');
  await expect(page.locator('[data-projected] .xterm')).toBeAttached();
  await expect.poll(lastRow).toMatch(PROMPT);
  for (const [index, { type, on, seconds }] of lecture.lines.entries()) {
    if (!frames.some(({ line }) => line >= index)) return;
    if (on) {
      await swarm.hostButton.click();
      await page.getByRole('menuitemradio', { name: on, exact: true }).click();
      await expect(swarm.terminal(on).input).toBeFocused();
      await page.mouse.move(0, 0);
    }
    // The keys do not wait for each other, so that the page need not paint after each.
    await Promise.all([...type].map((key) => page.keyboard.press(key)));
    // While time is paused, a request is sent on a copy of the cluster, and its caption ends when time moves.
    if (type.startsWith('curl')) await page.evaluate(() => window.swarmscope.time.play());
    await page.keyboard.press('Enter');
    await expect(page.locator('[data-pinned-command]')).toContainText(type);
    // The worker may have to load the command's code first.
    await page.waitForTimeout(LOAD_MS);
    await page.evaluate(() => window.swarmscope.time.pause());
    let passed = 0;
    for (const frame of frames.filter(({ line }) => line === index)) {
      await swarm.advance(frame.after - passed);
      passed = frame.after;
      await page.waitForTimeout(SETTLE_MS);
      await page.screenshot({ path: `${FOLDER}/${frame.name}.png` });
      const typed = lecture.lines.slice(Math.max(0, index - 2), index + 1).map((line) => `$ ${line.type}`);
      const heading = `${name}, ${frame.after.toFixed(1)} s after the last of:`;
      writeFileSync(
        `${FOLDER}/${frame.name}.txt`,
        [heading, ...typed, ...facts(await swarm.snapshot()), ''].join('\n'),
      );
    }
    await swarm.advance(seconds - passed);
    for (passed = seconds; !(await hasEnded()); passed += 2) {
      if (passed > LONGEST_COMMAND_SECONDS) throw new Error(`${name}: \`${type}\` does not end: ${await lastRow()}`);
      await swarm.advance(2);
    }
  }
}

/** Describes the state without the caption's words. */
function facts({ machines, nodes, services, tasks, quorum, findings = [] }: Snapshot): string[] {
  const machineFacts = machines.map(({ name, power, daemon, role }) => {
    const node = nodes.find(({ machine }) => machine === name);
    const trouble = !power ? 'powered off' : daemon !== 'running' && `daemon ${daemon}`;
    return `${name} (${[role ?? 'no swarm', trouble, node?.state, node?.availability].filter(Boolean).join(', ')})`;
  });
  const serviceFacts = services.map(({ id, name, desired }) => {
    const wanted = tasks.filter(({ serviceId, desiredState }) => serviceId === id && desiredState !== 'shutdown');
    const states = wanted.map(({ state, image }) => `${state} ${image.split('@')[0]}`);
    const counts = [...new Set(states)].map((one) => `${states.filter((other) => other === one).length} ${one}`);
    return `${name}, ${desired} desired: ${counts.join(', ')}`;
  });
  return [
    `Hosts: ${machineFacts.join(', ')}. Leader: ${quorum?.leader ?? 'none'}.`,
    ...serviceFacts,
    `Findings: ${findings.map(({ code }) => code).join(', ') || 'none'}`,
  ];
}

const [seed = '', ...named] = process.argv.slice(2);
if (!/^(\d+|all)$/.test(seed) || named.some((name) => !(name.split(':')[0]! in LECTURES))) {
  console.error(`Give a number or "all", and optionally some of: ${Object.keys(LECTURES).join(', ')}.`);
  process.exit(2);
}
mkdirSync(FOLDER, { recursive: true });
const camera = await openCamera();
try {
  for (const run of seed === 'all' ? completeRuns() : seededRuns(Number(seed))) {
    if (named.length > 0 && !named.some((name) => [run.name, `${run.name}:${run.window[1]}`].includes(name))) continue;
    await camera.visit({ shows: [], start: run.lecture.start, window: run.window, steps: [] }, async (swarm) => {
      await give(swarm, run);
      expect(swarm.errors, 'what the page complained of').toEqual([]);
    });
    console.log(`${FOLDER}: ${run.name} at ${run.window.join('x')}`);
  }
} finally {
  await camera.close();
}
