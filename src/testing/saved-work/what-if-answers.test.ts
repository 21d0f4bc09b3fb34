// @module-tag slow
/** The words and figures of answers, from runs of the real engine. */
import { expect, test } from 'vitest';
import { caveatsOf } from '../../diagnosis/what-if/caveats.ts';
import { sampleOf } from '../../diagnosis/what-if/differences.ts';
import type { Measure } from '../../protocol/outcome.ts';
import type { Answer, Timing } from '../../protocol/what-if.ts';
import { measureTitle } from '../../ui/features/what-if/answer-words.ts';
import { verdictOf } from '../../ui/features/what-if/verdict.ts';
import { connect } from './page-calls.ts';

const call = connect();
await call({ call: 'load', start: 'first-swarm', paused: true });

const KILL = '!power-off node4';
const BROKEN = 'docker service update -d --image nginx:broken web';
const START_FIRST = 'docker service update --update-order start-first web';
/** The fewest runs that can show a difference. */
const FEW = 8;

async function ask(action: string, timing: Timing, line: string, runs?: number): Promise<Answer> {
  const subject = { is: 'scenario', setup: [], action: [action] } as const;
  const question = { subject, changes: [{ name: 'typed', lines: [line], timing }], runs };
  return (await call({ call: 'what-if', question })).answer!;
}

const changedSample = ({ variants }: Answer, measure: Measure): number[] => [
  ...new Set(sampleOf(variants[1]!.runs, measure)),
];

test.each<[Timing, string]>([
  ['before', 'docker service rm web'],
  ['before', 'docker service scale web=0'],
  ['instead', 'docker service rm web'],
  ['after', 'docker service scale -d web=0'],
])('it is no cure to shut a service down %s: %s', async (timing, line) => {
  const answer = await ask(KILL, timing, line, 1);
  const verdict = verdictOf(answer);
  expect(verdict).toMatchObject({ headline: 'The change would shut down web.', missed: [], withdrawn: ['web'] });
  expect(changedSample(answer, 'recovered')).toEqual([Number.POSITIVE_INFINITY]);
  expect(changedSample(answer, 'failedRequests').filter(Number.isFinite)).toEqual([]);
  expect([caveatsOf(answer), caveatsOf(answer, verdict.withdrawn)]).toEqual([['The change shuts down web.'], []]);
});

test('it is no cure to take the port from the clients', async () => {
  const answer = await ask(KILL, 'before', 'docker service update --publish-rm 80 web', 1);
  expect(verdictOf(answer).headline).toBe('The change would leave web without a published port.');
  expect(changedSample(answer, 'failedRequests')).toEqual([]);
});

test('a service that the action removes is not blamed on the change', async () => {
  const answer = await ask('docker service rm web', 'before', 'docker service scale web=2', 1);
  expect([verdictOf(answer).headline, caveatsOf(answer)]).toEqual(['No clear difference.', []]);
});

test('a paused update has not ended, even if no task is missing', async () => {
  const answer = await ask(BROKEN, 'before', START_FIRST, FEW);
  expect(changedSample(answer, 'recovered')).toEqual([Number.POSITIVE_INFINITY]);
  expect(verdictOf(answer)).toMatchObject({ headline: 'No task would be missing.', rest: ['The update is paused.'] });
});

test('the requests that a drained node loses are in the headline, and explained', async () => {
  const answer = await ask(KILL, 'before', 'docker node update --availability drain node4');
  const { headline, rest } = verdictOf(answer);
  expect(headline).toBe('The fault would miss web, but requests would fail all the same.');
  expect(rest).toContain('The clients keep calling node4 until it is marked Down, and those requests fail.');
});

test('a second dead worker is named, and so are the requests that it costs', async () => {
  const answer = await ask(KILL, 'after', '!power-off node5', FEW);
  const { headline, rest } = verdictOf(answer);
  expect([headline, ...rest].join(' ')).toMatch(/Failed requests would go from \d to \d+\./);
  expect(rest).toContain('node4 and node5 would be marked Down.');
  expect(measureTitle('noticed', answer.variants.slice(1))).toBe('Until node4 and node5 are marked Down');
});

test('an unknown fault is refused with the names of those that exist', async () => {
  await expect(ask(KILL, 'after', '!crash node5', 1)).rejects.toThrow(
    /no fault named "crash"; the faults are power-off, .*partition/,
  );
});

test('a question that is slightly too costly gets all its runs', { tags: ['long'] }, async () => {
  const answer = await ask(BROKEN, 'before', 'docker service update --update-parallelism 6 web');
  expect([answer.runs, caveatsOf(answer)]).toEqual([50, []]);
  expect(verdictOf(answer).headline).toBe('Requests would fail without end.');
});
