// @module-tag slow
/** A kept lesson skips the teacher's talking, and a later action still gets the time that it needs. */
import { expect, test } from 'vitest';
import { differingNames } from '../../course/keep/cluster-state.ts';
import { outsideCall } from '../../protocol/outside-call.ts';
import { endForStudent, LectureStudent } from './student-pace.ts';
import { type Kept, Teacher } from './teacher.ts';

async function keptFrom(...lines: [line: string, seconds: number][]): Promise<Kept> {
  const teacher = await Teacher.at('3+2');
  for (const [line, seconds] of lines) await teacher.type(line, seconds);
  return teacher.keep(undefined, true);
}

const lastOutputOf = ({ replay }: Kept): string => replay.chapters.at(-1)!.commands.at(-1)!.output.join('\n');
/** The time that a student watches. */
const secondsOf = ({ replay }: Kept): number =>
  replay.chapters.reduce((sum, { lines }) => sum + lines.length + waitedIn(lines), 0);
const waitedIn = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + Number(/^wait (\d+)/.exec(line)?.[1] ?? 0), 0);

test('a database has started before its first query', async () => {
  const kept = await keptFrom(
    ['docker run -d --name my -e MYSQL_ROOT_PASSWORD=pelican mysql:8', 300],
    ['docker exec my mysql -uroot -ppelican -e "select 1"', 60],
  );
  expect(kept.source).not.toContain('ERROR 2002');
  expect(lastOutputOf(kept)).toMatch(/\b1\b/);
  expect(kept.replay.difference).toBeNull();
  expect(secondsOf(kept)).toBeLessThan(60);
});

test('a command that succeeds either way prints what it did in class', async () => {
  const kept = await keptFrom(
    ["docker run -d --name slow alpine sh -c 'sleep 100; echo finished; sleep 9999'", 70],
    ['docker network create front', 70],
    ['docker logs slow', 2],
  );
  expect(lastOutputOf(kept)).toContain('finished');
});

test('the time was needed before a much earlier action', async () => {
  const kept = await keptFrom(
    ["docker run -d --name slow alpine sh -c 'sleep 30; touch /done; sleep 9999'", 40],
    ['docker kill slow', 20],
    ...['ls', 'pwd', 'date', 'hostname'].map((line): [string, number] => [line, 20]),
    ['docker cp slow:/done .', 2],
  );
  expect(kept.replay.difference).toBeNull();
  expect(kept.draft.chapters.flatMap(({ failing }) => failing)).toEqual([]);
  expect(secondsOf(kept)).toBeLessThan(60);
});

test('a container has ended when the lesson does', async () => {
  const { replay, lecture, lesson } = await keptFrom(['docker run -d alpine sleep 30', 50]);
  expect([replay.difference, differingNames(lecture.end, await endForStudent(lesson))]).toEqual([null, []]);
});

test('a server listens when a page is opened', async () => {
  const teacher = await Teacher.at('1+0');
  await teacher.type(`docker run -d -p 80:80 nginx sh -c "sleep 20; nginx -g 'daemon off;'"`, 60);
  const page = outsideCall('node1', 80);
  const visit = { ...page, request: { ...page.request, headers: { Accept: 'text/html' } } };
  await Promise.all([teacher.call({ call: 'browse', channel: 1, connect: visit }), teacher.talk(5)]);
  const student = await (await new LectureStudent((await teacher.keep(undefined, true)).lesson).open()).enter(1);
  const connect = { ...page, request: { ...page.request, headers: { 'User-Agent': 'Mozilla/5.0' } } };
  expect((await student.page.call({ call: 'browse', channel: 1, connect })).result).toMatchObject({ ok: true });
});

test('the talking is not watched', async () => {
  const kept = await keptFrom(
    ['docker service create --name web --replicas 5 nginx:1.26', 100],
    ['docker service ps web', 100],
    ['docker ps', 100],
    ['date', 100],
  );
  expect(secondsOf(kept)).toBeLessThan(30);
});
