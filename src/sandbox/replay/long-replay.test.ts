// @module-tag slow
/** A replay goes on for as long as it takes, reports its progress, and can be cancelled without a loss. */
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import type { OpeningWorld, SessionSource } from '../../protocol/worker-messages.ts';
import { Student } from '../../testing/classroom/student.ts';
import { Disk, start, Tab } from '../../testing/fixtures/worker/fake-tab.ts';

// Every lock is free.
const locks = {
  request: async (_name: string, _options: unknown, hold: () => Promise<void>) => hold(),
  query: async () => ({ held: [] }),
};
beforeAll(() => void vi.stubGlobal('navigator', { locks }));
afterAll(() => vi.unstubAllGlobals());

const SECONDS = 30;

/** Saves a cluster in which only time has passed. */
async function saved(
  scenario = start,
): Promise<{ disk: Disk; id: string; hash: string; sources: Record<string, SessionSource> }> {
  const disk = new Disk();
  const tab = new Tab(disk);
  await tab.call({ call: 'load', start: scenario, paused: true });
  await tab.call({ call: 'advance', seconds: SECONDS });
  await tab.call({ call: 'keep' });
  const { link, file, hash } = await tab.call({ call: 'share', view: 'cluster' });
  const id = tab.id!;
  const changed = JSON.stringify({ ...JSON.parse(file), executed: 1 });
  const sources = {
    link: { link },
    file: { file },
    'file of another engine': { file: changed },
    autosave: { kept: [id] },
    copy: { copy: id },
  };
  return { disk, id, hash, sources };
}

const WAYS = ['link', 'file', 'file of another engine', 'autosave', 'copy'];

/** Returns a tab in which a replay takes hours. */
function slowTab(disk = new Disk()): Tab {
  const tab = new Tab(disk);
  tab.msPerReading = 60_000;
  return tab;
}

const reportsOf = (tab: Tab): (OpeningWorld | null)[] =>
  tab.received.flatMap((message) => (message.type === 'opening' ? [message.world] : []));

/** Acts once, at the first report that the inputs are being played. */
function duringReplay(tab: Tab, act: () => void): void {
  tab.onProgress = ({ time }) => {
    if (!time) return;
    tab.onProgress = () => {};
    act();
  };
}

function cancelling(tab: Tab): Tab {
  duringReplay(tab, () => tab.cancel());
  return tab;
}

describe.each(WAYS)('a long %s', (way) => {
  test('opens, and reports its progress', async () => {
    const { disk, hash, sources } = await saved();
    const tab = slowTab(disk);
    expect(await tab.call({ call: 'open', moment: sources[way]! })).toMatchObject({ failure: null, hash });
    expect(reportsOf(tab).at(-2)?.share).toBeGreaterThan(0.9);
    expect(reportsOf(tab).at(-1)).toBeNull();
  });

  test('leaves the current cluster as it is when it is cancelled', async () => {
    const { disk, sources } = await saved();
    const tab = new Tab(disk);
    await tab.call({ call: 'load', start, paused: true });
    await tab.call({ call: 'run', host: 'node1', command: 'docker config create mine /etc/hostname' });
    const own = await tab.call({ call: 'share', view: 'cluster' });
    tab.msPerReading = 60_000;
    const moment = sources[way]!;
    const opened = await cancelling(tab).call({ call: 'open', moment, otherwise: start });
    expect(opened).toMatchObject({ cancelled: moment, keepsCluster: true });
    expect(reportsOf(tab).at(-1)).toBeNull();
    expect(await tab.call({ call: 'share', view: 'cluster' })).toEqual(own);
  });
});

test('a cancelled autosave stays in the list and opens later, even if only time has passed in it', async () => {
  const { disk, id, hash } = await saved();
  const tab = slowTab(disk);
  const opened = await cancelling(tab).call({ call: 'open', moment: { kept: [id] }, otherwise: start });
  expect(opened).toMatchObject({ kept: { is: 'stopped' }, keepsCluster: false });
  await tab.call({ call: 'keep' });
  expect((await tab.call({ call: 'kept', ask: 'list' })).list).toMatchObject([{ id }]);
  expect(await tab.call({ call: 'open', moment: { kept: [id] } })).toMatchObject({ hash, kept: { is: 'here' } });
});

test('a scenario that is chosen during a long replay does not wait for it', async () => {
  const { sources } = await saved();
  const tab = slowTab();
  duringReplay(tab, () => tab.ask({ call: 'load', start, paused: true }));
  expect(await tab.call({ call: 'open', moment: sources.link! })).toMatchObject({ cancelled: sources.link });
});

test('a replay can be cancelled while its cluster forms', async () => {
  const { sources } = await saved(scenarioNamed('1+3')!);
  const tab = slowTab();
  tab.onProgress = () => tab.cancel();
  expect(await tab.call({ call: 'open', moment: sources.link! })).toMatchObject({ cancelled: sources.link });
  expect(reportsOf(tab).filter((report) => report?.time)).toEqual([]);
});

test('a short replay reports no progress', async () => {
  const tab = new Tab(new Disk());
  await tab.call({ call: 'open', moment: (await saved()).sources.link! });
  expect(reportsOf(tab)).toEqual([]);
});

describe("a student's long run", () => {
  const step = { title: 'Wait', text: [], goals: [{ say: 'A leader', check: { leader: 'node1' } }] };
  const challenge = { start, earlier: [], step, hints: 0 } as Challenge;
  const run = async () => ({
    call: 'replay-challenge' as const,
    challenge,
    recording: await (await (await new Student(challenge).begin(1)).wait(SECONDS)).record(),
  });

  test('is graded, and reports its progress', async () => {
    const tab = slowTab();
    expect((await tab.call(await run())).replay).toMatchObject({ isSolved: true, match: 'exact' });
    expect(reportsOf(tab).slice(-2)).toMatchObject([{ from: 'recording' }, null]);
  });

  test('says that it has not been graded when it is cancelled, and is graded the next time', async () => {
    const [tab, call] = [slowTab(), await run()];
    expect((await cancelling(tab).call(call)).replay).toContain('has not been graded');
    expect((await tab.call(call)).replay).toMatchObject({ isSolved: true });
  });
});
