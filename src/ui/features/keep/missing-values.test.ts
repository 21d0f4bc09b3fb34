// @module-tag slow
import { expect, test, vi } from 'vitest';
import { Teacher } from '../../../testing/keep/teacher.ts';
import { missingValuesVerdict, valuesOf } from './missing-values.ts';

vi.setConfig({ testTimeout: 120_000 });

async function lecture(start: string, lines: readonly string[]): Promise<Teacher> {
  const teacher = new Teacher();
  await teacher.call({ call: 'load', start, paused: true });
  for (const line of lines) await teacher.type(line, 15);
  return teacher;
}

test('a lecture with shell loops is kept as it was typed, and ends as in class', async () => {
  const lines = [
    'docker swarm init --advertise-addr 192.168.99.101',
    'TOKEN=$(docker swarm join-token -q worker)',
    'for i in 2 3; do echo "joining node$i"; ssh node$i docker swarm join --token $TOKEN 192.168.99.101:2377; done',
    'for name in front back; do docker service create -d --name $name -e "TITLE=my $name" nginx; done',
    'for n in otter heron; do docker service create -d --name my-$n nginx; sleep 5; docker service ls | grep my-$n; done',
    'docker service ps front | grep Running; docker service ls | grep front',
    'for i in $(seq 2 3); do docker node update --label-add rack=r$i node$i; done',
  ];
  const { source, replay, lecture: kept } = await (await lecture('blank', lines)).keep();
  for (const line of lines.toSpliced(3, 1))
    expect(source.replace(/(?<=echo ")placeholder\d+/g, 'joining node')).toContain(line);
  expect(source).not.toContain('my $name');
  expect([replay.difference, kept.needed]).toEqual([null, undefined]);
});

test.each([
  [['export VERSION=1.25.4', 'docker service create -d --name web nginx:$VERSION'], 'Variable VERSION'],
  [["docker service create -d --name job alpine sh -c 'sleep 7777'"], 'Argument of job'],
])('Keep names the value without which %j fails', async (lines, name) => {
  const teacher = await lecture('1+0', lines);
  const masked = await teacher.keep();
  expect(missingValuesVerdict(masked.lecture, masked.replay.difference)).toEqual({
    is: 'broken',
    text: expect.stringContaining(name),
  });
  expect((await teacher.keep(undefined, 'needed')).replay.difference).toBeNull();
});

test('the values that the verdict names are among the needed ones', async () => {
  const teacher = await lecture('1+0', [
    'docker service create -d --name web -e A=heron nginx',
    'docker exec $(docker ps -q | head -1) sh -c "echo otter > /tmp/x"',
  ]);
  const masked = await teacher.keep();
  const needed = valuesOf(masked.lecture, masked.replay.difference).filter(({ isNeeded }) => isNeeded);
  expect(needed.map(({ text }) => text)).toEqual(['echo otter > /tmp/x']);
  const ids = needed.map(({ id }) => id);
  expect((await teacher.keep(undefined, ids)).replay.difference).toBeNull();
});
