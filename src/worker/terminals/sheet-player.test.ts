// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { microservicesFiles } from '../../content/examples/microservices.ts';
import { playtest } from '../../course/playtest/playtest.ts';
import { lessonDraft } from '../../course/sheets/lesson-draft.ts';
import { readSheet } from '../../course/sheets/read-sheet.ts';
import { findStartProblem } from '../../course/sheets/running/start-problems.ts';
import type { SheetDocument } from '../../course/sheets/sheet.ts';
import { platform } from '../../testing/fixtures/lesson-player.ts';
import { SheetPlayer } from './sheet-player.ts';

const sample = (name: string): string => readFileSync(`src/testing/testdata/sheets/${name}`, 'utf8');
const blocks = (...texts: string[]): string => texts.map((text) => `~~~\n${text}\n~~~\n`).join('');

async function play(source: string, more: Partial<SheetDocument> = {}) {
  const player = new SheetPlayer({ source, corrections: {}, values: {}, ...more }, platform);
  const verdicts: string[] = [];
  const causes: (string | undefined)[] = [];
  for await (const { outcome, reason, cause } of player.play()) {
    verdicts.push(`${outcome} ${reason}`.trim());
    causes.push(cause);
  }
  const { nodes, services } = player.sandbox.world.snapshot();
  return { causes, verdicts, problems: verdicts.filter((verdict) => verdict !== 'works'), nodes, services };
}

test.each(['prompts.md', 'terminals.md'])('%s runs to its end, also as a lesson', async (name) => {
  expect(await play(sample(name))).toMatchObject({ problems: [], nodes: { length: 3 }, services: [{ running: 3 }] });
  const document = { source: sample(name), corrections: {}, values: {} };
  const goal = `~~~goals\n- { say: Three run, check: { service: ${name === 'prompts.md' ? 'site_web' : 'site'}, running: 3 } }\n~~~\n`;
  expect(await playtest(lessonDraft(readSheet(document), document) + goal, platform)).toEqual([]);
});

test('the hosts that the text makes managers take over from the leader', async () => {
  const { problems, nodes, services } = await play(sample('failover.md'));
  expect([problems, nodes.map(({ role }) => role)]).toEqual([[], ['manager', 'manager', 'manager']]);
  expect(services).toMatchObject([{ running: 3 }]);
});

test('a sheet creates its machines, and deploys although it has left DOCKER_HOST on a worker', async () => {
  const source = blocks(
    'for n in m1 w1; do\n  docker-machine create $n --driver virtualbox\ndone',
    'eval $(docker-machine env m1)\ndocker swarm init --advertise-addr $(docker-machine ip m1)',
    'eval $(docker-machine env w1)\n<the join command>',
    'docker stack deploy demo -c docker-compose.yml',
    'docker kill <container_id>',
    'docker service update --force customers',
  );
  const { problems, nodes, services } = await play(source, { folder: { name: 'demo', files: microservicesFiles } });
  expect(problems).toEqual([
    'needs-user `<container_id>` needs a value.',
    expect.stringMatching(/^fails .*service customers not found/),
  ]);
  expect(nodes).toHaveLength(2);
  expect(services).toContainEqual(expect.objectContaining({ name: 'demo_customers', running: 1 }));
});

test.each([
  ['cat > a <<EOF\n#!/bin/sh\n\techo hi\nEOF\ngrep bin a', /^works$/],
  ['echo "open', /^fails .*unexpected EOF/],
  ['watch docker node ls', /^needs-user .*Ctrl-C/],
  ['docker run -it alpine sh', /^needs-user .*type/],
  ['vi a', /^needs-user .*editor/],
  ['docker run -d --name inner docker:dind\ndocker exec inner docker ps', /^fails .*not simulated/],
  ['docker stack deploy -c a.yml a', /^fails .*lacks a file/],
  ['curl -sL https://example.com/a.yml -o b.yml', /^fails .*no internet/],
  ['wget -q https://example.com/a.sh', /^fails .*no internet/],
  ['wget https://example.com/a.yml', /^fails .*no internet/],
  ['curl -L example.org/a.yml -o a.yml', /^fails .*no internet/],
  [
    '$ docker service create -d --name a nginx\n$ docker service ls\nID  NAME  MODE  REPLICAS\nab1  a  replicated  1/1',
    /^ran No task of `a` is running/,
  ],
  [
    '$ docker service create -d --name a nginx\n$ docker service ls\nID  NAME  MODE  REPLICAS\nab1  a  replicated  0/1',
    /^works$/,
  ],
  [
    'docker run -d nginx\ndocker service create --constraint node.role==worker nginx\ndocker exec <container> ls /run/secrets',
    /^needs-user No such container runs on this host/,
  ],
  ['docker stack services a', /^fails .*Nothing found/],
  ['docker service create --name a -p 80:80 someone/app\ncurl localhost', /^ran .*stand-in/],
  ['docker service create --name a -p 80:80 someone/app\ncurl -s localhost | head -n 1', /^ran .*stand-in/],
  [
    'docker service create --name a -p 80:80 someone/app\nssh node2 wget -q localhost -O a 2>/dev/null',
    /^ran .*stand-in/,
  ],
  ['docker run -d --name app someone/app\nsleep 5\ndocker exec app wget -q -O /tmp/a localhost', /^ran .*stand-in/],
  ['echo This is a stand-in for the simulated internet', /^works$/],
  ['echo swarmscope: a is assumed to succeed', /^works/],
  ['docker run alpine wget -q -O /tmp/a http://example.com/a.yml', /^fails .*no internet/],
  ['docker run alpine apk add curl', /^works$/],
  ['docker run alpine sha256sum -c a 2>/dev/null', /^fails .*not simulated/],
  ['$ getent passwd >/dev/null 2>&1', /^fails .*not simulated/],
  ['curl example.com', /^fails .*no internet/],
  ['curl -fsSL https://get.docker.com -o get.sh', /^works/],
  ['docker run -d --name db1 nginx\ndocker run -d nginx\ndocker stop db1', /^works$/],
  ['docker service create -d --name db postgres', /^fails .*password/],
  ['docker service create -d --name a alpine', /^fails The tasks of `a` end at once/],
  ['docker service create -d --name a --replicas 2 --restart-condition none alpine', /^works$/],
  ['docker service create -d --name a --mode replicated-job --replicas 3 alpine', /^works$/],
  ['docker service create --name web nginx\nfor s in wbe web; do docker service scale $s=2; done', /^fails .*wbe/],
  ['curl -s localhost:81 | head', /^ran .*printed nothing/],
  ['curl -s localhost:81 || true', /^works$/],
  ['sleep 1000', /^fails .*five minutes/],
  ['git clone https://example.com/a.git', /^fails .*needs the repository/],
  ['docker service create -d --name a --constraint node.labels.a==b nginx', /^fails .*no suitable node/],
  ['ping -c 1 192.168.99.77 | tail -n 9', /^fails .*100% packet loss/],
  ['ping 192.168.99.77', /^fails .*100% packet loss/],
  ['docker run -d --name db postgres', /^fails The container `db` has exited/],
  ['docker service rm a &', /^ran .*background/],
  [
    'docker service create --name a --update-failure-action rollback nginx\ndocker service update --image ngnix a',
    /^fails .*rolled back/,
  ],
  [
    'docker service create --name a nginx\ndocker service update -d --image nginx:nope a',
    /^fails The service `a` does not start/,
  ],
  ['docker service create --name a nginx\ndocker service update --env-add A=1 a\ndocker service rollback a', /^works$/],
  ['ping node2', /^needs-user .*Ctrl-C/],
  ['docker service ps a | cat', /^fails .*no such service/],
  ['$ docker service ls\nID    NAME\nab1   web', /^fails .*lists nothing/],
  ['$ docker ps -q\n0123456789ab', /^fails .*lists nothing/],
  ['$ docker service ls\nID    NAME', /^works$/],
  ['$ docker service inspect a\n[]\nStatus: Error: no such\nservice: a, Code: 1', /^works It gets the error/],
  [
    '$ curl localhost\ncurl: (7) Failed to connect to localhost port 80: Connection refused',
    /^works It gets the error/,
  ],
  ['$ docker service ps a\nID   NAME   ERROR\nab1   a   "No such image"', /^fails .*no such service/],
  ['$ docker service rm a\nError: service b not found', /^fails /],
  ['docker service create -d --name a -p 80:80 nginx\ncurl localhost', /^needs-user .*too early/],
  ['$ docker service rm a\nError response from daemon: service a not found', /^works It gets the error/],
])('%j gets its verdict, and the next block runs', async (text, verdict) => {
  expect((await play(blocks(text, 'docker node ls'))).verdicts).toEqual([expect.stringMatching(verdict), 'works']);
});

test.each([
  'git clone https://example.com/me/app.git\ncd app',
  'cd /tmp\ngit clone -b v1 git@example.com:me/other here && cd here',
  'cd app',
  'pwd',
])('the folder is there after %j', async (text) => {
  const folder = { name: 'app-main', files: { 'web/a': 'text' } };
  expect((await play(blocks(`${text}\ngrep text web/a`), { folder })).verdicts).toEqual([
    expect.stringMatching(/^works/),
  ]);
});

test("a stand-in's answer is known behind a proxy, and only to the block that gets it", async () => {
  const source = blocks(
    'docker network create -d overlay n\ndocker service create --name app --network n someone/app',
    "echo 'server { location / { proxy_pass http://app; } }' | docker config create c -",
    'docker service create -p 80:80 --network n --config src=c,target=/etc/nginx/conf.d/default.conf nginx',
    'curl -s localhost | wc -l',
    'docker service ls',
  );
  expect((await play(source)).problems).toEqual([expect.stringMatching(/^ran A stand-in has answered `curl/)]);
});

test("Killercoda's assets are supplied from the scenario's own folder", async () => {
  const files = { 'j/index.json': '{}', 'j/assets/a.txt': 'other', 'k/index.json': '{}', 'k/assets/a.txt': 'own' };
  const more = { location: 'file:///k/step1/text.md', folder: { name: 'labs', files } };
  expect((await play(blocks('grep own a.txt'), more)).verdicts).toEqual(['works']);
});

test('save-as is relative to the home directory', async () => {
  const source = `${blocks('mkdir app && cd app')}~~~text save-as=app/a\nhi\n~~~\n${blocks('grep hi a')}`;
  expect((await play(source)).verdicts).toEqual(['works', 'works', 'works']);
});

test("a file is saved below the terminal's directory, but not below a file", async () => {
  const source = `${blocks('cd /tmp')}~~~text data-filename=a/b/c\nhi\n~~~\n~~~text data-filename=a/b/c/d/e\nho\n~~~\n${blocks('cd a/b && grep hi /tmp/a/b/c')}`;
  expect((await play(source)).problems).toEqual(['fails /tmp/a/b/c/d/e was not written: Not a directory']);
});

test.each(['authors-address.md', 'colon-prompt.md', 'plain-placeholder.md', 'well-known-clone.md'])(
  '%s needs no question',
  async (name) => {
    const { verdicts, nodes, services } = await play(sample(name));
    expect(verdicts).toEqual(Array(3).fill(expect.stringMatching(/^works/)));
    expect({ nodes, services }).toMatchObject({ nodes: { length: 3 }, services: [{ running: 3 }] });
  },
);

test('a known repository is our version, and says so', async () => {
  const source = blocks(
    'git clone git@github.com:dockersamples/example-voting-app.git vote && cd vote',
    'docker stack deploy -c docker-stack.yml a',
    'curl -f localhost:5000 && curl -f localhost:5001 && curl -f localhost:8080',
    'docker stack rm a && sleep 30',
    'docker compose up -d',
  );
  const folder = { name: 'labs', files: { 'lab.md': source } };
  expect((await play(source, { folder })).verdicts).toEqual([
    expect.stringMatching(/^works .*Swarmscope's own version/),
    ...Array(4).fill('works'),
  ]);
});

test("the tutorial's own folder is not taken for another project that it clones", async () => {
  const source = blocks('git clone https://example.com/other\ncat other/stack.yml');
  const folder = { name: 'labs', files: { 'lab.md': source } };
  expect((await play(source, { folder })).verdicts).toEqual([expect.stringMatching(/^fails .*needs the repository/)]);
});

test('later failures name the first part that should have provided what they lack', async () => {
  const { causes } = await play(
    blocks(
      'git clone https://example.com/a.git',
      'docker stack deploy -c a/b.yml shop',
      'docker service scale shop_web=2',
      'docker service ps other',
      'curl localhost',
      'docker service logs other',
    ),
  );
  expect(causes).toEqual([undefined, '1.1', '1.1', undefined, '1.1', '4.1']);
});

test("the folder's files follow the reader into a new directory, and replace a download", async () => {
  const source = blocks(
    'mkdir work && cd work',
    'grep one a.txt',
    'curl -sO https://example.com/b.txt\ngrep two b.txt',
  );
  const folder = { name: '', files: { 'a.txt': 'one', 'b.txt': 'two' } };
  expect((await play(source, { folder })).problems).toEqual([]);
});

test('a variable that is set on one host is known on another', async () => {
  const source = blocks('node1$ IMAGE=nginx', 'node2$ docker run -d $IMAGE', 'node2$ docker run -d $OTHER');
  expect((await play(source)).problems).toEqual([expect.stringMatching(/^fails `docker run -d \$OTHER`/)]);
});

test("containers that run Docker are hosts, and get the variables of the reader's shell", async () => {
  const source = blocks(
    'docker swarm init\nTOKEN=$(docker swarm join-token -q worker)\nIP=$(docker info -f {{.Swarm.NodeAddr}})',
    'docker run -d --privileged --name w1 docker:dind',
    'docker exec w1 docker swarm join --token $TOKEN $IP:2377',
    '# To add a worker:\ndocker exec -it w2 docker swarm join --token SWMTKN-1-a manager:2377',
  );
  const { problems, nodes } = await play(source);
  expect(problems).toEqual([]);
  expect(nodes.map(({ machine }) => machine).sort()).toEqual(['node1', 'w1', 'w2']);
});

test('a chosen value replaces a name only where such a name stands', async () => {
  const source = blocks(
    'docker service create --name shop_web -p 80:80 nginx',
    'docker service update --force web\ncurl lab.example:80',
    'docker service create --name web nginx',
  );
  const { problems, services } = await play(source, {
    values: { 'service web': 'shop_web', 'address lab.example': 'node2' },
  });
  expect(problems).toEqual([]);
  expect(services.map(({ name }) => name).sort()).toEqual(['shop_web', 'web']);
});

test('pages continue on one cluster, with the hosts of all of them', async () => {
  const pages = [
    {
      location: 'file:///b.md',
      source: blocks('w1$ docker swarm join --token <t> <ip>:2377', 'boss$ docker service create --name a nginx'),
    },
    { location: 'file:///c.md', source: blocks('docker service scale a=3') },
  ];
  expect(await play(blocks('boss$ docker swarm init'), { pages })).toMatchObject({
    problems: [],
    nodes: { length: 2 },
    services: [{ running: 3 }],
  });
});

test('a join through ssh gets the token of its target, and a join in another role than printed fails', async () => {
  const hosts = 'manager1$ docker swarm init\nworker1$ docker ps';
  const { nodes } = await play(blocks(hosts, 'ssh me@worker1 docker swarm join --token <your-token> <ip>:2377'));
  expect(nodes.map(({ role }) => role).sort()).toEqual(['manager', 'worker']);
  const join = 'worker1$ docker swarm join --token <manager token> <ip>:2377\nThis node joined a swarm as a worker.';
  const source = blocks(hosts, join);
  const corrections = { '2.1': { text: 'docker swarm join --token <token of a manager> <ip>:2377' } };
  expect((await play(source, { corrections })).problems).toEqual([expect.stringMatching(/^fails .*another role/)]);
});

test('a variable that the sheet computes is left to it', async () => {
  const source = blocks('IP=$(hostname -i)\ndocker swarm init --advertise-addr $IP');
  const player = new SheetPlayer({ source, corrections: {}, values: {} }, platform);
  expect(player.fill('docker swarm init --advertise-addr $IP', 'node1')).toEqual([
    'docker swarm init --advertise-addr $IP',
  ]);
});

test('a container that was chosen and is gone counts as not chosen', async () => {
  const values = { 'node1 docker exec <id>': '0123456789ab' };
  expect((await play(blocks('docker run -d nginx', 'docker exec <id> ls'), { values })).problems).toEqual([]);
});

test('a block runs on a chosen host that the user has created', async () => {
  const source = blocks('docker-machine create vm1', 'docker info');
  const corrections = { '1.1': { text: 'docker-machine create vm3' }, '2.1': { host: 'vm3' } };
  expect(readSheet({ source, corrections, values: {} }).parts[1].host).toBe('vm3');
});

test('a sourced file knows its own path', async () => {
  const source = blocks(
    'mkdir a\necho \'D=$(dirname "${BASH_SOURCE[0]}")\' > a/b.sh\necho \'. a/b.sh; test "$D" = a\' > c.sh\nbash c.sh',
  );
  expect((await play(source)).problems).toEqual([]);
});

test("another service's task is not replaced by the only container that there is", async () => {
  const source = blocks('docker run -d nginx', 'docker exec shop_api.1.u4m1c8z2k7q0w5e9r3t6y1p8a ls');
  expect((await play(source)).problems).toEqual([expect.stringMatching(/^needs-user /)]);
});

test('the ingress network is not offered for attaching', async () => {
  const document = { source: blocks('docker node ls'), corrections: {}, values: { 'network back': '' } };
  const [, piece] = new SheetPlayer(document, platform).fill('docker service create --network back nginx', 'node1');
  expect(piece).toMatchObject({ written: 'back', choices: [] });
});

test.each([
  ['node1$ docker service ls\nID    NAME', /^works$/],
  ['node1$ docker service ls\nID    NAME\nab1   web', /^fails /],
  ['node2$ docker service ls\nID    NAME', /^fails /],
  ['node1$ docker service ls', /^fails /],
])('a list may be empty already if the sheet repeats it until it is: %j', async (again, verdict) => {
  const { verdicts } = await play(blocks(`node1$ docker service ls\nID    NAME\nab1   web\n${again}`));
  expect(verdicts[0]).toMatch(verdict);
});

const sandbox = () =>
  new SheetPlayer({ source: blocks('docker node ls'), corrections: {}, values: {} }, platform).sandbox;

test.each(['postgres', 'alpine sleep 2', 'alpine sh -c "sleep 1; exit 255"'])(
  'a service of %s does not recover whenever a task starts',
  async (image) => {
    const { runner, world } = sandbox();
    await runner.run('node1', `docker service create -d --name a ${image}; sleep 40`, 200, 300);
    const seen = new Set();
    for (let step = 0; step < 200; step++) {
      await runner.driver.advance(world.now + 1e5);
      const snapshot = world.snapshot();
      const [{ id, running }] = snapshot.services;
      seen.add(running);
      expect(findStartProblem([id], '', snapshot)).toBeDefined();
    }
    expect(seen).toEqual(new Set([0, 1]));
  },
);

test('a task that a power cut has ended did not fail to start', async () => {
  const { runner, world } = sandbox();
  await runner.run('node1', 'docker service create --name a --mode global nginx; docker-machine kill node3', 200, 300);
  await runner.run('node1', 'docker-machine start node3', 200, 300);
  for (let step = 0; step < 60; step++) {
    await runner.driver.advance(world.now + 5e5);
    expect(findStartProblem([world.snapshot().services[0].id], '', world.snapshot())).toBeUndefined();
  }
  expect(world.snapshot().tasks).toContainEqual(expect.objectContaining({ exitCode: 255 }));
});

test.each([
  ['postgres', expect.stringMatching(/^Swarm keeps restarting it.*`docker service logs a`/)],
  ['--restart-condition none postgres', '`docker service logs a` may show the cause.'],
  ['--constraint node.labels.a==b postgres', undefined],
])('a service that does not start says what happens next: %s', async (options, advice) => {
  const { runner, world } = sandbox();
  await runner.run('node1', `docker service create -d --name a ${options}; sleep 40`, 200, 300);
  const trouble = findStartProblem([world.snapshot().services[0].id], '', world.snapshot());
  expect(trouble.reason()).toContain('does not start');
  expect(trouble.advice).toEqual(advice);
});

test.each([
  [
    'the voting app',
    'git clone https://github.com/docker/example-voting-app; cd example-voting-app; docker stack deploy -d -c docker-stack.yml poll',
  ],
  [
    'a client whose server is slow to start',
    `docker network create -d overlay n
    docker service create -d --name db --network n --health-cmd true --health-interval 25s nginx
    docker service create -d --name app --network n alpine sh -c 'wget -q -T 2 -O- db && sleep 999'`,
  ],
])('exits while a dependency starts are not called a failure: %s', async (_, command) => {
  const { runner, world } = sandbox();
  await runner.run('node1', command, 200, 300);
  for (let step = 0; step < 100; step++) {
    await runner.driver.advance(world.now + 5e5);
    const snapshot = world.snapshot();
    const ids = snapshot.services.map(({ id }) => id);
    const problem = findStartProblem(ids, '', snapshot);
    if (problem) expect(problem.mayPass, problem.reason()).toBe(true);
  }
  const { tasks, services } = world.snapshot();
  expect(tasks).toContainEqual(expect.objectContaining({ state: 'failed' }));
  expect(services.filter(({ running, desired }) => running < desired)).toEqual([]);
});
