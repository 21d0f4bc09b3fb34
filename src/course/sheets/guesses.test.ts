import { expect, test } from 'vitest';
import { readSheet } from './read-sheet.ts';

const read = (source: string) => readSheet({ source, corrections: {}, values: {} });
const block = (text: string, lead = ''): string => `${lead}\n\n~~~\n${text}\n~~~\n`;
const buttons = (source: string): string[] =>
  read(source)
    .parts.filter(({ kind }) => kind !== 'output')
    .map(({ host, text, path }) => path || `${host}: ${text.replace(/^# Added.*/s, 'added')}`);

const INIT = 'docker swarm init --advertise-addr 10.1.1.1';
const JOIN = 'docker swarm join --token SWMTKN-1-a 10.1.1.1:2377';
const NODES = block('aaa * boss Ready Active Leader\nbbb left Ready Active\nccc right Ready Active');
const FORMED = [`boss: ${INIT}`, 'left: added', 'right: added'];

test.each([
  ['a block that is closed twice', `${block('5 MB~~~')}\nNext:\n${block('ls')}`, ['node1: ls']],
  ['a pattern before its example', block(`docker swarm init --advertise-addr [IP]\n${INIT}`) + NODES, FORMED],
  ['a join command that init prints', block(`boss$ ${INIT}\n${JOIN}`) + NODES, FORMED],
  [
    'output that begins in the prose',
    block(INIT) + block(JOIN, 'To add a worker to this swarm, run the following command:') + NODES,
    FORMED,
  ],
  [
    'a wrapped join command',
    block(`$ ${JOIN.replace('token ', 'token\n')}`),
    [`node2: ${JOIN.replace('token ', 'token \\\n')}`],
  ],
  [
    'commands for Multipass and Vagrant',
    block(`multipass launch -n boss\nmultipass exec boss -- ${INIT}\nDone\nmultipass exec left -- ${JOIN}`) +
      block('vagrant ssh left -c "docker ps"\nT=$(multipass exec boss -- docker swarm join-token -q worker)'),
    [
      `boss: ${INIT}`,
      `left: ${JOIN}`,
      'left: docker ps',
      'boss: T=$(docker-machine ssh boss docker swarm join-token -q worker)',
    ],
  ],
  [
    'containers that enter the swarm, and one that does not',
    block(`boss$ ${INIT}`) +
      block(`docker run -d --privileged --name left docker:dind\ndocker exec -it left \\\n  ${JOIN}`) +
      block('docker exec ci docker ps'),
    [`boss: ${INIT}`, `left: ${JOIN}`, 'boss: docker exec ci docker ps'],
  ],
  [
    'DOCKER_HOST with the addresses of the hosts',
    block(`export DOCKER_HOST=10.1.1.1\n${INIT}\nexport DOCKER_HOST=tcp://10.1.1.2:2375\n${JOIN}`) +
      block('export DOCKER_HOST=10.1.1.1\ndocker ps\nexport DOCKER_HOST=10.1.1.2\ndocker info\nunset DOCKER_HOST\nls') +
      block('aaa * boss Ready Active Leader\nbbb left Ready Active'),
    [`boss: ${INIT}`, `left: ${JOIN}`, 'boss: docker ps', 'left: docker info', 'boss: ls'],
  ],
  [
    'a comment above a prompt',
    block('# docker service to update\n[root@a ~]# ls'),
    ['node1: # docker service to update\nls'],
  ],
  ['an indented comment', block('a: 1\n    # service restart policy\n    b: 2'), []],
  [
    'a heading that names a command',
    `${block('ls')}\n- docker service inspect for Finding the Address\n`,
    ['node1: ls'],
  ],
  ['a file that is pasted afterwards', block('FROM nginx') + block('cat > Dockerfile'), ['Dockerfile']],
  ['a here-document in the next block', block('FROM a\nEOF', '`cat > b <<EOF`'), ['node1: cat > b <<EOF\nFROM a\nEOF']],
  ['a script after its editor', block('vi go.sh') + block('docker ps\ndocker info'), ['go.sh']],
  ['a script that is not shown', block('vi go.sh') + block('sh go.sh'), ['node1: vi go.sh', 'node1: sh go.sh']],
  ['a role in the prose', NODES + block('echo a\ndocker ps', 'On a worker:'), ['left: echo a\ndocker ps']],
  ['a role in French prose', NODES + block('docker ps', 'Sur le nœud worker :'), ['left: docker ps']],
  ['a service named worker', NODES + block('docker build .', 'Switch to the worker image:'), ['boss: docker build .']],
  ['both roles', NODES + block('docker ps', 'On the manager, not on a worker:'), ['boss: docker ps']],
  ...['On each worker:', 'On left and right:'].map((lead): [string, string, string[]] => [
    lead,
    NODES + block('docker swarm leave', lead),
    ['left: docker swarm leave', 'right: docker swarm leave'],
  ]),
  ['a choice of hosts', NODES + block('docker swarm leave', 'On left or right:'), ['left: docker swarm leave']],
  [
    'a container that was just listed',
    NODES + block('docker ps', 'Go to right:') + block('docker kill <id>'),
    ['right: docker ps', 'right: docker kill <id>'],
  ],
  [
    "Killercoda's marks",
    'Try `uptime`{{exec interrupt}}, not `ls`{{}}.\n\n```plain\nid\n```{{exec interrupt}}\n```\n# ctrl+c\n```{{exec interrupt}}',
    ['node1: uptime', 'node1: id'],
  ],
  [
    "a Labspace's marks",
    '1. Save:\n\n    ```yaml save-as=.ci/a.yaml\n    a: b\n    ```\n\n```bash no-run-button\nls\n```',
    ['~/.ci/a.yaml'],
  ],
])('%s', (_, source, expected) => expect(buttons(source)).toEqual(expected));

test.each([
  [block('http://manager01:81\nhttp://worker01:81\nhttp://worker02:81'), ['manager01', 'worker01', 'worker02']],
  [block('docker ps', 'On node4:'), ['node1', 'node2', 'node3', 'node4']],
  [block(`me@vm:~$ ${INIT}`) + NODES, ['vm', 'left', 'right']],
  [block('me@a1:~$ docker node promote a2-0123abcd-7\nme@a2:~$ docker ps'), ['a1', 'a2']],
])('the hosts of %j', (source, hosts) => expect(read(source).setup.hosts).toEqual(hosts));

const LS = 'docker service ls';

test.each([
  ...['me@node1:', '@me@node1:', 'node1:', '↳', '▶', '1)', 'Step 2:', '>>>', '*'].map((marker) => [
    block(`${marker} ${LS}\nID   NAME`),
    [`node1: ${LS}`],
  ]),
  [block(`me@node2: watch ${LS}`), [`node2: watch ${LS}`]],
  [block('↳ docker ps\n↳ ls -l'), ['node1: docker ps\nls -l']],
  [block('me@node1: docker run \\\n   nginx\nstarted'), ['node1: docker run \\\n   nginx']],
  [block('me@node1: cat > a <<E\n- docker ps\nE'), ['node1: cat > a <<E\n- docker ps\nE']],
  [block(`Usage:  docker ps [OPTIONS]\n\nme@node1: ${LS}`), [`node1: ${LS}`]],
  [block(`${LS} -> lists them`), [`node1: ${LS} # -> lists them`]],
  [
    block('me@node1: docker ps\nme@node1: docker info\nme@nod1: docker images'),
    ['node1: docker ps\ndocker info\ndocker images'],
  ],
  [`↳ ${LS} → lists them`, [`node1: ${LS}`]],
  [`docker info → shows the role\n\n↳ \`${LS}\``, ['node1: docker info', `node1: ${LS}`]],
  ['push :- docker push <me>/a:1 You will deploy this', ['node1: docker push <me>/a:1']],
  ['login :- docker login -u me for this site.', ['node1: docker login -u me']],
  ['↳ docker network create -d overlay my net', ['node1: docker network create -d overlay my net']],
  ...[
    '$N=1$:- One manager tolerates no failure.',
    '$$q=n/2+1$$',
    'Note: docker service create takes many options',
    'docker swarm init is the first command',
    '→ docker swarm is simple',
    '→ docker service create',
    block("docker: 'docker swarm join' requires 1 argument"),
    block('Usage: docker service ls'),
    block('+ docker ps'),
  ].map((source) => [source, []]),
])('the buttons of %j', (source, expected) => expect(buttons(source)).toEqual(expected));

test('the words around a command in prose stay in the text', () => {
  expect(read('push :- docker push a and wait').blocks).toMatchObject([
    { text: [{ text: 'push :-' }] },
    { kind: 'code' },
    { text: [{ text: 'and wait' }] },
  ]);
});

test.each([
  ['---\n## One\n\nNote: first this.\n\nThen look.\n\n`docker ps`{{exec}}\n\n---\nEnd', ['node1: docker ps']],
  ['docker swarm join 加入一个结点！\n\ndocker service ls 查看服务', [`node1: ${LS}`]],
  [
    '`hostname`{{execute HOST2}}\n\n`docker swarm init`{{execute HOST1}}',
    ['node2: hostname', 'node1: docker swarm init', 'node2: added'],
  ],
])('the buttons of %j', (source, expected) => expect(buttons(source)).toEqual(expected));

test('a placeholder with spaces names no machine', () => {
  expect(read(block('docker-machine create -d generic --generic-ip-address=<ip or domain> vm1')).setup.hosts).toEqual([
    'vm1',
  ]);
});

test('a swarm is created on the machine whose address it advertises', () => {
  const init = 'docker swarm init --advertise-addr $(docker-machine ip a)';
  const { parts } = read(block('docker-machine create a') + block(init));
  expect(parts[1]!.text).toContain(`eval $(docker-machine env a)\n${init}`);
});
