/** The experiment without Raft's commit rule is recorded like any other input, and the cluster can be played on. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { isPuzzleMove } from '../../course/format/puzzle-rules.ts';
import { challengeOf } from '../../course/grading/challenge.ts';
import { isSameLayout, layoutOf } from '../../course/grading/work.ts';
import { readFault } from '../../protocol/fault-syntax.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { LiveInvariants } from '../../worker/playback/live-invariants.ts';
import { Student } from '../classroom/student.ts';
import { courseFiles } from '../lessons/course-files.ts';
import { type Call, connect } from './page-calls.ts';
import { everything, together } from './perturbations.ts';

const sample = (path: string): string => readFileSync(new URL(`../testdata/${path}`, import.meta.url), 'utf8').trim();
const lessonOf = (id: string) => readMarkdownLesson(courseFiles('en').get(id)!, id);
const snapshotOf = async (call: Call): Promise<Snapshot> => (await call({ call: 'snapshot' })).snapshot;
const rounds = (count: number): string[] => Array(count).fill('raft-deliver-all');

async function play(call: Call, ...moves: string[]): Promise<Snapshot> {
  for (const move of moves)
    expect((await call({ call: 'fault', fault: readFault(move) })).result, move).toEqual({ ok: true });
  return snapshotOf(call);
}

/** node1 leads term 4, and knows of three copies of entry 27, which is of term 2. */
async function figure8(): Promise<Call> {
  const { start, setup = [] } = lessonOf('commit-rule');
  const call = connect();
  await call({ call: 'load', start, paused: true });
  await call({ call: 'advance', seconds: 3 });
  await play(call, ...setup.flatMap((move) => (move.startsWith('!') ? move.slice(1) : [])), 'raft-deliver node3 node1');
  return call;
}

/** node1 keeps running, so it remembers its commit. */
const LOSE = ['raft-commit-rule off', 'raft-tick 10', 'raft-drop-all', 'raft-timeout node5', ...rounds(6)];
/** node5's rival entry is of an earlier term too when it commits it. */
const LOST = [
  { index: 27, term: 2, leader: 'node1', replacedBy: 'node5' },
  { index: 27, term: 3, leader: 'node5' },
];

test('only the rule holds the commit back, and rewinding restores it', async () => {
  const call = await figure8();
  const { machines, raftHold } = await play(call, 'raft-commit-rule off');
  expect(machines[0].raft).toMatchObject({ commitIndex: 27, lastApplied: 27 });
  await call({ call: 'look', target: { before: raftHold.lastMove }, startsOver: true });
  const rewound = await play(call, 'raft-tick 1');
  expect([rewound.machines[0].raft.commitIndex, rewound.unsafeCommits]).toEqual([26, null]);
});

test('a shared link has the loss, which breaks an invariant without being a bug', async () => {
  const [call, other] = [await figure8(), connect()];
  await play(call, ...LOSE);
  const { link } = await call({ call: 'share', view: 'raft' });
  expect(await other({ call: 'open', moment: { link } })).toMatchObject({ replay: { match: 'exact' } });
  const snapshot = await snapshotOf(other);
  expect(snapshot.unsafeCommits).toMatchObject(LOST);
  expect(new LiveInvariants().look(snapshot).filter(({ state }) => state === 'broken')).toMatchObject([
    { id: 'committed-stays', isExpected: true },
  ]);
});

test('the swarm goes on without a manager that has applied the lost entry', async () => {
  const call = await figure8();
  await play(call, ...LOSE, 'raft-release');
  await call({ call: 'advance', seconds: 30 });
  const { result } = await call({ call: 'run', host: 'node5', command: 'docker service create -d nginx' });
  expect(result.exit).toBe(0);
  const { raft } = (await snapshotOf(call)).machines[0];
  expect(raft.arrivals.at(-1).decision).toEqual({ code: 'commit-conflict', commit: 27 });
});

test('the switches need a hold, end with it, and are no moves of a puzzle', async () => {
  const call = await figure8();
  await play(call, 'raft-commit-rule off', 'raft-release');
  for (const fault of [readFault('raft-commit-rule off'), readFault('raft-batching off')]) {
    expect((await call({ call: 'fault', fault })).result).toMatchObject({
      error: { message: 'messages are not held' },
    });
    expect(isPuzzleMove(fault)).toBe(false);
  }
  expect((await play(call, 'raft-hold')).raftHold.isCommitRuleOff).toBeUndefined();
});

test.each([
  ['this engine', together()],
  ['a changed engine', everything],
])('the sample opens on %s', async (_, perturb) => {
  onTestFinished(perturb());
  const call = connect();
  await call({ call: 'open', moment: { link: sample('saved-v2/commit-rule.link.txt') } });
  expect((await snapshotOf(call)).unsafeCommits).toMatchObject(LOST);
});

test('work on the Figure 8 that sent both entries in one message still counts', async () => {
  const { layout, recordings } = JSON.parse(sample('saved-results/figure-8.json'));
  const lesson = lessonOf('figure-8');
  expect(isSameLayout(layout, layoutOf(lesson))).toBe(true);
  const student = new Student(challengeOf(lesson, 6));
  for (const recording of recordings)
    expect(await student.replay(recording)).toMatchObject({ isSolved: true, match: 'adapted' });
});
