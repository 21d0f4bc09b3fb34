// @module-tag slow
/** A result earns the points of a challenge only if its recording solves the teacher's copy. */
import { beforeAll, describe, expect, test } from 'vitest';
import { parseMove } from '../../course/format/move.ts';
import { lessonOfItem, studentSeed } from '../../course/grading/assignment.ts';
import { challengeOf } from '../../course/grading/challenge.ts';
import { claimedGrade, gradeResult } from '../../course/grading/grade.ts';
import { readResult, writeResult } from '../../course/grading/result.ts';
import { layoutOf, redactForFile } from '../../course/grading/work.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { Student } from './student.ts';

const lessonWith = (goals, run = 'node1: docker service scale -d web=0') =>
  lessonOfItem(
    {
      id: 'own',
      source: `---
title: Repair
cluster: { managers: 1, workers: 2, services: [{ name: web, image: nginx, replicas: 2 }] }
---

## Guess

\`\`\`predict
question: Who schedules tasks?
answers:
  - { say: A worker, feedback: It runs them. }
  - { say: The leader, right: true, feedback: It has the scheduler. }
\`\`\`

## Challenge

\`\`\`step
kind: challenge
\`\`\`

Do it.

\`\`\`run
${run}
wait 5
\`\`\`

\`\`\`goals
${goals.map((check) => `- { say: A goal, check: ${check} }`).join('\n')}
\`\`\`

\`\`\`hints
- say: One.
- say: Two.
\`\`\`

\`\`\`solution
node1: docker service scale -d web=2
\`\`\`
`,
    },
    () => undefined,
  );

const lesson = lessonWith(['{ service: web, running: 2 }']);
const items = [{ id: 'own', lesson }];
const student = new Student(challengeOf(lesson, 1));
const SCALE = 'node1: docker service scale -d web=2';

async function record(who, actions, { seed = 1, hints = 0 } = {}) {
  await (await (await who.begin(seed)).play(actions.map(parseMove))).wait(10);
  return who.record(hints);
}

async function edited(recording, change) {
  return { ...recording, link: await encodeLink(change(await decodeLink(recording.link))) };
}

const resultOf = (recording, work = {}) => ({
  items: {
    own: {
      layout: layoutOf(lesson),
      work: { 0: { answer: [1] }, 1: { solved: true, ...work } },
      recordings: recording ? { 1: recording } : {},
    },
  },
});

const grade = (result) =>
  gradeResult(items, result, async (challenge, recording) => {
    return (await student.call({ call: 'replay-challenge', challenge, recording })).replay;
  });

let solved: Awaited<ReturnType<typeof record>>;
beforeAll(async () => {
  solved = await record(student, [SCALE]);
});

describe('an honest result', () => {
  test('gets the score that its page showed', async () => {
    const result = resultOf(await record(student, [SCALE], { hints: 1 }), { hints: 1 });
    expect(await grade(result)).toMatchObject({ points: 3.5, total: 4, percent: 87, items: [{ hints: 1 }] });
    expect(claimedGrade(items, result).percent).toBe(87);
  });

  test('is not suspected if it used more hints than the teacher’s copy has', async () => {
    expect(await student.replay(await record(student, [SCALE], { hints: 3 }))).toMatchObject({ hints: 3 });
  });

  test('meets a goal whose state a fault has ended at once', async () => {
    const moment = '{ ever: { all: [{ machine: node2, power: true }, { service: web, desired: 2 }] } }';
    const quick = await new Student(challengeOf(lessonWith([moment]), 1)).begin(1);
    await quick.call({ call: 'run', host: 'node1', command: 'docker service scale -d web=2' });
    await quick.wait(0.01);
    await (await quick.play([parseMove('!power-off node2')])).wait(5);
    expect(await quick.replay(await quick.record())).toMatchObject({ isSolved: true });
  });

  test('lists the commands, and can be watched as a session', async () => {
    const { commands, match, session } = await student.replay(solved, true);
    expect({ commands, match }).toEqual({ commands: ['docker service scale -d web=2'], match: 'exact' });
    expect(await student.call({ call: 'open', moment: { file: session } })).toMatchObject({
      replay: { match: 'exact' },
    });
    expect((await student.snapshot()).services).toMatchObject([{ running: 2 }]);
  });

  test('reveals neither what the lesson has broken nor the solutions of earlier steps', async () => {
    const { inputs, outcome } = await decodeLink(solved.link);
    expect([inputs[0].kind, outcome.summary]).toEqual(['reseed', undefined]);
  });

  test('differs from that of a student who typed the same', async () => {
    const other = await student.replay(await record(student, [SCALE], { seed: 2 }));
    expect(other).toMatchObject({ isSolved: true, seed: 2 });
    expect(other.hash).not.toBe((await student.replay(solved)).hash);
  });

  test('leaves out an attempt that was abandoned by going back', async () => {
    await student.begin(1);
    const { now } = await student.snapshot();
    await student.play(['wait 1', 'node1: docker service rm web', 'wait 5'].map(parseMove));
    await student.call({ call: 'look', target: { at: now + 500_000 } });
    await (await student.play([parseMove(SCALE)])).wait(10);
    expect(await student.replay(await student.record())).toMatchObject({
      isSolved: true,
      match: 'exact',
      commands: ['docker service scale -d web=2'],
    });
  });

  test('is not recorded from a time before the challenge', async () => {
    await student.begin(1);
    await student.call({ call: 'look', target: { at: (await student.snapshot()).now - 6_000_000 } });
    expect(await student.call({ call: 'record-challenge', hints: 0 })).toMatchObject({ recording: null });
  });

  test.each([-20, 500])('is not called altered if an earlier engine ran %i more events', async (more) => {
    const earlier = await edited(solved, (session) => {
      const takeover = session.inputs.findLast(({ kind }) => kind === 'reseed');
      const shifted = (input) =>
        input.at > takeover.at ? { ...input, after: Math.max(takeover.after, input.after + more) } : input;
      const outcome = { ...session.outcome, engine: 7 };
      return {
        ...session,
        inputs: session.inputs.map(shifted),
        executed: session.executed + more,
        hash: '0'.repeat(12),
        outcome,
      };
    });
    expect(await student.replay(earlier)).toMatchObject({ isSolved: true, match: 'adapted' });
  });

  test('is replayed exactly if an earlier engine played it in the same way', async () => {
    const earlier = await edited(solved, (session) => ({ ...session, outcome: { ...session.outcome, engine: 4 } }));
    expect(await student.replay(earlier)).toMatchObject({ isSolved: true, match: 'exact' });
  });

  test('still counts after the lesson was changed before the challenge', async () => {
    const slower = lessonWith(['{ service: web, running: 2 }'], 'wait 7\nnode1: docker service scale -d web=0');
    const teacher = new Student(challengeOf(slower, 1));
    const replay = await teacher.replay(solved, true);
    expect(replay).toMatchObject({ isSolved: true, match: 'adapted', hints: 0 });
    const opened = await teacher.call({ call: 'open', moment: { file: replay.session } });
    expect(opened).toMatchObject({ replay: { match: 'exact' } });
  });
});

describe('an edited result gains nothing by', () => {
  test('claiming a pass without a recording', async () => {
    expect((await grade(resultOf(null))).items[0].challenges).toMatchObject([{ state: 'open', points: 0 }]);
  });

  test('claiming a pass for a failed run', async () => {
    const [challenge] = (await grade(resultOf(await record(student, ['node1: docker service scale -d web=1']))))
      .items[0].challenges;
    expect(challenge).toMatchObject({ state: 'unmet', points: 0, replay: { goals: [{ isMet: false }] } });
    expect(challenge.replay.goals[0].saw).toContain('1');
  });

  test('removing hints', async () => {
    const recording = await record(student, [SCALE], { hints: 1 });
    expect((await grade(resultOf(recording))).points).toBe(3.5);
    expect((await grade(resultOf({ ...recording, seal: '' }))).points).toBe(3);
  });

  test('recording an easier lesson, in which nothing was broken', async () => {
    const easier = new Student(challengeOf(lessonWith(['{ service: web, running: 2 }'], 'wait 1'), 1));
    const recording = await record(easier, []);
    expect(await easier.replay(recording)).toMatchObject({ isSolved: true });
    expect(await student.replay(recording)).toMatchObject({ isSolved: false });
  });

  test('changing the seed of a copy', async () => {
    const copy = await edited(solved, (session) => ({
      ...session,
      inputs: session.inputs.map((input) => (input.kind === 'reseed' ? { ...input, seed: 9 } : input)),
    }));
    expect(await student.replay(copy)).toMatchObject({ match: 'altered', hash: (await student.replay(solved)).hash });
  });

  test('naming a command whose output does not have the text', async () => {
    const reader = new Student(challengeOf(lessonWith(['{ printed: "2/2" }']), 1));
    const list = 'node1: docker service ls';
    expect(await reader.replay(await record(reader, [SCALE, 'wait 10', list]))).toMatchObject({ isSolved: true });
    expect(await reader.replay(await record(reader, [list, SCALE]))).toMatchObject({ isSolved: false });
  });

  test('a damaged recording, which is reported', async () => {
    const { challenges } = (await grade(resultOf({ ...solved, link: solved.link.slice(0, 80) }))).items[0];
    expect(challenges).toMatchObject([{ state: 'unreadable', points: 0, failure: expect.stringContaining('broken') }]);
  });
});

test('Show me earns nothing', async () => {
  expect(await grade(resultOf(solved, { shown: true }))).toMatchObject({ points: 1, items: [{ solutions: 1 }] });
});

test('work on a lesson with other answers is reported, and not scored', async () => {
  const { own } = resultOf(solved).items;
  const [item] = (await grade({ items: { own: { ...own, layout: '0/3,challenge' } } })).items;
  expect(item).toMatchObject({ points: 0, failure: expect.stringContaining('other steps or answers') });
});

test('a seed depends on the assignment and on the name, but not on its case or blanks', () => {
  expect(studentSeed('a', ' Zoe\u0308  Li')).toBe(studentSeed('a', 'zoë li'));
  expect(new Set([studentSeed('a', 'x'), studentSeed('a', 'y'), studentSeed('b', 'x')]).size).toBe(3);
});

describe('a result file', () => {
  const head = {
    assignment: { id: 'a', title: 'A' },
    id: 'r',
    name: 'N',
    date: '2026-01-02T03:04:05.000Z',
    percent: 1,
  };
  const text = writeResult({ ...head, items: {} });

  test('opens as it was written', () => {
    const result = { ...head, ...resultOf(solved) };
    expect(readResult(writeResult(result))).toEqual({ ...result, items: redactForFile(result.items) });
  });

  test.each([
    ['', 'not a result file'],
    [text.slice(0, 60), 'damaged or incomplete'],
    ['{"swarmscopeProgress":1}', 'progress file'],
    [text.replace('Result": 1', 'Result": 2'), 'later version'],
    [text.replace('.000Z', '+01'), '“date”'],
    [text.replace('"N"', '" "'), '“name”'],
  ])('rejects %j', (bad, message) => {
    expect(() => readResult(bad)).toThrow(message);
  });
});
