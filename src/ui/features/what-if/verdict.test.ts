import { expect, test } from 'vitest';
import { caveatsOf } from '../../../diagnosis/what-if/caveats.ts';
import { figuresOf, sampledRuns, sampleOf } from '../../../diagnosis/what-if/differences.ts';
import type { Answer, Run, Variant } from '../../../protocol/what-if.ts';
import { measureTitle } from './answer-words.ts';
import { otherOutcomesOf, verdictOf } from './verdict.ts';

const RUNS = 50;
const HEALTHY: Run = {
  figures: { recovered: 27 },
  seconds: 60,
  ending: 'rest',
  data: [],
  short: [],
  outages: {},
  managers: { reachable: 3, total: 3 },
  waited: {},
  decisions: [],
  hit: [],
  hitsLeader: false,
  failedNodes: [],
  markedDown: [],
  requestsLostAt: [],
  disturbed: ['web'],
  settings: [],
  wasShort: false,
};
const UPDATE = { update: 'completed' };
const KILL = {
  figures: { noticed: 12, recovered: 18, failedRequests: 5 },
  hit: ['web'],
  failedNodes: ['node4'],
  markedDown: ['node4'],
  requestsLostAt: ['node4'],
  wasShort: true,
};
const MISS = { ...KILL, figures: { ...KILL.figures, recovered: 0 }, hit: [], wasShort: false };

function answerOf(usual: Partial<Run>, changed: (index: number) => Partial<Run>, more?: Partial<Variant>): Answer {
  const variant = (run: typeof changed): Variant => ({
    name: '',
    timing: 'before',
    broken: [],
    losses: [],
    placement: [],
    runs: Array.from({ length: RUNS }, (_, index) => ({ ...HEALTHY, ...run(index) })),
  });
  return {
    variants: [variant(() => usual), { ...variant(changed), ...more }],
    runs: RUNS,
    wanted: RUNS,
    wasBusy: false,
    ignored: [],
  };
}

test('a fault that misses the tasks is the headline, and the failed requests are explained', () => {
  const answer = answerOf(KILL, () => MISS);
  const { headline, rest, isSideEffect, missed } = verdictOf(answer);
  expect(headline).toBe('The fault would miss web, but requests would fail all the same.');
  expect(rest.at(-1)).toBe('The clients keep calling node4 until it is marked Down, and those requests fail.');
  expect([isSideEffect, caveatsOf(answer, missed)]).toEqual([true, []]);
});

test('requests that are lost elsewhere are not blamed on the failed node', () => {
  expect(verdictOf(answerOf(KILL, () => ({ ...MISS, requestsLostAt: ['node2'] }))).rest).toEqual([
    'The change leaves no task in its way.',
    'No task would be missing.',
  ]);
});

test('another action has moved nothing', () => {
  const answer = answerOf(KILL, () => MISS, { timing: 'instead' });
  expect([verdictOf(answer).headline, caveatsOf(answer)]).toEqual(['No task would be missing.', []]);
});

test.each<[string, Partial<Run>, Partial<Variant>?]>([
  ['The update would end about 4 s sooner.', {}],
  ['The change itself would leave web short of tasks.', {}, { broken: ['web'] }],
  ['The update would fail and be paused.', { update: 'paused' }],
  ['The update would fail and be rolled back.', { update: 'rollback_completed' }],
  ['The action would fail.', { error: 'no such service' }],
  ['More data would be lost.', { figures: { recovered: 23, lostData: 3 } }],
  ['Requests would fail without end.', { figures: { recovered: 23, failedRequests: null } }],
  ['Tasks would be missing for a while.', { wasShort: true }],
])('a quicker update leads with: %s', (headline, run, more = {}) => {
  expect(verdictOf(answerOf(UPDATE, () => ({ ...UPDATE, figures: { recovered: 23 }, ...run }), more)).headline).toBe(
    headline,
  );
});

test('a fault that costs no request has simply missed', () => {
  const answer = answerOf(KILL, () => ({ ...MISS, figures: { ...MISS.figures, failedRequests: 0 } }));
  expect(verdictOf(answer).headline).toBe('The fault would miss web: the change leaves no task in its way.');
});

test('a difference in time does not hide one in failed requests, and each side names its nodes', () => {
  const nodes = ['node5', 'node4'];
  const figures = { noticed: 13, recovered: 20, failedRequests: 10 };
  const answer = answerOf(KILL, () => ({ ...KILL, figures, failedNodes: nodes, markedDown: nodes }));
  expect(verdictOf(answer)).toMatchObject({
    headline: 'The tasks would be back about 2.0 s later.',
    rest: ['Failed requests would go from 5 to 10.', 'node4 and node5 would be marked Down.'],
  });
  expect(measureTitle('noticed', answer.variants)).toBe('Until marked Down: node4, or with the change node4 and node5');
});

const PAUSED = { update: 'paused', figures: { recovered: null } };
const STRANDED = { ...PAUSED, wasShort: true, short: [{ service: 'web', running: 5, desired: 6 }] };

test.each<[string, Partial<Run>, Partial<Run>]>([
  ['Tasks would stay missing.', PAUSED, STRANDED],
  ['No task would be missing.', STRANDED, PAUSED],
  ['All tasks would run again.', STRANDED, { ...PAUSED, wasShort: true }],
  ['The update would end, after about 27 s.', PAUSED, { update: 'rollback_completed' }],
  ['The update would fail and be paused.', UPDATE, { ...PAUSED, update: 'rollback_paused' }],
  ['No clear difference.', PAUSED, PAUSED],
])('a paused update is told apart from missing tasks: %s', (headline, usual, changed) => {
  expect(verdictOf(answerOf(usual, () => changed)).headline).toBe(headline);
});

test('a paused update alone is no swarm that fails to recover', () => {
  const answer = answerOf(PAUSED, () => PAUSED);
  expect(verdictOf({ ...answer, variants: answer.variants.slice(0, 1) })).toMatchObject({
    headline: 'It was no bad luck: the update fails in all 50 runs.',
    rest: ['The update is paused.'],
  });
});

test('quick runs do not hide those that never recover', () => {
  const answer = answerOf({}, (index) => ({ figures: { recovered: index < 14 ? null : 5 } }));
  expect(verdictOf(answer).headline).toBe('The swarm would not recover in 14 of 50 runs.');
});

test('a run without a failure has no figure for noticing one', () => {
  const answer = answerOf(UPDATE, (index) => ({
    ...UPDATE,
    figures: { recovered: 27, ...(index === 7 && { noticed: 1 }) },
  }));
  const [usual, changed] = answer.variants as [Variant, Variant];
  expect([sampleOf(usual.runs, 'noticed'), sampledRuns(changed.runs, 'noticed')]).toEqual([[], [7]]);
  expect(figuresOf(usual.runs[0]!, ['noticed', 'recovered'])).toStrictEqual({ recovered: 27 });
  expect(verdictOf(answer).differences).toEqual([]);
});

test.each<[string, Partial<Run>, string[]]>([
  ['a shift', { figures: { recovered: 15 } }, ['All tasks would run about 12 s later.', 'No clear difference.']],
  ['no difference', {}, ['The swarm would recover clearly sooner.', 'The swarm would recover clearly later.']],
  ['a loss', { figures: { recovered: 27, lostData: 3 } }, ['No data would be lost.', 'No clear difference.']],
])('the wrong answers to %s are other outcomes of the same question', (_what, changed, wrong) => {
  expect(otherOutcomesOf(answerOf({}, () => changed))).toEqual(wrong);
});
