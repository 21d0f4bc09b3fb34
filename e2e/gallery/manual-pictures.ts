/** `npm run gallery [NAME...]` (after `npm run build`): takes the screenshots and the animation in docs/images. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Moment, Step } from '../../src/testing/gallery/moments.ts';
import { openCamera } from './camera.ts';
import { GUIDE_PICTURES } from './guide-pictures.ts';

const LEADER_KILLED: Step[] = [{ advance: 3 }, { fault: ['power-off', 'node1'] }];
const README_WINDOW = [1100, 720] as const;

const PICTURES: Record<string, Moment> = {
  overview: { shows: ['cluster'], steps: [{ advance: 20.3 }] },
  application: {
    shows: ['views'],
    start: 'voting-app',
    view: 'application',
    steps: [{ run: 'curl -s -d vote=a localhost' }, { advance: 10 }],
  },
  raft: { shows: ['election'], view: 'raft', isDark: true, steps: [...LEADER_KILLED, { advance: 25 }] },
  'rush-hour': {
    shows: ['cluster'],
    window: README_WINDOW,
    steps: [{ advance: 3 }, { click: 'Rush hour' }, { advance: 30 }],
  },
};
const ELECTION: Moment = { shows: ['election'], window: README_WINDOW, steps: [...LEADER_KILLED, { advance: 20 }] };
/** The eight seconds of the exported election, at 25 frames each, from the running timers to the new leader. */
const ELECTION_FRAMES = '#120-319';
const VOTE: Moment = {
  shows: ['views'],
  start: 'voting-app',
  window: README_WINDOW,
  steps: [{ advance: 10 }, { type: 'curl -d vote=a node2' }, { advance: 2 }, { click: 'Follow this request' }],
};

const NAMES = [...Object.keys(PICTURES), ...Object.keys(GUIDE_PICTURES), 'vote', 'election'];
const named = process.argv.slice(2);
const unknown = named.filter((name) => !NAMES.includes(name));
if (unknown.length > 0) {
  console.error(`There is no picture named ${unknown.join(', ')}. Choose from: ${NAMES.join(', ')}.`);
  process.exit(2);
}

const isWanted = (name: string): boolean => named.length === 0 || named.includes(name);

function save(name: string, bytes: Buffer): void {
  writeFileSync(`docs/images/${name}`, bytes);
  console.log(`docs/images/${name}: ${Math.round(bytes.length / 1000)} kB`);
}

/** Cuts a GIF with gifsicle. Its frames hold only changes, and can be made whole once they share a palette. */
function framesOf(gif: Buffer, frames: string): Buffer {
  const gifsicle = (input: Buffer, ...args: string[]): Buffer =>
    execFileSync('gifsicle', args, { input, maxBuffer: Number.POSITIVE_INFINITY });
  return gifsicle(gifsicle(gif, '--colors=255'), '--unoptimize', '-', frames, '--optimize=2');
}

const camera = await openCamera();
for (const [name, moment] of Object.entries(PICTURES))
  if (isWanted(name)) await camera.visit(moment, async ({ page }) => save(`${name}.png`, await page.screenshot()));

for (const [name, arrange] of Object.entries(GUIDE_PICTURES))
  if (isWanted(name))
    await camera.visit({ shows: [], steps: [] }, async (swarm) => {
      const subject = await arrange(swarm);
      await swarm.page.mouse.move(0, 0);
      await swarm.page.waitForLoadState('networkidle');
      await swarm.painted();
      save(`${name}.png`, await subject.screenshot({ animations: 'disabled' }));
    });

if (isWanted('vote'))
  await camera.visit(VOTE, async (swarm) => {
    await swarm.timeBar.getByRole('slider', { name: 'Playhead' }).press('Home');
    // The playhead's slider covers the steps, and takes the click.
    await swarm.timeBar.getByTitle('To db.1').click({ force: true });
    await swarm.caption.getByText('worker.1 writes to db.1.').waitFor();
    await swarm.timeBar.getByRole('slider', { name: 'Playhead' }).blur();
    await swarm.page.mouse.move(0, 0);
    await swarm.painted();
    save('vote.png', await swarm.page.screenshot({ animations: 'disabled' }));
  });

if (isWanted('election'))
  await camera.visit(ELECTION, async ({ page }) => {
    // Without a video encoder, Share exports a GIF: the only animation that every Markdown viewer plays.
    await page.evaluate(() => Reflect.deleteProperty(window, 'VideoEncoder'));
    for (const name of ['Share this moment', 'Save a video', 'Latest action'])
      await page.getByRole('button', { name }).click();
    const download = await page.waitForEvent('download', { timeout: 900_000 });
    save('election.gif', framesOf(readFileSync(await download.path()), ELECTION_FRAMES));
  });
await camera.close();
