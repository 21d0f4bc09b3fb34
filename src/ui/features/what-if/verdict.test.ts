import { expect, test } from 'vitest';
import { caveatsOf } from '../../../diagnosis/what-if/caveats.ts';
import { differencesOf, figuresOf, sampledRuns, sampleOf } from '../../../diagnosis/what-if/differences.ts';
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
  dips: [],
  dependencies: [],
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

const linesOf = (answer: Answer): string[] => {
  const { headline, rest } = verdictOf(answer);
  return [headline, rest.join(' ')];
};

test('a fault that misses the tasks is no fair test, and the failed requests are explained', () => {
  const answer = answerOf(KILL, () => MISS);
  const { headline, rest, told } = verdictOf(answer);
  expect(headline).toBe("No fair test: the change moves web out of this fault's way.");
  expect(rest.at(-1)).toBe('The clients keep calling node4 until it is marked Down, and those requests fail.');
  expect(caveatsOf(answer, told)).toEqual([]);
});

test('requests that are lost elsewhere are not blamed on the failed node', () => {
  expect(verdictOf(answerOf(KILL, () => ({ ...MISS, requestsLostAt: ['node2'] }))).rest).toEqual([
    'That helps only if you know which node will fail, as before maintenance.',
  ]);
});

test('another action has moved nothing', () => {
  const answer = answerOf(KILL, () => MISS, { timing: 'instead' });
  expect([verdictOf(answer).headline, caveatsOf(answer)]).toEqual(['Better: web would lack no task.', []]);
});

const LOSS = { is: 'lost', service: 'db', from: 'node4', amount: { count: 3, unit: 'row' }, reason: 'layer' } as const;
const decided = (outcome: string) => ({ decisions: [{ outcome }] }) as unknown as Partial<Run>;
const ROLLED_BACK = { update: 'rollback_completed', ...decided('rolled-back') };

test.each<[string, boolean, Partial<Run>, Partial<Variant>?]>([
  ['Better: the update of web would end about 4 s sooner.', false, {}],
  ['Worse: the change itself would leave web short of tasks.', true, {}, { broken: ['web'] }],
  ['Worse: the update of web would fail, and stay paused.', true, { update: 'paused' }],
  ['Worse: the failed update of web would be rolled back.', true, ROLLED_BACK],
  ['Worse: the action would fail.', true, { error: 'no such service' }],
  ['Worse: db would lose 3 rows.', true, { data: [LOSS] }],
  ['Worse: db would lose 3 rows.', true, {}, { losses: [{ ...LOSS, isMoved: false }] }],
  ["Worse: the clients' requests would fail without end.", true, { figures: { recovered: 23, failedRequests: null } }],
  ['Worse: web would lack tasks during the update.', false, { wasShort: true }],
  ['No answer: the change did not run to its end.', false, {}, { interrupted: 'sleep 400' }],
])('a quicker update leads with: %s', (headline, isHarmful, run, more = {}) => {
  const answer = answerOf(UPDATE, () => ({ ...UPDATE, figures: { recovered: 23 }, ...run }), more);
  expect(verdictOf(answer)).toMatchObject({ headline, isHarmful });
});

test('failed requests rank above time, and each side names its nodes', () => {
  const nodes = ['node5', 'node4'];
  const figures = { noticed: 13, recovered: 20, failedRequests: 10 };
  const answer = answerOf(KILL, () => ({ ...KILL, figures, failedNodes: nodes, markedDown: nodes }));
  expect(linesOf(answer)).toEqual([
    'Worse: the loss of node4 and node5 would cost 10 failed requests instead of 5.',
    'node4 and node5 would be marked Down.',
  ]);
  expect(measureTitle('noticed', answer.variants)).toBe('Until marked Down: node4, or with the change node4 and node5');
});

test('a slight harm does not outweigh a great gain of a lower rank', () => {
  const answer = answerOf(KILL, () => ({ ...KILL, figures: { noticed: 12, recovered: 3, failedRequests: 6 } }));
  expect(linesOf(answer)).toEqual([
    'A trade-off: the tasks of web would be back about 15 s sooner.',
    'The catch: the loss of node4 would cost 6 failed requests instead of 5.',
  ]);
});

test('data that is lost in a few runs, against none, is the answer', () => {
  const answer = answerOf({}, (index) => (index < 8 ? { data: [LOSS], figures: { recovered: 27, lostData: 3 } } : {}));
  expect(verdictOf(answer).headline).toBe(
    'Worse: db would lose 3 rows. That goes wrong in 8 of 50 runs, instead of 0.',
  );
});

test('a grave harm that the change leaves alone is stated beside its gain', () => {
  const answer = answerOf({ data: [LOSS] }, () => ({ data: [LOSS], figures: { recovered: 15 } }));
  expect(linesOf(answer)).toEqual([
    'Better: the tasks of web would be back about 12 s sooner.',
    'Either way, db would lose 3 rows.',
  ]);
});

const dip = (running: number): Partial<Run> => ({ dips: [{ service: 'web', running, desired: 6 }], wasShort: true });

test.each([
  [4, ['Better: the update of web would end about 15 s sooner.', '']],
  [
    2,
    [
      'A trade-off: the update of web would end about 15 s sooner.',
      'The catch: web would fall to 2 of 6 tasks for a while, instead of 5 of 6.',
    ],
  ],
])('a quicker update that leaves %i of 6 tasks', (running, lines) => {
  const quicker = { ...UPDATE, ...dip(running), figures: { recovered: 12 } };
  expect(linesOf(answerOf({ ...UPDATE, ...dip(5) }, () => quicker))).toEqual(lines);
});

test('one endless run does not switch off the floor of 3 %', () => {
  const { variants } = answerOf({}, (index) => ({ figures: { recovered: index === 0 ? null : 27.1 } }));
  expect(differencesOf(variants[0]!, variants[1]!)).toEqual([]);
});

const PAUSED = { update: 'paused', figures: { recovered: null }, ending: 'stuck' } as const;
const SHORT = { figures: { recovered: null }, wasShort: true, short: [{ service: 'web', running: 5, desired: 6 }] };
const STRANDED = { ...PAUSED, ...SHORT };
const CUT_OFF = { ...SHORT, ending: 'cut-off', seconds: 900, figures: { recovered: 900 } } as const;

test.each<[string, Partial<Run>, Partial<Run>]>([
  ['Worse: web would stay at 5 of 6 tasks.', PAUSED, STRANDED],
  ['Better: web would keep all its tasks.', STRANDED, PAUSED],
  ['Better: web would have all its tasks again.', STRANDED, { ...PAUSED, wasShort: true }],
  ['Better: the failed update of web would be rolled back.', PAUSED, ROLLED_BACK],
  [
    'Worse: the update of web would go on, although its new tasks fail.',
    PAUSED,
    { ...UPDATE, ...decided('failure-ignored') },
  ],
  ['The same either way: the update of web would fail, and stay paused.', PAUSED, PAUSED],
  ['Worse: web would not be done after 900 s, instead of taking 27 s.', {}, CUT_OFF],
  ['No answer: the swarm was still at work after 900 s.', { ...SHORT, ending: 'stuck' }, CUT_OFF],
])('the ways of not ending are told apart: %s', (headline, usual, changed) => {
  expect(verdictOf(answerOf(usual, () => changed)).headline).toBe(headline);
});

test('a paused update alone is no swarm that fails to recover', () => {
  const answer = answerOf(PAUSED, () => PAUSED);
  expect(verdictOf({ ...answer, variants: answer.variants.slice(0, 1) })).toMatchObject({
    headline: 'It was no bad luck: the update fails in all 50 runs.',
    rest: [
      'The gravest harm: the update of web would fail, and stay paused.',
      'A new task fails, and a paused update waits for you.',
    ],
  });
});

test('quick runs do not hide those that never recover', () => {
  const answer = answerOf({}, (index) => (index < 14 ? SHORT : { figures: { recovered: 5 } }));
  expect(verdictOf(answer).headline).toBe(
    'Worse: web would stay at 5 of 6 tasks. That goes wrong in 14 of 50 runs, instead of 0.',
  );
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

const SAME = 'The same either way: all tasks of web would run after about 27 s.';

test.each<[string, Partial<Run>, string[]]>([
  ['a shift', { figures: { recovered: 15 } }, ['Worse: the tasks of web would be back about 12 s later.', SAME]],
  [
    'no difference',
    {},
    ['Better: the swarm would recover about 14 s sooner.', 'Worse: the swarm would recover about 14 s later.'],
  ],
  ['a loss', { data: [LOSS] }, ['Better: db would not lose 3 rows.', SAME]],
])('the wrong answers to %s are other outcomes of the same question', (_what, changed, wrong) => {
  expect(otherOutcomesOf(answerOf({}, () => changed))).toEqual(wrong);
});

test('a harm that comes either way is no wrong answer', () => {
  const answer = answerOf({ data: [LOSS] }, () => ({ data: [LOSS], figures: { recovered: 15 } }));
  expect(otherOutcomesOf(answer)).toEqual([expect.stringMatching(/^Worse: the tasks of web would be back/)]);
});
