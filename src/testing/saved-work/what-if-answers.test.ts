// @module-tag slow
/** The words and figures of answers, from runs of the real engine. */
import { expect, test } from 'vitest';
import { caveatsOf } from '../../diagnosis/what-if/caveats.ts';
import { sampleOf } from '../../diagnosis/what-if/differences.ts';
import type { Measure } from '../../protocol/outcome.ts';
import { type Answer, FAILURE_KINDS, type Timing } from '../../protocol/what-if.ts';
import { measureTitle } from '../../ui/features/what-if/answer-words.ts';
import { failureLines } from '../../ui/features/what-if/failures.ts';
import { verdictOf } from '../../ui/features/what-if/verdict.ts';
import { connect } from './page-calls.ts';

const call = connect();
await call({ call: 'load', start: 'first-swarm', paused: true });

const KILL = '!power-off node4';
const BROKEN = 'docker service update -d --image nginx:broken web';
const START_FIRST = 'docker service update --update-order start-first web';
/** The fewest runs that can show a difference. */
const FEW = 8;

async function ask(action: string, timing: Timing, line: string, runs?: number, setup: string[] = []): Promise<Answer> {
  const subject = { is: 'scenario', setup, action: [action] } as const;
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
  expect(verdict).toMatchObject({ headline: 'Worse: the change would shut down web.', missed: [], isHarmful: true });
  expect(changedSample(answer, 'recovered')).toEqual([Number.POSITIVE_INFINITY]);
  expect(changedSample(answer, 'failedRequests').filter(Number.isFinite)).toEqual([]);
  expect([caveatsOf(answer), caveatsOf(answer, verdict.told)]).toEqual([['The change shuts down web.'], []]);
});

test('it is no cure to take the port from the clients', async () => {
  const answer = await ask(KILL, 'before', 'docker service update --publish-rm 80 web', 1);
  expect(verdictOf(answer).headline).toBe('Worse: the change would leave web without a published port.');
  expect(changedSample(answer, 'failedRequests')).toEqual([]);
});

test('a service that the action removes is not blamed on the change', async () => {
  const answer = await ask('docker service rm web', 'before', 'docker service scale web=2', 1);
  expect([verdictOf(answer).headline, caveatsOf(answer)]).toEqual([
    'The same either way: no task would be missing.',
    [],
  ]);
});

test('a paused update has not ended, even if no task is missing', async () => {
  const answer = await ask(BROKEN, 'before', START_FIRST, FEW);
  expect(changedSample(answer, 'recovered')).toEqual([Number.POSITIVE_INFINITY]);
  expect(verdictOf(answer)).toMatchObject({
    headline: 'Better: web would keep all its tasks.',
    rest: expect.arrayContaining(['Either way, the update of web would fail, and stay paused.']),
  });
});

test('the requests that a drained node loses are explained', async () => {
  const answer = await ask(KILL, 'before', 'docker node update --availability drain node4');
  const { headline, rest } = verdictOf(answer);
  expect(headline).toBe("No fair test: the change moves web out of this fault's way.");
  expect(rest).toContain('The clients keep calling node4 until it is marked Down, and those requests fail.');
});

test('a second dead worker is named, and so are the requests that it costs', async () => {
  const answer = await ask(KILL, 'after', '!power-off node5', FEW);
  const { headline, rest } = verdictOf(answer);
  expect(headline).toMatch(/^Worse: the loss of node4 and node5 would cost \d+ failed requests instead of \d\./);
  expect(rest).toContain('node4 and node5 would be marked Down.');
  expect(measureTitle('noticed', answer.variants.slice(1))).toBe('Until node4 and node5 are marked Down');
});

const PIN = 'node.hostname==node4';
const redis = (options: string): string[] => [
  'docker node update --availability pause node5',
  `docker service create --name db ${options} --mount src=data,dst=/data redis redis-server --appendonly yes`,
  'docker node update --availability active node5',
  'node4: docker exec $(docker ps -qf name=db) redis-cli set a 1',
];
const [FREE, PINNED] = [redis('--constraint node.role==worker'), redis(`--constraint ${PIN}`)];

test.each<[string, string, string[], Timing, RegExp, RegExp, boolean]>([
  [
    'docker service scale db=2',
    KILL,
    FREE,
    'before',
    /^Worse: db would keep 2 separate sets of data\.$/,
    /^Each replica keeps its own data/,
    true,
  ],
  [
    KILL,
    '!power-off node2',
    FREE,
    'instead',
    /^Worse: db would leave 1 key behind on node4\.$/,
    /^A local volume does not follow/,
    true,
  ],
  [
    `docker service update --constraint-add ${PIN} db`,
    KILL,
    FREE,
    'before',
    /^A trade-off: db would not leave 1 key behind/,
    /^The catch: db would stay without any task\. .*--constraint/,
    true,
  ],
  [
    `docker service update --constraint-rm ${PIN} db`,
    KILL,
    PINNED,
    'before',
    /^Worse: db would leave 1 key behind on node4\.$/,
    /outweighs the gain: db would have all its tasks/,
    true,
  ],
  [
    'docker service update --update-order start-first db',
    'docker service update -d --force db',
    PINNED,
    'before',
    /^Worse: db would have several servers that write to the same files\.$/,
    /needs its files to itself/,
    true,
  ],
  [
    'docker node promote node2 node3',
    '!power-off node1',
    ['docker node demote node2 node3'],
    'before',
    /^Better: the swarm would recover from the loss of node1 in \d+ s instead of never\.$/,
    /^2 of 3 managers are still a majority/,
    false,
  ],
  [
    'docker service update --restart-delay 1m web',
    KILL,
    [],
    'before',
    /^Worse: the tasks of web would be back about 5\d s later\.$/,
    /^New tasks wait 60 s for the restart delay, instead of 5 s/,
    false,
  ],
])('the verdict on `%s` with %s has its reason', async (line, action, setup, timing, headline, reason, isHarmful) => {
  const verdict = verdictOf(await ask(action, timing, line, isHarmful ? 1 : FEW, setup));
  expect([verdict.headline, verdict.rest.join(' '), verdict.isHarmful]).toEqual([
    expect.stringMatching(headline),
    expect.stringMatching(reason),
    isHarmful,
  ]);
});

test.each(FAILURE_KINDS)('the failure %s of the menus can be tried, and is known again', async (kind) => {
  const circumstancesOf = async (instead?: string[]) => {
    const question = { subject: { is: 'scenario', setup: [], action: [KILL] }, changes: [], instead } as const;
    return (await call({ call: 'what-if-circumstances', question })).circumstances!;
  };
  const failure = { kind, target: kind === 'container-crash' ? 'web' : 'node5' };
  const other = await circumstancesOf(failureLines(failure, await circumstancesOf()));
  expect([other.failure, other.run.disturbed, other.run.error]).toEqual([failure, ['web'], undefined]);
});

test('an unknown fault is refused with the names of those that exist', async () => {
  await expect(ask(KILL, 'after', '!crash node5', 1)).rejects.toThrow(
    /no fault named "crash"; the faults are power-off, .*partition/,
  );
});

test('a question that is slightly too costly gets all its runs', async () => {
  const answer = await ask(BROKEN, 'before', 'docker service update --update-parallelism 6 web');
  expect([answer.runs, caveatsOf(answer)]).toEqual([50, []]);
  expect(verdictOf(answer).headline).toBe('Worse: web would stay without any task. As it was: 5 of 6.');
});

test('a much deeper dip in the running tasks makes a trade-off', async () => {
  const line = 'docker service update -d --update-parallelism 0 --update-failure-action rollback web';
  const { headline, rest } = verdictOf(await ask(BROKEN.replace('broken', 'nosuch'), 'before', line, FEW));
  expect(headline).toMatch(/^A trade-off: web would have all its tasks again/);
  expect(rest[0]).toMatch(/^The catch: web would fall to [012] of 6 tasks for a while, instead of 5 of 6\.$/);
});

test('storage on a node is a catch, and the reason is that of the run without the change', async () => {
  const options = 'volume-opt=type=nfs,volume-opt=device=:/srv,volume-opt=o=addr=192.168.99.103';
  const exported = `node3: sudo mkdir -p /srv && echo "/srv *(rw,no_root_squash)" | sudo tee -a /etc/exports && sudo exportfs -ra`;
  const line = `docker service update --mount-add src=nfs,dst=/data,${options} db`;
  expect(verdictOf(await ask(KILL, 'before', line, 1, [...FREE, exported])).rest).toEqual([
    'Without the change: A local volume does not follow its task to another node.',
    'The catch: the new storage of db starts empty, so copy the data first.',
    'Also, db would depend on node3, which serves its files.',
  ]);
});

test('pinning a service is a catch, even if the action does not show it', async () => {
  const line = `docker service update --constraint-add ${PIN} db`;
  expect(verdictOf(await ask('!power-off node5', 'before', line, 1, FREE)).rest).toContain(
    'The catch: db would depend on node4, the only node that may run it.',
  );
});

test('a new cluster that is forced has only one manager', async () => {
  const [setup, line] = [['!power-off node2'], 'node3: docker swarm init --force-new-cluster'];
  const { is, rest } = verdictOf(await ask('!power-off node1', 'after', line, 1, setup));
  expect([is, rest]).toEqual([
    'better',
    expect.arrayContaining(['The catch: only one manager would remain, so the swarm could not survive its loss.']),
  ]);
});

test('moving a database out of the way is not called a dodge, since its data stays behind', async () => {
  const setup = [
    'docker service create --name db --constraint node.hostname==node4 --mount src=data,dst=/data redis:7 --appendonly yes',
    'node4: docker exec $(docker ps -qf name=db) redis-cli set a 1',
  ];
  const move = 'docker service update --constraint-rm node.hostname==node4 --constraint-add node.hostname==node5 db';
  const unpin = 'docker service update --constraint-rm node.hostname==node4 db';
  const verdict = verdictOf(await ask(KILL, 'before', move, FEW, [...setup, unpin]));
  expect(verdict).toMatchObject({ is: 'worse', headline: 'Worse: db would leave 1 key behind on node4.' });
});
