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

test('the typed commands of a What if question leave neither by its link nor by its picture', async () => {
  const { port } = await open();
  const values = ['Zq64abc1', 'qwxzbcdf', 'Vq7abc92'];
  const commands = `docker service update --env-add A=${values[0]} --env-add DB_PASSWORD=${values[1]} web`;
  const action = [create(`-e B=${values[2]}`)];
  const whatIf = { subject: { is: 'scenario', setup: [], action }, setting: 'commands', commands } as const;
  const { file } = await port.call<'share'>({ ...share, screen: { whatIf } });
  const echoes = ['Time without a leader', commands, ...action];
  const { value } = await port.call<'mask'>({ call: 'mask', value: { whatIf, echoes }, as: 'work' });
  expect(leaks([file, value], values)).toEqual([]);
  expect(JSON.parse(file).whatIf.commands).toMatch(/^docker service update --env-add A=\S+ .* web$/);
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
  await swarm.run('node1', 'docker node update --label-add zone=eu-west-1a node1');
  await swarm.run(
    'node1',
    'docker service create -d -e API=my_web:80 --constraint node.labels.zone==eu-west-1a acme/api:7',
  );
  const { file, contents } = await port.call<'share'>(share);
  const everything = JSON.parse((await port.call<'share'>({ ...share, privateValues: true })).file);
  expect([JSON.parse(file), contents]).toEqual([withoutNotes(everything), undefined]);
});

/** The task ends unless the variable begins with `Vq7`. */
const DEPENDENT = create(
  '--name app -e OTHER=Zq64abc1 -e MODE=Vq7needed',
  "sh -c 'echo $MODE | grep -q ^V && sleep 9999'",
);

test('names a value without which the cluster behaves differently, and keeps it only if asked', async () => {
  const { port, swarm } = await open();
  await swarm.run('node1', DEPENDENT);
  const masked = await port.call<'share'>(share);
  expect([masked.needed, leaks(masked.file, ['Vq7needed', 'Zq64abc1'])]).toEqual([['app', 'MODE'], []]);
  expect(masked.contents!.map(({ text, isNeeded }) => [text, isNeeded])).toEqual([
    ['echo $MODE | grep -q ^V && sleep 9999', true],
    ['Vq7needed', true],
    ['Zq64abc1', false],
  ]);
  const chosen = await port.call<'share'>({ ...share, privateValues: [masked.contents![2]!.id] });
  expect([chosen.file.includes('Vq7needed'), chosen.file.includes('Zq64abc1')]).toEqual([false, true]);
  const { file } = await port.call<'share'>({ ...share, privateValues: 'needed' });
  expect([file.includes('Vq7needed'), file.includes('Zq64abc1')]).toEqual([true, false]);
});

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

test('a result has no private value, and earns the same', async () => {
  const student = await new Student(challenge).begin(1);
  await student.play(
    [`node1: ${create('--name app -e A_PASSWORD=Zq64abc1 -e B_PASSWORD=Kurs2031x')}`, 'wait 10'].map(parseMove),
  );
  const recording = await student.record();
  const session = JSON.stringify(await decodeLink(recording.link));
  expect([session.includes('Zq64abc1'), session.includes('Kurs2031x')]).toEqual([false, true]);
  expect(await student.replay(recording)).toMatchObject({ isSolved: true, match: 'exact', hints: 0 });
});

test('a result keeps the values that its grade needs, until the student takes one out', async () => {
  const student = await new Student(challenge).begin(1);
  await student.play([`node1: ${DEPENDENT}`, 'wait 10'].map(parseMove));
  const { recording } = await student.call({ call: 'record-challenge', hints: 0, challenge });
  expect(JSON.stringify(await decodeLink(recording!.link))).not.toContain('Zq64abc1');
  expect(await student.replay(recording!)).toMatchObject({ isSolved: true, match: 'exact' });
  const review = { call: 'review-recording', recording: recording!, challenge } as const;
  const { contents } = await student.call({ ...review, withheld: [] });
  expect(contents.map(({ name }) => name)).toEqual(['MODE', 'app']);
  const without = await student.call({ ...review, withheld: [contents[0]!.id] });
  expect(JSON.stringify(await decodeLink(without.recording.link))).not.toContain('Vq7needed');
  expect(without).toMatchObject({ isSolved: false, recording: { lacksValues: true } });
  const { seed } = await student.replay(recording!);
  expect(await student.replay(without.recording)).toMatchObject({ isSolved: false, match: 'exact', hints: 0, seed });

  const edited = await encodeLink({ ...(await decodeLink(recording!.link)), hash: '0' });
  const forged = await student.call({
    ...review,
    recording: { ...recording!, link: edited },
    withheld: [contents[0]!.id],
  });
  expect(await student.replay(forged.recording)).toMatchObject({ match: 'altered' });
});
