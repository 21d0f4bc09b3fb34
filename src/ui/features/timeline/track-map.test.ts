import { expect, test } from 'vitest';
import { labelledChapters, lastGapGrowth, layOutChapters, storyAt } from './chapters.ts';
import { requestBars } from './request-bars.ts';
import { TrackMap } from './track-map.ts';
import { buildActionEntries } from './use-actions.ts';

const SECOND = 1e6;
const HOUR = 3600 * SECOND;

/** Each row is a step, its duration and its highlight. The trigger is the time at which the story begins. */
function story(trigger, rows) {
  const steps = [...new Set(rows.map(([step]) => step))];
  let next = trigger;
  return [...rows, [null, 0]].map(([step, span, topic]) => {
    const at = next;
    next += span;
    const coming = steps.slice(steps.indexOf(step) + 1);
    return {
      at,
      story: step && { trigger, step, coming, nodes: [], caption: step, span },
      highlight: topic ? { topic, stretch: at, span } : null,
      stop: at,
    };
  });
}

const failover = (at) =>
  story(at, [
    ['leader-fails', 3 * SECOND],
    ['timers', 13 * SECOND],
    ['election', 4400],
    ['election', 300, 'vote'],
    ['election', 300, 'vote'],
    ['takeover', 6 * SECOND],
    ['down', 27 * SECOND],
    ['rescheduled', 5 * SECOND],
  ]);
const scaling = (at) =>
  story(at, [
    ['stored', 4000],
    ['created', 250, 'decision'],
  ]);

function track(beats, end, now = end, width = 800) {
  const known = beats.filter(({ at }) => at <= end);
  const action = { kind: 'command', command: 'docker service scale web=7' };
  const actions = known.filter(({ at, story }) => at === story?.trigger).map(({ at }) => ({ action, at, after: at }));
  const entries = buildActionEntries(actions, known);
  const current = entries.findLastIndex(({ from }) => from <= now);
  const focus = { current, width, open: storyAt(known, entries[current], now), growth: lastGapGrowth(known, end) };
  const chapters = layOutChapters(entries, known, focus, () => 70);
  const election = chapters.find((chapter) => chapter.story?.step === 'election');
  return { chapters, election, map: new TrackMap(chapters, end) };
}

const names = ({ chapters }) => chapters.map((one) => (one.kind === 'step' ? one.story.step : one.kind)).join(' ');
const ascending = (values) => values.toSorted((a, b) => a - b);

test('without beats the track is linear', () => {
  const { map } = track([], 80 * SECOND);
  expect([-1, 20, 80, 90].map((seconds) => map.shareOf(seconds * SECOND))).toEqual([0, 0.25, 1, 1]);
  expect([-1, 0.5, 2].map((share) => map.timeAt(share) / SECOND)).toEqual([0, 40, 80]);
});

test.each([0, 9 * SECOND])('the map is monotone and has an inverse, with a story at %i', (start) => {
  const beats = [...failover(start), ...scaling(HOUR)];
  const times = beats.flatMap(({ at }) => [at, at + 100]);
  for (const end of times) {
    const { map } = track(beats, end);
    const past = times.filter((at) => at <= end);
    expect(past.map((at) => map.timeAt(map.shareOf(at)))).toEqual(past);
    const dragged = Array.from({ length: 201 }, (_, x) => map.timeAt(x / 200));
    expect(dragged).toEqual(ascending(dragged));
  }
});

test('the votes have most of the width of an election', () => {
  const { map, election } = track(failover(SECOND), HOUR);
  expect(map.shareOf(election.until) - map.shareOf(election.beats[1].at)).toBeGreaterThan(0.7 * election.width);
});

test('a story opens when the playhead enters it', () => {
  const beats = [...failover(SECOND), ...scaling(HOUR)];
  expect(names(track(beats, 2 * HOUR))).toBe('action action action stored created gap');
  expect(names(track(beats, 2 * HOUR, HOUR - 1))).toBe(
    'action action leader-fails timers election takeover down rescheduled gap action',
  );
});

test.each([0, SECOND, HOUR])('a drag that begins at %i reaches every step of every named action', (now) => {
  const beats = [...failover(SECOND), ...scaling(HOUR)];
  const { map } = track(beats, 2 * HOUR, now);
  const stepAt = (at) => beats.findLast((beat) => beat.at <= at)?.story?.step;
  const reached = Array.from({ length: 801 }, (_, x) => stepAt(map.timeAt(x / 800)));
  expect(new Set(reached)).toEqual(new Set(beats.map(({ at }) => stepAt(at))));
});

test.each([360, 500, 800])('each of 60 actions is legible or folded in %i px', (width) => {
  const beats = Array.from({ length: 60 }, (_, index) => scaling((index + 1) * 30 * SECOND)).flat();
  for (const now of [0, 900 * SECOND, HOUR]) {
    const { chapters } = track(beats, HOUR, now, width);
    expect(chapters.flatMap(({ entries }) => entries)).toHaveLength(61);
    expect(chapters.filter((one) => one.kind === 'action' && one.width * width < 85)).toEqual([]);
  }
});

test('the actions before a long story are folded', () => {
  const beats = [...scaling(SECOND), ...scaling(60 * SECOND), ...failover(HOUR)];
  expect(names(track(beats, 2 * HOUR, HOUR, 1400))).toMatch(/^earlier action leader-fails /);
});

test("the action and the steps around the playhead have labels, and the others' labels wait", () => {
  const { chapters } = track(failover(SECOND), HOUR);
  const labelledAt = (index) => {
    const labelled = labelledChapters(chapters, chapters.at(index));
    return names({ chapters: chapters.filter((one) => labelled.includes(one)) });
  };
  expect(labelledAt(3)).toBe('action leader-fails timers election takeover down');
  expect(labelledAt(-1)).toBe('action timers election takeover down rescheduled');
});

test('while a story plays, its chapters hold still and the playhead only advances', () => {
  const beats = failover(SECOND);
  const ends = beats.flatMap(({ at }) => [at - 1, at, at + 100]).slice(1);
  const layouts = ends.map((end) => String(track(beats, end).chapters.map(({ left }) => left.toFixed(6))));
  expect(new Set(layouts).size).toBe(1);
  const shares = ends.map((end) => track(beats, end).map.shareOf(end));
  expect(shares).toEqual(ascending(shares));
});

test('a highlight outside a story has width', () => {
  const { map } = track(story(SECOND, [[null, 300, 'certificate']]), HOUR);
  expect(map.shareOf(SECOND + 300) - map.shareOf(SECOND)).toBeGreaterThan(0.1);
});

test('requests stand where they were sent, and none covers another', () => {
  const { map } = track(failover(600 * SECOND), 700 * SECOND);
  const groups = Array.from({ length: 1400 }, (_, index) => ({ outcome: 'answered', first: { sentAt: index * 5e5 } }));
  const bars = requestBars({ interval: 5e5, groups }, map, 800);
  expect(bars.flatMap((bar) => bar.groups)).toEqual(groups);
  expect(bars.slice(1, -1).filter(({ x }, index) => x < bars[index].x + bars[index].width)).toEqual([]);
  expect(bars.filter(({ x, main }) => Math.abs(x - 800 * map.shareOf(main.first.sentAt)) > 14)).toEqual([]);
});
