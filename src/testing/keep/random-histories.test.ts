// @module-tag slow
/** Seeded random lectures end as the class did, on the Keep screen and for a student, whatever the pauses. */
import { expect, test } from 'vitest';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { seeds } from '../fixtures/seeds.ts';
import { endForStudent } from './student-pace.ts';
import { Teacher } from './teacher.ts';

const ACTIONS = 12;

async function act(teacher: Teacher, random: Random, number: number): Promise<void> {
  const pick = <Item>(items: readonly Item[]): Item => items[random.int(items.length)]!;
  const { machines, services, quorum } = await teacher.snapshot();
  const [on, off] = [true, false].map((power) => machines.filter((one) => one.power === power));
  const host = quorum?.leader ?? pick(on!).name;
  const [node, service] = [pick(on!).name, pick(services)?.name ?? 'web'];
  const type = (line: string) => () => teacher.type(line, 1, host);
  const click = (kind: 'power-off' | 'power-on', machine: string) => () =>
    teacher.call({ call: 'fault', fault: { kind, machine } });
  await pick<() => Promise<unknown>>([
    type(
      `docker service create --name app${number} --replicas ${1 + random.int(4)} ${pick(['nginx:1.26', 'redis:7'])}`,
    ),
    type(`docker service scale ${service}=${1 + random.int(7)}`),
    type(`docker service update -d --force ${service}`),
    type(`docker node update --availability ${pick(['drain', 'active'])} ${node}`),
    type(`docker node ${pick(['promote', 'demote'])} ${node}`),
    type('docker kill $(docker ps -q | head -1)'),
    type(pick(['docker service ls', 'docker nodes', 'docker service scale nothing=2'])),
    off!.length > 1 ? click('power-on', pick(off!).name) : click('power-off', pick([node, host])),
    off!.length > 0 ? click('power-on', pick(off!).name) : click('power-off', host),
    () => teacher.call({ call: 'undo' }),
  ])();
  await teacher.talk(pick([3, 45, 60, 90]) + random.int(1e6) / 1e6);
}

test.each(seeds(3))('seed %i', async (seed) => {
  const random = new Random(seedStream(seed, 'lecture'));
  const teacher = await Teacher.at('3+2');
  for (let number = 0; number < ACTIONS; number++) await act(teacher, random, number);
  const { replay, lecture, lesson, source } = await teacher.keep();
  expect(replay.difference, source).toBeNull();
  if (process.env.SWARMSCOPE_SEEDS) console.info(`seed ${seed}: ${replay.recorded.engine ? 'unaided' : 'steered'}`);
  const pauses = lesson.steps.map(() => [0, 0, 0, 0, 0.4, 13.7, 120][random.int(7)]!);
  expect(differingNames(lecture.end, await endForStudent(lesson, pauses), lecture.unsteady), source).toEqual([]);
});
