// @module-tag slow
/** Work of 2.0.0, in which no code of the user's ran, keeps its past under the earlier rule `standInCode`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAssignment } from '../../course/grading/assignment-file.ts';
import { gradeFile, markingSchemeOf, rosterOf } from '../../course/grading/roster.ts';
import { connect } from './page-calls.ts';

const sample = (name) =>
  readFileSync(new URL(`../testdata/saved-2.0.0/stand-in-code/${name}`, import.meta.url), 'utf8');
const EXACT = { failure: null, replay: { match: 'exact' } };
const REPLICAS = "docker service ls --format '{{.Name}} {{.Replicas}}' | xargs";

async function opened(name) {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample(name) } })).toMatchObject(EXACT);
  return {
    run: async (command, host = 'node1') => (await call({ call: 'run', host, command })).result.screen.trim(),
    async expectToOpenAgain() {
      const { file } = await call({ call: 'share', view: 'overview', privateValues: true });
      expect(await connect()({ call: 'open', moment: { file } })).toMatchObject(EXACT);
    },
  };
}

// Ports 8081 and 8083 lead to port 80, which their images do not expose. 8081 also has its database on localhost. The
// source behind 8082 has a syntax error, and that behind 8085 is mounted.
test('Node.js programs stay stand-ins, and an Express page answers as before', async () => {
  const { run, expectToOpenAgain } = await opened('node.json');
  expect(await run(REPLICAS)).toBe('broken 1/1 db 1/1 notes 1/1 page 2/2 shop 1/1 wired 1/1');
  expect(await run('curl -s node1:8080')).toMatch(/^Bakery on \w{12}$/);
  for (const port of [8081, 8082, 8083, 8084, 8085])
    expect(await run(`curl -s node1:${port}`)).toContain('This is a stand-in');
  expect(await run('docker logs inline')).toContain('this is a stand-in for node:22-alpine');
  await expectToOpenAgain();
});

// Its source has the title "Diary" and the button "Send". Only the title was read.
test('a blog that was built and pushed to a registry stays the published one, with its posts', async () => {
  const { run, expectToOpenAgain } = await opened('blog.json');
  expect(await run('curl -s node1:3001/posts')).toBe('[{"title":"Hello","body":"World"},{"title":"Again","body":""}]');
  expect(await run('curl -s node1:3001')).toMatch(/<h1>Diary .*>Publish</s);
  await run('curl -s node1:3001/posts -d title=Later');
  expect(await run('curl -s node1:3001/posts')).toMatch(/Hello.*Again.*Later/);
  await expectToOpenAgain();
});

// The registry is a plain container on node1. `site` was pushed to a closed port, and `far` to an address of nobody.
test('builds and pushes that now fail have succeeded', async () => {
  const { run, expectToOpenAgain } = await opened('builds.json');
  expect(await run(REPLICAS)).toBe('b 3/3 far 3/3 site 3/3');
  expect(await run('docker service logs --raw b | sort -u')).toBe('v=1 s=s a,');
  await expectToOpenAgain();
});

test('databases keep their rows, also in a new container', async () => {
  const { run, expectToOpenAgain } = await opened('rows.json');
  const psql = (sql) => run(`docker exec $(docker ps -qf name=pg) psql -U postgres -Atc "${sql}"`);
  const items = 'docker exec maria mariadb -uroot -ppw shop -e "SELECT * FROM items" | xargs';
  for (let round = 0; round < 2; round++) {
    expect(await psql('SELECT * FROM notes')).toBe('1|milk|3\n2|tea|10');
    expect(await run(items)).toBe('id name 1 bread 2 honey');
    expect(await run('docker exec cache redis-cli get visits')).toBe('1');
    await run('docker service update -d --force pg; docker restart maria cache; sleep 30');
  }
  await expectToOpenAgain();
});

test('a result with a stand-in, an Express page, a built blog and a missing registry keeps its score', async () => {
  const noCourse = () => undefined;
  const call = connect();
  const replay = async (challenge, recording) =>
    (await call({ call: 'replay-challenge', challenge, recording })).replay;
  const scheme = markingSchemeOf(readAssignment(sample('assignment.md'), noCourse), noCourse);
  const [{ grade, remarks }] = rosterOf([await gradeFile(scheme, 'result', sample('result.json'), replay)]).rows;
  expect(grade.percent).toBe(100);
  expect(remarks.filter(({ level }) => level === 'warning')).toEqual([]);
});
