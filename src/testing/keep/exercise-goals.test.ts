// @module-tag slow
/** An exercise asks for each setting that the teacher has typed, or says that it does not. It also has hints. */
import { beforeAll, expect, test, vi } from 'vitest';
import { readInline } from '../../course/format/markdown/read-inline.ts';
import { parseMove } from '../../course/format/move.ts';
import { challengeOf } from '../../course/grading/challenge.ts';
import { Student } from '../classroom/student.ts';
import { type Kept, Teacher } from './teacher.ts';

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 });

const CACHE = 'docker service create -d --name cache redis:7 redis-server --requirepass';
const WEB = [
  'docker service create -d --name web -e COLOR=blue -p published=53,target=53,protocol=udp,mode=host',
  '--mount type=volume,source=pages,target=/pages,readonly,volume-label=team=blue --mount type=tmpfs,target=/scratch',
  '--secret source=key,target=site --network name=back,alias=www --container-label tier=front --dns 10.0.0.2',
  '--host files:10.0.0.3 --cap-add NET_ADMIN --sysctl net.core.somaxconn=512 --log-driver local --ulimit nofile=1024',
  '--no-healthcheck --entrypoint sleep nginx:1.26 1000',
].join(' ');

let kept: Kept;
beforeAll(async () => {
  const teacher = await Teacher.at('1+1');
  for (const line of [
    `${CACHE} Herbst2026qZ`,
    'docker network create -d overlay --attachable back',
    'echo blue | docker secret create key -',
    WEB,
    'docker service update -d --args redis-server cache',
  ])
    await teacher.type(line, 20);
  kept = await teacher.keep(
    (draft) => ({ ...draft, chapters: draft.chapters.map((chapter) => ({ ...chapter, form: 'exercise' })) }),
    true,
  );
});

const triedAt = (index: number) => kept.replay.chapters[index]!.tried!;
const goalsAt = (index: number): string[] => triedAt(index).goals.map(({ say }) => say);

test('each setting has a goal, or is listed as unchecked', () => {
  expect(kept.replay.chapters.map(({ tried }) => tried!.fault)).toEqual([null, null, null, null, null]);
  expect(goalsAt(0)).toContain('cache runs the command `redis-server --requirepass Herbst2026qZ`');
  expect(goalsAt(1)).toContain('back has `--attachable`');
  for (const part of [
    '--publish published=53,target=53,protocol=udp,mode=host',
    '--mount source=pages,target=/pages,readonly',
    '--mount type=tmpfs,target=/scratch',
    '--secret source=key,target=site',
    '--network name=back,alias=www',
    '--container-label tier=front',
    '--dns 10.0.0.2',
    '--host files:10.0.0.3',
    '--cap-add CAP_NET_ADMIN',
    '--sysctl net.core.somaxconn=512',
    '--log-driver local',
    '--no-healthcheck',
    '--entrypoint sleep',
    'web runs the command `1000`',
  ])
    expect(goalsAt(3).join('\n')).toContain(part);
  expect(kept.replay.chapters.map(({ tried }) => tried!.unchecked)).toEqual([
    [],
    [],
    ['the content of key'],
    ['--ulimit nofile=1024:1024 of web', '--mount volume-label=team=blue of web'],
    [],
  ]);
});

test.each<[string, number, string, boolean]>([
  ['with the command', 0, `${CACHE} Herbst2026qZ`, true],
  ['without the program that the image adds', 0, `${CACHE.replace(' redis-server', '')} Herbst2026qZ`, true],
  ['without the command', 0, 'docker service create -d --name cache redis:7', false],
  ['with another password', 0, `${CACHE} Herbst2026qZ2`, false],
  ['with its words in another order', 0, `${CACHE.replace('--requirepass', 'Herbst2026qZ')} --requirepass`, false],
  ['with further words', 0, `${CACHE} Herbst2026qZ --port 7000`, false],
  ['as in class', 3, WEB, true],
  ['with a longer value', 3, WEB.replace('COLOR=blue', 'COLOR=blueish'), false],
  ['with a writable volume', 3, WEB.replace(',readonly', ''), false],
])('a solution %s is graded', async (_, step, command, isSolved) => {
  const student = await new Student(challengeOf(kept.lesson, step)).begin(7);
  await (await student.play([parseMove(`node1: ${command}`)])).wait(20);
  expect(await student.replay(await student.record())).toMatchObject({ isSolved });
});

test('a health check is asked for with a command that can be copied, and a script in any spelling', async () => {
  const teacher = await Teacher.at('1+1');
  await teacher.type(
    "docker service create -d --name a --health-cmd 'test -d /' --health-interval 1s alpine sh -c 'date; sleep 999'",
    20,
  );
  const { lesson, source } = await teacher.keep(
    (draft) => ({
      ...draft,
      chapters: [{ ...draft.chapters[0], form: 'exercise', words: 'Do this:\n- one\n- two' }],
    }),
    true,
  );
  expect.soft(source).toContain("--health-cmd 'test -d /'");
  expect.soft(source).toContain('Do this:\n\n\\- one\n\n\\- two');
  const student = await new Student(challengeOf(lesson, 0)).begin(7);
  const own =
    'docker service create -d --name a --health-cmd true --health-interval 1s alpine /bin/sh -c "date;sleep  999"';
  await (await student.play([parseMove(`node1: ${own}`)])).wait(20);
  expect(await student.replay(await student.record())).toMatchObject({ isSolved: true });
});

test('a goal shows a command as it was typed, whatever Markdown would make of it', async () => {
  const teacher = await Teacher.at('1+1');
  const script = 'echo *a* __b__ `date` [c](d); sleep 999';
  await teacher.type(`docker service create -d --name a alpine sh -c '${script}'`, 20);
  const { lesson } = await teacher.keep(
    (draft) => ({
      ...draft,
      chapters: [{ ...draft.chapters[0], form: 'exercise' }],
    }),
    true,
  );
  const shown = lesson.steps[0]!.goals!.flatMap(({ say }) => readInline(say));
  expect(shown).toContainEqual({ kind: 'code', text: `sh -c '${script}'` });
});

test('hints name the commands and then their flags, but no values', () => {
  const { steps } = kept.lesson;
  expect(steps[0]!.clues).toEqual([
    'Use `docker service create`.',
    "The solution uses `docker service create` with `--name`. The container's command goes after the image.",
  ]);
  expect(steps[0]!.hints).toMatchObject([{ say: expect.stringContaining('`docker run`') }]);
  expect(steps[1]!.clues![1]).toBe('The solution uses `docker network create` with `--driver` and `--attachable`.');
  expect(steps[2]!.clues).toEqual(['Use `docker secret create`.']);
  expect(steps[4]!.clues![1]).toBe('The solution uses `docker service update` with `--args`.');
  expect(steps[4]!.hints ?? []).toEqual([]);
});
