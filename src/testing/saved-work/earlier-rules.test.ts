// @module-tag slow

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { ENGINE_VERSION } from '../../protocol/earlier-rules.ts';
import { readSessionFile } from '../../sandbox/saved/session-file.ts';
import { Disk, Tab } from '../fixtures/worker/fake-tab.ts';
import { type Call, connect } from './page-calls.ts';

const sample = (path: string): string => readFileSync(new URL(`../testdata/${path}`, import.meta.url), 'utf8');
const OF_1_2_0 = sample('saved-c6beac1b/2-rush-hour.json');
const EXACT = { failure: null, replay: { match: 'exact' } };

async function opened(file: string, call = connect()): Promise<Call> {
  expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null, replay: { differences: [] } });
  return call;
}

/** Stops an nginx during a slow request, and returns the status that the request gets. */
async function statusDuringStop(call: Call): Promise<string> {
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  await run('docker run -d --name slow -p 81:80 --label swarmscope.cpu=3s nginx; sleep 2');
  await run("curl -s -o /dev/null -w '%{http_code}' node1:81 > status & sleep 1; docker stop slow; wait");
  return run('cat status');
}

// In this sample of engine version 13, `ab -k` in a container reaches three tasks, and `docker stop` cuts a request of nginx.
test('connections that now last end as they did in earlier work, also after it is saved again', async () => {
  let file = sample('saved-v2/brief-connections.json');
  for (let round = 0; round < 2; round++) {
    const call = connect();
    expect(await call({ call: 'open', moment: { file } })).toMatchObject({ failure: null, replay: { match: 'exact' } });
    const run = async (command) => (await call({ call: 'run', host: 'node1', command })).result.screen;
    expect(await run('docker service logs shop 2>&1 | grep Bench | cut -c1-6 | sort -u | wc -l')).toMatch(/\b3\b/);
    expect(await run('docker logs slow 2>&1')).not.toContain('GET /');
    ({ file } = await call({ call: 'share', view: 'overview', privateValues: true }));
  }
});

// In this sample of 1.3.0, five services run although each has a wrong program, script or health check.
test('programs that cannot start ran in earlier work, and fail once it is continued', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/lenient-programs.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  const replicas = "docker service ls --format '{{.Replicas}}' | sort -u";
  expect((await run(replicas)).trim()).toBe('1/1');
  await run('docker rm -f $(docker ps -q); sleep 40');
  expect((await run(replicas)).trim()).toBe('0/1');
  const { file } = await call({ call: 'share', view: 'overview', privateValues: true });
  expect(await connect()({ call: 'open', moment: { file } })).toMatchObject(EXACT);
});

// In this sample of 1.3.0, 32 containers have run odd commands. In c1, curl has `$PORT` as its port, and in c2 a file's URL.
test('malformed URLs fail as they did in earlier work, and as in curl once it is continued', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/odd-commands.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  const statuses = "docker inspect -f '{{.State.ExitCode}}' c1 c2 | xargs";
  expect((await run(statuses)).trim()).toBe('6 6');
  await run('docker start c1 c2; sleep 2');
  expect((await run(statuses)).trim()).toBe('3 1');
});

// In this sample of 3.0.0, Redis is stopped behind a shell, and a server that is bound to its name is called on the loopback.
test('a shell passed signals on and a bound server answered everywhere in earlier work, but not once it is continued', async () => {
  const call = connect();
  const file = sample('saved-v2/lenient-connections.json');
  expect(await call({ call: 'open', moment: { file } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  const statuses = "docker inspect -f '{{.State.ExitCode}}' cache call | xargs";
  expect((await run(statuses)).trim()).toBe('0 0');
  await run('docker start cache; docker restart web; sleep 2; docker stop cache; docker start -a call');
  expect((await run(statuses)).trim()).toBe('137 1');
});

// In this sample of 3.0.0, the image `app` is built with `tsc`, and its program exits with 3.
test('a stand-in played the output of tsc in earlier work, and a build afterwards runs it', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/no-tools.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  expect(await run("docker inspect -f '{{.State.Status}}' app")).toBe('running');
  expect(await run('docker build -q --no-cache -t app . >/dev/null 2>&1; docker run app; echo $?')).toBe('3');
});

// In this sample of 1.3.0, a registry without a volume is replaced after a push, and three tasks then pull from it.
test('an image outlived its registry in earlier work, and one that is pushed afterwards does not', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/lasting-registry.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  await run(
    'docker tag nginx 127.0.0.1:5000/blog; docker push 127.0.0.1:5000/blog; docker service update --force registry',
  );
  expect(await run('curl -s node1:5000/v2/_catalog')).toContain('["shop"]');
});

// In this sample of 3.0.0, a Redis has been restarted with `appendonly`, and the container `sum` has computed `5*`.
test('a Redis kept its snapshot with appendonly in earlier work, and still has those keys after a restart', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/lenient-defaults.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  const status = "docker inspect -f '{{.State.ExitCode}}' sum";
  expect(await run(`${status}; docker start sum >/dev/null; sleep 2; ${status}`)).toBe('0\n2');
  await run('docker service update --force db');
  expect(await run('docker exec $(docker ps -qf name=db) redis-cli get cart')).toBe('42');
});

// In this sample of 2.0.0, a wrong password has pushed an image and pulled it, and the 46th `docker create` has failed.
test('a real hash took any password in earlier work, and is checked once it is continued', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/unchecked-hashes.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result;
  expect((await run("docker service ls -f name=web --format '{{.Replicas}}'")).screen).toBe('1/1');
  expect((await run('docker ps -aq -f status=created | wc -l')).screen).toBe('43');
  expect(await run('docker login -u ann -p anything 127.0.0.1:5000')).toMatchObject({ exit: 1 });
});

test('an exec in a missing directory ran in earlier work, and fails once it is continued', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/missing-directory.json') } })).toMatchObject(
    EXACT,
  );
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result;
  expect(await run('docker exec -w /tmp web ls /tmp/ran')).toMatchObject({ exit: 0 });
  const failure = (folder: string, why: string): string =>
    `OCI runtime exec failed: exec failed: unable to start container process: chdir to cwd ("${folder}") set in config.json failed: ${why}`;
  const outcome = async (folder: string) => {
    const { exit, stdout } = await run(`docker exec -w ${folder} web ls`);
    return [exit, stdout.trim()];
  };
  expect(await outcome('/nope')).toEqual([127, failure('/nope', 'no such file or directory')]);
  expect(await outcome('/tmp/ran')).toEqual([127, failure('/tmp/ran', 'not a directory')]);
  expect(await outcome('tmp')).toEqual([128, 'OCI runtime exec failed: exec failed: Cwd must be an absolute path']);
});

// In this sample of 1.3.0, a build has steps that fail, three containers run what they lack, and nginx has got Ctrl-C.
test('builds and commands that now fail succeeded in earlier work, and fail once it is continued', async () => {
  const call = connect();
  expect(await call({ call: 'open', moment: { file: sample('saved-v2/lenient-builds.json') } })).toMatchObject(EXACT);
  const run = async (command: string) => (await call({ call: 'run', host: 'node1', command })).result;
  const states = async () =>
    (await run(`docker inspect -f '{{.State.ExitCode}}' starter dash | xargs; docker ps --format '{{.Status}}'`))
      .screen;
  expect(await states()).toMatch(/^0 0\nUp .*\nUp .*\(healthy\)/);
  expect((await run('docker logs built')).screen).toMatch(/^-rw-r--r-- /);
  await run('docker start starter dash; sleep 10');
  expect(await states()).toMatch(/^127 127\nUp .*\nUp .*\(unhealthy\)/);
  expect(await run(`printf 'FROM mine\\nRUN exit 3\\n' > Dockerfile; docker build .`)).toMatchObject({ exit: 3 });
});

test.each<[string, (call: Call) => Promise<unknown>]>([
  ['at its end', async () => {}],
  ['on a branch from its past', (call) => call({ call: 'look', target: { at: 10e6 } })],
  [
    'after Undo has cut into its past',
    async (call) => {
      await call({ call: 'fault', fault: { kind: 'power-off', machine: 'node5' } });
      const { file } = await call({ call: 'share', view: 'overview', privateValues: true });
      const session = JSON.parse(file);
      const inputs = session.inputs.filter(({ kind }) => kind !== 'rules');
      await opened(JSON.stringify({ ...session, inputs }), call);
      expect((await call({ call: 'undo' })).action).toMatchObject({ kind: 'fault' });
    },
  ],
])('a cluster of 1.2.0 that is continued %s lets a stopping nginx finish, and replays so', async (_where, move) => {
  const call = await opened(OF_1_2_0);
  await move(call);
  expect(await statusDuringStop(call)).toBe('200');
  const { file, link } = await call({ call: 'share', view: 'overview', privateValues: true });
  for (const moment of [{ file }, { link }]) expect(await connect()({ call: 'open', moment })).toMatchObject(EXACT);
});

test('the scenario of earlier work starts over under today’s rules, also if 1.3.0 has put a flag into it', async () => {
  const saved = JSON.parse(OF_1_2_0);
  const flagged = {
    ...saved,
    start: { ...saved.start, briefConnections: true },
    outcome: { ...saved.outcome, engine: 14 },
  };
  const { start, earlier } = readSessionFile(JSON.stringify(flagged));
  expect(earlier).toContain('briefConnections');
  expect(start).toEqual(saved.start);
  const call = connect();
  await call({ call: 'load', start, paused: true });
  expect(await statusDuringStop(call)).toBe('200');
});

test('the autosave of continued work keeps the rules of its past', async () => {
  const disk = new Disk();
  const tab = new Tab(disk);
  const call = tab.call.bind(tab) as Call;
  await call({ call: 'keep' });
  await opened(sample('saved-v2/brief-connections.json'), call);
  await call({ call: 'fault', fault: { kind: 'power-off', machine: 'node3' } });
  await call({ call: 'kept', ask: 'list' });
  const [{ id, outcome }] = disk.heads.values();
  expect(outcome.engine).toBe(ENGINE_VERSION);
  expect(await new Tab(disk).call({ call: 'open', moment: { copy: id } })).toMatchObject(EXACT);
});

// The sample of version 13 above, continued under version 15 until another nginx has finished its request.
test('the sample of continued work opens with both its parts', async () => {
  const call = await opened(sample('saved-v2/continued.json'));
  const run = async (command) => (await call({ call: 'run', host: 'node1', command })).result.screen;
  expect(await run('docker logs slow 2>&1')).not.toContain('GET /');
  expect(await run('docker logs later 2>&1')).toContain('GET /');
});

test.each([
  [
    'noInference',
    `docker network create -d overlay shop; docker service create -d --name cache --network shop --replicas 0 redis
    docker service create -d --name api --network shop -p 80:80 -e REDIS_URL=redis://cache:6379 acme/api
    docker service create -d --name client --network shop --restart-condition none alpine sh -c 'sleep 8; wget -qO- api && sleep 999'`,
  ],
  [
    'noOwnPages',
    `echo 'Bakery <?= gethostname() ?>' > index.php; printf 'FROM php:8.3-apache\\nCOPY index.php /var/www/html/\\n' > Dockerfile
    docker build -q -t page .; docker service create -d --name page --health-interval 2s --health-cmd 'curl -f localhost/health' page`,
  ],
])('the replay by time cannot do without the rule %s', async (rule, command) => {
  const call = connect();
  await call({ call: 'load', start: { ...scenarioNamed('1+0'), earlier: [rule] }, paused: true });
  await call({ call: 'run', host: 'node1', command: `${command}; sleep 20` });
  const { file } = await call({ call: 'share', view: 'overview', privateValues: true });
  expect(await connect()({ call: 'open', moment: { file } })).toMatchObject(EXACT);
  const without = JSON.stringify({ ...JSON.parse(file), earlier: [] });
  const { replay } = await connect()({ call: 'open', moment: { file: without } });
  expect(replay.differences).toContainEqual(expect.objectContaining({ code: 'service' }));
});

test('work that was continued once keeps the rules of both its parts', () => {
  const saved = JSON.parse(OF_1_2_0);
  const switched = { kind: 'rules', earlier: [], at: saved.at, after: saved.executed };
  const file = JSON.stringify({ ...saved, earlier: ['noInference'], inputs: [...saved.inputs, switched] });
  const session = readSessionFile(file);
  expect(session.earlier).toEqual(expect.arrayContaining(['noInference', 'briefConnections']));
  expect(session.inputs.at(-1).earlier).toEqual(session.earlier.filter((rule) => rule !== 'noInference'));
  expect(readSessionFile(JSON.stringify(session))).toEqual(session);
});
