// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { parseMove } from '../../course/format/move.ts';
import type { Challenge } from '../../course/grading/challenge.ts';
import { mask } from '../../node/watch/mask-objects.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { encodeLink } from '../../sandbox/saved/encode-link.ts';
import { withoutNotes } from '../../sandbox/saved/without-notes.ts';
import { Student } from '../../testing/classroom/student.ts';
import { create, leaks, open, share } from '../../testing/fixtures/leaks.ts';

vi.setConfig({ testTimeout: 120_000 });

test('the typed commands of a What if question leave by its link or its picture only if they are chosen', async () => {
  const { port } = await open();
  const values = ['Zq64abc1', 'qwxzbcdf', 'Vq7abc92'];
  const commands = `docker service update --env-add A=${values[0]} --env-add DB_PASSWORD=${values[1]} web`;
  const action = [create(`-e B=${values[2]}`)];
  const whatIf = { subject: { is: 'scenario', setup: [], action }, setting: 'commands', commands } as const;
  const { file } = await port.call<'share'>({ ...share, screen: { whatIf } });
  const echoes = ['Time without a leader', commands, ...action];
  const { value } = await port.call<'mask'>({ call: 'mask', value: { whatIf, echoes }, as: 'work' });
  expect(leaks([file, value], values)).toEqual([]);
  expect(JSON.parse(file).whatIf).toBeUndefined();
  const { contents } = await port.call<'list-texts'>({ ...share, call: 'list-texts', screen: { whatIf } });
  const chosen = await port.call<'share'>({
    ...share,
    screen: { whatIf },
    privateValues: contents.map(({ id }) => id),
  });
  expect(JSON.parse(chosen.file).whatIf).toEqual(whatIf);
  expect(value).toMatchObject({ echoes: { 0: echoes[0] } });
});

test('the reported cases leave neither by Share nor by watch', async () => {
  const { port, swarm } = await open();
  const cases = JSON.parse(readFileSync('src/testing/testdata/private-values.json', 'utf8'));
  for (const { flags, command = `docker service create -d ${flags} nginx` } of cases) await swarm.run('node1', command);
  const { response } = await port.call<'request'>({
    call: 'request',
    host: 'node1',
    request: { method: 'GET', path: '/services' },
  });
  const text = JSON.stringify([(await port.call<'share'>(share)).file, mask(response.body)]);
  expect(cases.filter(({ value }) => text.includes(value) || text.includes(btoa(value).slice(0, 8)))).toEqual([]);
});

test('work with only names and built-in values is shared as it is', async () => {
  const { port, swarm } = await open();
  await swarm.run('node1', "docker service create -d --name my_web --health-cmd 'curl -f localhost' nginx");
  await swarm.run('node1', 'docker node update --label-add zone=east node1');
  await swarm.run('node1', 'docker service create -d --constraint node.labels.zone==east acme/api:7');
  const { file, contents } = await port.call<'share'>(share);
  const everything = JSON.parse((await port.call<'share'>({ ...share, privateValues: true })).file);
  expect([JSON.parse(file), contents]).toEqual([withoutNotes(everything), undefined]);
});

/** The task ends unless the variable begins with `Vq7`. */
const DEPENDENT = create(
  '--name app -e OTHER=Zq64abc1 -e MODE=Vq7needed',
  "sh -c 'echo $MODE | grep -q ^V && sleep 9999'",
);

const challenge: Challenge = {
  start: scenarioNamed('1+0')!,
  earlier: [],
  step: {
    title: 'Run',
    text: ['Use `Kurs2031x`.'],
    goals: [{ say: 'Runs', check: { tasks: 'app', state: 'running', count: 1 } }],
  },
  hints: 0,
};

async function recorded(command: string) {
  const student = await new Student(challenge).begin(1);
  await student.play([`node1: ${command}`, 'wait 8'].map(parseMove));
  const review = { recording: (await student.call({ call: 'record-challenge', hints: 0 })).recording, challenge };
  const { contents } = await student.call({ call: 'list-recording', ...review });
  const handIn = (privateValues: string[], recording = review.recording) =>
    student.call({ call: 'review-recording', ...review, recording, privateValues });
  return { student, contents, handIn, whole: review.recording };
}

test("a result holds none of the student's unticked text, and earns the same", async () => {
  const { student, contents, handIn } = await recorded(
    create('--name app -e A_PASSWORD=Zq64abc1 -e B_PASSWORD=Kurs2031x'),
  );
  expect(contents.map(({ kind, beginsTicked }) => [kind, beginsTicked])).toEqual([
    ['line', true],
    ['argument', true],
    ['variable', false],
  ]);
  const { recording } = await handIn(contents.flatMap(({ id, beginsTicked }) => (beginsTicked ? id : [])));
  const session = JSON.stringify(await decodeLink(recording.link));
  expect([session.includes('Zq64abc1'), session.includes('Kurs2031x'), session.includes('unaccepted')]).toEqual([
    false,
    true,
    false,
  ]);
  expect(await student.replay(recording)).toMatchObject({ isSolved: true, match: 'exact', hints: 0 });
});

test('a result without the text that its grade needs says so, and does not look edited', async () => {
  const { student, contents, handIn, whole } = await recorded(DEPENDENT);
  const ids = (isKept) => contents.filter(isKept).map(({ id }) => id);
  const enough = await handIn(ids(({ name }) => name !== 'OTHER'));
  expect(JSON.stringify(await decodeLink(enough.recording.link))).not.toContain('Zq64abc1');
  expect([enough.isLost, enough.recording.lacksValues]).toEqual([false, undefined]);
  const without = await handIn(ids(({ beginsTicked }) => beginsTicked));
  expect(JSON.stringify(await decodeLink(without.recording.link))).not.toContain('Vq7needed');
  expect(without).toMatchObject({ isLost: true, recording: { lacksValues: true } });
  const { seed } = await student.replay(whole);
  expect(await student.replay(without.recording)).toMatchObject({ isSolved: false, match: 'exact', hints: 0, seed });

  const edited = await encodeLink({ ...(await decodeLink(whole.link)), hash: '0' });
  const forged = await handIn([], { ...whole, link: edited });
  expect(await student.replay(forged.recording)).toMatchObject({ match: 'altered' });
});
