// @module-tag slow
/** Saved work opens with the state that its author saw, on this engine and on engines that are changed on purpose. */
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { type HistorySample, type VisibleState, visibleState } from './histories.ts';
import { connect } from './page-calls.ts';
import { everyday, everything, extraEvent, type Perturbation, shiftedIds, slower, together } from './perturbations.ts';

const samplesOf = (format: number): HistorySample[] =>
  JSON.parse(readFileSync(new URL(`../testdata/saved-v${format}/histories.json`, import.meta.url), 'utf8'));
const format1 = samplesOf(1);
const format2 = samplesOf(2);
const named = (samples: HistorySample[], name: string): HistorySample => samples.find((one) => one.name === name)!;

const ADVICE = `Work that users have saved now opens differently. Do not record the samples again.
Draw new random numbers from a new stream, keep the number and order of draws in "ids", "container-ids", "scheduler.ties",
"updater.order", "election.*", "agents" and "dispatcher", and see src/testing/saved-work/README.md`;

function perturb(perturbation: Perturbation): void {
  onTestFinished(perturbation());
}

async function open(link: string) {
  const call = connect();
  const { failure, replay } = await call({ call: 'open', moment: { link } });
  expect(failure).toBeNull();
  return { call, replay, visible: visibleState((await call({ call: 'snapshot' })).snapshot) };
}

describe.each([
  { format: 1, samples: format1 },
  { format: 2, samples: format2 },
])('format $format', ({ samples }) => {
  test.each(samples)('$name opens as it was saved', async ({ link, visible }) => {
    const opened = await open(link);
    expect(opened.visible, ADVICE).toEqual(visible);
    expect(opened.replay?.differences, ADVICE).toEqual([]);
  });
});

describe('format 1 on a changed engine', () => {
  test.each(format1)('$name survives a changed delay, an extra draw and an extra event', async ({ link, visible }) => {
    perturb(everyday);
    const opened = await open(link);
    expect(opened.visible).toEqual(visible);
    expect(opened.replay).toEqual({ match: 'unverified', differences: [] });
  });

  const withoutIds = ({ nodes, services, tasks, ...rest }: VisibleState): unknown => ({
    ...rest,
    rows: [...nodes, ...services, ...tasks].map((row) => row.slice(0, row.lastIndexOf(' '))),
  });

  test.each(format1)('$name finds its objects when all ids and tokens have shifted', async ({ link, visible }) => {
    perturb(together(shiftedIds, extraEvent('manager.tick')));
    const opened = await open(link);
    expect(opened.visible.nodes).not.toEqual(visible.nodes);
    expect(withoutIds(opened.visible)).toEqual(withoutIds(visible));
    expect(opened.replay?.differences.filter(({ code }) => code !== 'details')).toEqual([]);
  });

  test('says which fault could not be repeated', async () => {
    perturb(slower(60_000_000, 'runtime.pulled'));
    const { replay } = await open(named(format1, 'crashed container and global service').link);
    expect(replay?.match).toBe('different');
    expect(replay?.differences).toMatchObject([
      { code: 'input-failed', input: expect.stringMatching(/^container-crash/) },
    ]);
  });
});

describe('format 2 on a changed engine', () => {
  test.each(format2)('$name survives changed delays, an extra event and a shift of every stream', async (sample) => {
    perturb(everything);
    const opened = await open(sample.link);
    expect(opened.visible).toEqual(sample.visible);
    expect(opened.replay).toEqual({ match: 'same', differences: [] });
  });

  test('elects the saved leader although another manager times out first', async () => {
    const { link, visible } = named(format2, 'leader lost');
    const moment = await decodeLink(link);
    const decisions = moment.outcome!.decisions;
    for (const topic of Object.keys(decisions)) if (topic.startsWith('election.')) delete decisions[topic];
    const leaderWith = async (winners: (typeof decisions)[string]): Promise<string | null> => {
      const outcome = { ...moment.outcome, decisions: { ...decisions, leader: winners } };
      const call = connect();
      await call({ call: 'open', moment: { file: JSON.stringify({ ...moment, hash: '', outcome }) } });
      return visibleState((await call({ call: 'snapshot' })).snapshot).leader;
    };
    const { [visible.leader!]: wins, ...others } = decisions.leader!;
    const rival = visible.leader === 'node2' ? 'node3' : 'node2';
    expect(await leaderWith({ ...others, [rival]: wins! })).toBe(rival);
    expect(await leaderWith(decisions.leader!)).toBe(visible.leader);
  });

  test('says what differs where the outcome has changed', async () => {
    perturb(slower(60_000_000, 'runtime.pulled'));
    const { replay } = await open(named(format2, 'swarm by hand').link);
    expect(replay?.match).toBe('different');
    expect(replay?.differences).toContainEqual({
      code: 'service',
      name: 'web',
      saved: '4/4 nginx:1.26',
      now: '0/4 nginx:1.26',
    });
    expect(replay?.differences).toContainEqual(expect.objectContaining({ code: 'task', name: 'web.1' }));
  });

  test('brings the files of the shell although the outcome differs', async () => {
    perturb(slower(60_000_000, 'runtime.pulled'));
    const { call, replay } = await open(named(format2, 'stack deployed twice').link);
    expect(replay?.match).toBe('different');
    const { result } = await call({ call: 'run', host: 'node1', command: 'grep replicas stack.yml' });
    expect(result.screen).toContain('replicas: 4');
  });

  test('delays everything when the cluster takes longer to form', async () => {
    perturb(slower(3_000_000, 'machine.swarm-done'));
    const { link, visible } = named(format2, 'drain, label and promote');
    const opened = await open(link);
    expect(opened.replay?.differences).toEqual([{ code: 'time', saved: visible.now, now: opened.visible.now }]);
    expect(opened.visible.tasks).toEqual(visible.tasks);
  });

  test('restores every branch, and can be rewound and saved again', async () => {
    perturb(everything);
    const { link, visible } = named(format2, 'branches');
    const { call } = await open(link);
    const saved = await call({ call: 'share', view: '', privateValues: true });
    const ends = async (text: string) =>
      (await decodeLink(text)).branches?.map(({ at, outcome }) => [at, outcome?.summary]);
    expect(await ends(saved.link)).toHaveLength(3);
    expect(await ends(saved.link)).toEqual(await ends(link));
    expect(await open(saved.link)).toMatchObject({ visible, replay: { match: 'exact' } });

    await call({ call: 'look', target: { at: 12_000_000 } });
    const past = visibleState((await call({ call: 'snapshot' })).snapshot);
    const again = await open((await call({ call: 'share', view: '', privateValues: true })).link);
    expect(again).toMatchObject({ visible: past, replay: { match: 'exact' } });
  });
});

test('the outcome adds less than 1000 characters to the link of a small cluster', () => {
  for (const { name, link } of format2.filter((sample) => sample.name !== 'branches'))
    expect(link.length - named(format1, name).link.length, name).toBeLessThan(1000);
});
