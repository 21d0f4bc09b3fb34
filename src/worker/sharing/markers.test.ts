// @module-tag slow
/** A marker at a random position of a command or a file is in no link without the user's text, unless it became a name. */
import { expect, test } from 'vitest';
import { sha256 } from '../../lib/sha256.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { leaks, open, share } from '../../testing/fixtures/leaks.ts';
import { connect } from '../../testing/saved-work/page-calls.ts';

/** `N` makes the names unique. */
const COMMANDS = [
  'docker service create -d --name sN -e A=b --label c=d --container-label e=f --user 1:2 --workdir /w --hostname h nginx:1.27',
  'docker service create -d --name sN --constraint node.labels.a==b --constraint node.role==manager --placement-pref spread=node.labels.z alpine sleep 9',
  'docker service create -d --name sN --mount type=volume,src=vN,dst=/d,volume-opt=o=a --log-opt tag=x --cap-add NET_ADMIN --dns 1.1.1.1 nginx',
  'docker service create -d --name sN --health-cmd true --stop-signal TERM --host a:10.0.0.1 --sysctl a.b=1 --isolation default --ulimit nofile=9 nginx',
  'docker service update -d --env-add A=b --args c --image nginx:1.26 --replicas 2 web',
  'docker run -d --name cN -p 9N:80 -v vN:/d --security-opt label=disable --restart always --entrypoint sh alpine -c true',
  'docker exec -e A=b box echo hello',
  'docker network create -d overlay --opt encrypted --label a=b --subnet 10.N.0.0/24 nN',
  'docker volume create --opt o=a --label a=b vN',
  'echo text | docker secret create --label a=b sN -',
  'echo text | docker config create cN -',
  'docker node update --label-add a=b --availability active node1',
  'docker login -u me -p word registry.example.com',
  'docker pull registry.example.com/me/app:1',
  'docker service ps --filter name=web --format {{.ID}} web',
  'docker ps -f label=a=b',
  'docker service logs --tail 1 web',
  'docker swarm join --token SWMTKN-1-a-b 192.168.99.101:2377',
  'curl -m 1 -X PUT -u me:word -H X-Key:a -d a=b http://node1:80/path?q=1',
  'ab -n 2 -c 1 http://node1/path',
  'nslookup web',
  'sudo ufw allow 22/tcp comment word',
  'sudo iptables -A INPUT -p tcp --dport 9N -m comment --comment word -j DROP',
  'export A=b; docker service create -d --name sN -e A -e B=$A nginx',
];

/** Each is written to `FILE`, and then used. */
const FILES = [
  [
    `services:
  web:
    image: nginx
    build: https://git.example.com/app.git
    container_name: web
    command: nginx -g daemon
    depends_on: [db]
    environment:
      A: b
      C: \${D:-e}
    labels: [a=b]
    deploy:
      replicas: 1
  db: { image: redis } # a comment
x-note: text`,
    'docker stack deploy -d -c FILE kN',
  ],
  ['A=b\n# a comment\nexport C="d e"', 'docker run -d --env-file FILE nginx'],
  [
    'FROM alpine\nARG A=b\nLABEL c=d\nRUN echo hello\nCMD ["sleep", "9"]',
    'mkdir bN; mv FILE bN/Dockerfile; docker build -t iN bN',
  ],
  ['{"services": {"mail": {"user": "me"}}}', 'docker config create cN FILE'],
  ['<h1>Hello</h1>', 'docker run -d -v $PWD/FILE:/usr/share/nginx/html/index.html nginx'],
  ['docker service create -d --name sN -e A=b nginx', 'sh FILE'],
];

/** The fields in which Docker shows a name, or a path. */
const NAMES =
  /^(Name|Names|Image|RepoTags|Hostname|User|Dir|WorkingDir|Source|Target|Destination|Hosts|SpreadDescriptor)$/;
const BY_NAME = /^(Labels|Options|Sysctls)$/;

function namesIn(value, key = ''): string[] {
  if (typeof value === 'string') {
    if (key === 'Constraints') return [/labels/.test(value) ? value.split(/[=!]=/)[0] : value];
    return key === 'Env' ? (value.match(/^[\w.-]+(?==)/) ?? []) : NAMES.test(key) ? [value] : [];
  }
  if (Array.isArray(value)) return value.flatMap((item) => namesIn(item, key));
  if (BY_NAME.test(key)) return Object.keys(value ?? {});
  return Object.entries(value ?? {}).flatMap(([name, part]) => namesIn(part, name));
}

test.each([1, 2, 3, 4])('seed %i', async (seed) => {
  let draws = 0;
  const below = (count) => Number.parseInt(sha256(`${seed} ${draws++}`).slice(0, 8), 16) % count;
  const pick = (choices) => choices[below(choices.length)];
  const markers: string[] = [];
  /** The marker joins a word, stands by itself, or replaces a word. */
  const planted = (text) => {
    const marker = Array.from({ length: 9 }, () => pick('bcdfgjkmpqvwxz')).join('');
    markers.push(marker);
    const spelled = pick(['§', '§', '§', 'Z7§', '!§', 'a$§', '*§', 'me:§@', '§=', '"a §"']).replace('§', marker);
    const words = [...text.matchAll(/[\w.]+/g)];
    const { 0: word, index } = pick(words);
    const changed = pick([spelled, spelled, `${word} ${spelled}`, word + spelled]);
    return text.slice(0, index) + changed + text.slice(index + word.length);
  };

  const { port, swarm } = await open();
  await swarm.run('node1', 'docker service create -d --name web -p 80:80 nginx; docker run -d --name box nginx');
  const names = new Set<string>();
  const get = async (path) =>
    (await port.call({ call: 'request', host: 'node1', request: { method: 'GET', path, query: { all: '1' } } }))
      .response.body;
  const noteNames = async () => {
    const containers = await Promise.all(
      (await get('/containers/json')).slice(0, 1).map(({ Id }) => get(`/containers/${Id}/json`)),
    );
    const lists = await Promise.all(
      ['/services', '/networks', '/volumes', '/secrets', '/configs', '/nodes', '/images/json'].map(get),
    );
    for (const name of namesIn([containers, lists])) names.add(name.toLowerCase());
  };
  let count = 0;
  const run = async (line) => {
    await swarm.run('node1', `timeout 5 bash -c '${line.replaceAll("'", "'\\''")}'`);
    await noteNames();
  };
  const numbered = (text) => text.replace(/(?<=\b[a-z]|\d|\.)N\b/g, count);
  for (const command of [...COMMANDS, ...COMMANDS]) {
    count++;
    await run(planted(numbered(command)));
  }
  for (const [text, command] of [...FILES, ...Array(8).fill(FILES[0])]) {
    count++;
    await port.call({ call: 'save-file', host: 'node1', path: `f${count}`, text: planted(numbered(text)) });
    await run(numbered(command).replaceAll('FILE', `f${count}`));
  }

  const everything = (await port.call({ ...share, privateValues: true })).file;
  expect(leaks(everything, markers).length).toBeGreaterThan(markers.length / 2);
  const { link } = await port.call(share);
  const session = await decodeLink(link);
  const fileNames = JSON.stringify([
    session.omitted.filter(({ kind }) => kind === 'file'),
    Object.keys(session.files.node1.directories),
  ]);
  const execs = session.inputs.filter(({ request }) => request?.path.endsWith('/exec'));
  const accepted = [...names, ...namesIn(execs.map(({ request }) => ({ Env: request.body.Env }))), fileNames].join(
    '\n',
  );
  expect(
    leaks(
      JSON.stringify(session).toLowerCase(),
      markers.filter((marker) => !accepted.includes(marker)),
    ),
  ).toEqual([]);
  expect(
    leaks(
      session,
      markers.filter((marker) => !accepted.includes(marker)),
    ),
  ).toEqual([]);
  expect((await connect()({ call: 'open', moment: { link } })).failure).toBeNull();
});
